//go:build slow

package sim_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	steadiness "interleave/reports/analysis/steady"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestDefaultClientsAreNeverTheLimit(t *testing.T) {
	for _, c := range []struct {
		settings          string
		raised, sustained bool
	}{
		{"distribution=uniform rate=2800 duration=1s", true, true},
		{"distribution=uniform rate=400 network=20ms duration=5s", true, true},
		{"distribution=uniform rate=1000 fault=surge=4:clients@500ms+500ms duration=1500ms", true, true},
		{"distribution=uniform rate=20000 duration=300ms read=1 ops=1 cpus=1 cpu-wakeup=1ms", true, true}, // The CPUs are always busy.
		{"distribution=uniform rate=2800 duration=1s clients=24", false, false},
		{"distribution=uniform rate=2800 duration=1s version=0.11.0", false, false},
		{"distribution=uniform rate=500 duration=1s", false, true},
		{"distribution=zipfian rate=3000 duration=1s", false, false}, // conflicts are the limit
	} {
		settings := strings.Fields("protocol=occ replication=quorum " + c.settings)
		r := runWith(t, settings...)
		if mustBeOK(t, r); (r.ClientsUsed > 0) != c.raised || steadiness.Of(r).Sustained() != c.sustained {
			t.Errorf("%s: %d clients and outcome %v, want raised %v and sustained %v", c.settings, r.Settings().Clients, r.Outcome(), c.raised, c.sustained)
		}
		stored, err := spec.StoredRun(r.Spec, r.Version)
		if err != nil {
			t.Fatal(err)
		}
		// A run with an output finds its clients first, and must find the same.
		traced, err := sim.Run(context.Background(), stored, optionsFor(stored, sim.Options{Timeline: timeline.New(&timeline.Worst{})}))
		given := runWith(t, append(settings, fmt.Sprint("clients=", r.Settings().Clients))...)
		if err != nil || traced.Digest != r.Digest || given.Digest != r.Digest {
			t.Errorf("%s: the stored run, or that with its clients given, differs (%v)", c.settings, err)
		}
	}
}
