package sim_test

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	"interleave/sim"
	"interleave/sim/spec"
)

// regionalRun returns the spec of a run without replication in three regions. The round trip between any two regions
// is 40 ms.
func regionalRun(t *testing.T, settings string) spec.Run {
	t.Helper()
	const common = "regions=rtt:a=0.1/40/40;b=40/0.1/40;c=40/40/0.1 protocol=2pl replication=none fsync=0s warmup=0s requests=300 "
	return specOf(t, strings.Fields(common+settings)...)[0]
}

// Local, foreign and multi-home transactions must take 0, 3 and 2 round trips between regions, respectively. Each of
// these steps takes one such round trip: a write to another region, a commit request to a coordinator in another
// region, and the vote of a participant in another region.
func TestLatencyByLocality(t *testing.T) {
	r := runOne(t, regionalRun(t, "ops=2 update=1 workload-param=multi-home=0.3 workload-param=foreign-home=0.2"))
	mustBeOK(t, r)
	const roundTrip = float64(40 * time.Millisecond)
	for _, c := range []struct {
		class             string
		share, roundTrips float64
	}{{"local", 0.5, 0}, {"foreign", 0.2, 3}, {"multi-home", 0.3, 2}} {
		if got := measured(t, r, c.class, "share"); math.Abs(got-c.share) > 0.08 {
			t.Errorf("the share of %s is %.2f, want %.2f", c.class, got, c.share)
		}
		if got := measured(t, r, c.class, "latency_p50_ns") / roundTrip; math.Abs(got-c.roundTrips) > 0.15 {
			t.Errorf("%s takes %.2f round trips, want %v", c.class, got, c.roundTrips)
		}
	}
}

// If the workload generates only local, only foreign or only multi-home requests, the result must report every
// request as having that locality. The result determines a request's locality independently of the workload, from the
// client's region and the home regions of the accessed rows. The cases include closed and open loops, and execution
// at clients and at nodes.
func TestRequestsHaveTheLocalityAskedFor(t *testing.T) {
	const local, onlyLocalOrders = "workload-param=multi-home=0 ", "workload=tpcc workload-param=remote-lines=0 workload-param=remote-payments=0 "
	for settings, want := range map[string]string{ // order: the cases are independent
		local + "rate=500": "local",
		local + "logic=node client-zones=c+a shards=6":           "local",
		local + "workload=smallbank placement=range":             "local",
		"workload-param=foreign-home=1 protocol=spanner":         "foreign",
		"workload-param=multi-home=1 protocol=calvin":            "multi-home",
		"workload-param=multi-home=1 workload=bank rate=50":      "multi-home",
		onlyLocalOrders + "workload-param=warehouses=4":          "local",
		onlyLocalOrders + "workload-param=warehouses=3 rate=100": "local",
		onlyLocalOrders + "client-zones=b rate=100":              "local",
		onlyLocalOrders + "client-zones=b leaders=a clients=2":   "foreign",
	} {
		r := runOne(t, regionalRun(t, settings+" requests=40"))
		mustBeOK(t, r)
		if share := measured(t, r, want, "share"); share != 1 {
			t.Errorf("%s: the share of %s is %v, want 1", settings, want, share)
		}
		if p50 := time.Duration(r.Latency.P50NS); want == "local" && p50 > 20*time.Millisecond {
			t.Errorf("%s: the median latency is %v, want no round trip between regions", settings, p50)
		}
	}
}

// An attempt of a multi-home request may abort before it reaches its second home region. The abort must still be
// counted as multi-home.
func TestAbortsCountWithTheirRequests(t *testing.T) {
	r := runOne(t, regionalRun(t, "protocol=2pl-nowait keys=30 ops=2 rmw=1 workload-param=multi-home=1 requests=60"))
	if local, multi := measured(t, r, "local", "aborted_attempts"), measured(t, r, "multi-home", "aborted_attempts"); local != 0 || multi == 0 || multi > float64(r.AbortedAttempts) {
		t.Errorf("of %d aborts, %v are local and %v multi-home: want only multi-home ones", r.AbortedAttempts, local, multi)
	}
}

// Explain must report the round trips between regions of a local, a foreign and a multi-home transaction. Under
// spanner, the transaction reads two rows one after the other. It then commits at one shard, or at two shards with
// two-phase commit.
func TestExplainEachLocality(t *testing.T) {
	for params, roundTrips := range map[string]int{"multi-home=0": 0, "foreign-home=1": 3, "multi-home=1": 2} { // order: the cases are independent
		counts, err := sim.Explain(context.Background(), regionalRun(t, "protocol=spanner clock-skew=0s ops=2 rmw=1 workload-param="+params))
		if err != nil {
			t.Fatal(err)
		}
		if got := counts.Network.Round(20 * time.Millisecond); got != time.Duration(roundTrips)*40*time.Millisecond {
			t.Errorf("%s: the network takes %v, want %d round trips of 40ms", params, counts.Network, roundTrips)
		}
	}
}
