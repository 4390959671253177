//go:build slow

package fuzzer

import (
	"testing"

	"interleave/internal/kernel/fault"
	"interleave/reports"
	"interleave/sim"
)

func TestBrokenProtocolIsFoundAndShrunk(t *testing.T) {
	s := searchWith(sim.Run, "broken-occ-skips-read-set", 50)
	s.Kinds = []*fault.Kind{fault.Crash}
	r := mustRun(t.Context(), t, s)
	if r.Shrunk == nil || r.Shrunk.Faults != 0 || len(r.Shrunk.Command) >= len(r.Failures[0].Command) {
		t.Fatalf("want a failure that needs no fault:\n%v", r)
	}
	run, err := r.Shrunk.c.Run()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := sim.Run(t.Context(), run, sim.Options{}); err != nil || again.Verdict != reports.VerdictIsolation {
		t.Errorf("%s: %v, %v", run.Command(), again, err)
	}
}
