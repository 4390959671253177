package main

import (
	"math"
	"testing"
	"time"

	"interleave/sim/spec"
)

// TestFitRecoversFsync lets the model stand in for the servers, so the right fsync time is known.
func TestFitRecoversFsync(t *testing.T) {
	settings := spec.New()
	if err := settings.Set("distribution", "uniform"); err != nil {
		t.Fatal(err)
	}
	like, err := etcdSystem.expand(settings)
	if err != nil {
		t.Fatal(err)
	}
	run, err := etcdSystem.probeRun(&like[0], "rmw", shortOps)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []time.Duration{2 * time.Millisecond, 10 * time.Millisecond} {
		c, s := costs{overhead: 250 * time.Microsecond, cpu: 20 * time.Microsecond, fsync: want}, &sample{ctx: t.Context(), run: run}
		if s.fixed, err = s.modelError(c); err != nil {
			t.Fatal(err)
		}
		c.fsync = 0
		if err := c.fit(&c.fsync, s, nil); err != nil || math.Abs(float64(c.fsync-want)) > 0.02*float64(want) {
			t.Errorf("fitted %v (%v), want %v", c.fsync, err, want)
		}
	}
}
