//go:build slow

package sim_test

import (
	"context"
	"fmt"
	"math"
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

// The capacity is about 7,200 requests per second. A run with 768 clients also falls behind, but reports about 7,900,
// because its easy requests overtake the contended ones. It must not replace the run with few clients.
func TestManyClientsDoNotOverstateTheCapacity(t *testing.T) {
	r := runWith(t, strings.Fields("protocol=to distribution=zipfian keys=300 theta=0.6 ops=3 replication=none check=false rate=8200")...)
	if steadiness.Of(r).Sustained() || r.Throughput > 7400 {
		t.Errorf("%.0f txn/s with %d clients and outcome %v, want an overload with at most 7,400", r.Throughput, r.Settings().Clients, r.Outcome())
	}
}

// With 24 clients, the backlog of the outage takes as long to drain as the outage has lasted. In the second case, the run
// would end before that. In the third, many clients conflict, and recover later than few.
func TestDefaultClientsDoNotSlowARecovery(t *testing.T) {
	const crash = "replication=raft crash=n1@300ms+500ms election-timeout=300ms rpc-timeout=50ms check=false "
	for _, c := range []struct{ settings, best, worse string }{
		{"protocol=occ distribution=uniform rate=1200 duration=1500ms", "500", "24"},
		{"protocol=occ distribution=uniform rate=2000 duration=1s", "1000", "24"},
		{"protocol=2pl distribution=zipfian rate=400 duration=2500ms", "24", "200"},
	} {
		recovery := func(clients string) float64 {
			a := runWith(t, strings.Fields(crash+c.settings+clients)...).Availability
			if a.RecoveryNS == nil {
				return math.Inf(1)
			}
			return float64(*a.RecoveryNS) / float64(a.UnavailableNS)
		}
		got, best, worse := recovery(""), recovery(" clients="+c.best), recovery(" clients="+c.worse)
		if got > 1.05*best || worse < 1.1*best || math.IsInf(best, 1) {
			t.Errorf("%s: the recovery takes %.2f times the outage, want %.2f as with %s clients, and not %.2f as with %s", c.settings, got, best, c.best, worse, c.worse)
		}
	}
}
