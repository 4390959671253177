package sim_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/render/overview"
)

// threeRegions has the settings of a run in regions a, b and c. The round trips are 40 ms between a and b, 60 ms
// between a and c, and 80 ms between b and c.
const threeRegions = "regions=rtt:a=0.1/40/60;b=40/0.1/80;c=60/80/0.1 replication=quorum fsync=0s warmup=0s extend=none "

func fullyReplicated(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r := runOne(t, specOf(t, strings.Fields(threeRegions+settings)...)[0])
	mustBeOK(t, r)
	return r
}

// The expected latencies follow from the message flows in the SLOG, Detock and Calvin papers, for a client in region
// b. A foreign or multi-home transaction accesses region a or region c, with equal probability.
func TestMessageDelaysUnderFullReplication(t *testing.T) {
	const local, foreign, multi = "workload-param=multi-home=0", "workload-param=foreign-home=1", "workload-param=multi-home=1"
	for _, c := range []struct {
		settings string
		ms       float64
	}{
		{"protocol=slog " + local, 0},
		{"protocol=detock " + local, 0},
		{"protocol=slog " + foreign, (40 + 80) / 2},
		{"protocol=detock " + foreign, (40 + 80) / 2},
		{"protocol=detock param=overshoot=0s " + multi, (40 + 80) / 2},
		// SLOG sends each multi-home transaction to region a for ordering. A transaction on regions b and a then
		// takes one round trip of 40 ms. A transaction on regions b and c travels from b to a (20 ms), from a to c
		// (30 ms), and from c back to b (40 ms).
		{"protocol=slog param=multi-home-epoch=1us ordering-zone=a " + multi, (40 + (20 + 30 + 40)) / 2},
		{"protocol=slog param=multi-home-epoch=1us " + multi, (40 + 80) / 2},        // by default, it orders beside the clients
		{"protocol=slog full-replication=sync " + local, 40},                        // a round trip to the nearer follower
		{"protocol=calvin full-replication=async ordering-zone=first " + local, 40}, // a round trip to region a
		{"protocol=calvin full-replication=async " + multi, 0},
		{"protocol=calvin full-replication=sync ordering-zone=c " + local, 80 + 60},
	} {
		r := fullyReplicated(t, "client-zones=b clients=4 ops=2 requests=400 param=epoch=20us distribution=uniform "+c.settings)
		if got := float64(r.Latency.MeanNS) / float64(time.Millisecond); math.Abs(got-c.ms) > 1+0.06*c.ms {
			t.Errorf("%s: the mean latency is %.1f ms, want %v ms", c.settings, got, c.ms)
		}
	}
}

// Detock must resolve deadlocks without aborts, and opportunistic ordering must at least halve their number. The test
// need not check correctness: every run already checks strict serializability, and that all regions end with the same
// rows.
func TestDetockResolvesDeadlocksWithoutAborts(t *testing.T) {
	deadlocks := func(ordering string) uint64 {
		r := fullyReplicated(t, "protocol=detock shards=6 keys=60 ops=4 requests=400 distribution=uniform workload-param=multi-home=0.5 param=ordering="+ordering)
		if r.AbortedAttempts > 0 {
			t.Errorf("%s: %d attempts aborted", r.Command, r.AbortedAttempts)
		}
		return r.ProtocolExtra["resolved-deadlocks"]
	}
	if without, with := deadlocks("arrival"), deadlocks("opportunistic"); without == 0 || with > without/2 {
		t.Errorf("%v deadlocks without opportunistic ordering and %v with it, want less than half as many", without, with)
	}
}

// TestRegionLoss checks how many commits the failure of a region could lose. A region that is cut off keeps committing
// its local transactions, which no other region receives, so the possible loss grows during a partition.
func TestRegionLoss(t *testing.T) {
	const oneClient = "protocol=slog client-zones=b clients=1 update=1 distribution=uniform workload-param=multi-home=0 "
	healthy := fullyReplicated(t, oneClient+"requests=100").RegionLoss
	if window := time.Duration(healthy.WindowNS); window < 19*time.Millisecond || window > 25*time.Millisecond || healthy.Transactions < 4 || healthy.Transactions > 5 {
		t.Errorf("got %+v, want the four or five commits of the 20 ms that they take to a", healthy)
	}
	cut := fullyReplicated(t, oneClient+"replication=raft duration=2s fault=partition:zone=b@500ms+1s")
	perSecond := cut.Throughput
	if loss := cut.RegionLoss; loss.WindowNS < int64(time.Second) || float64(loss.Transactions) < perSecond || float64(loss.Transactions) > 1.5*perSecond {
		t.Errorf("got %+v, want a little more than the %.0f commits of one second", loss, perSecond)
	}
	if r := fullyReplicated(t, oneClient+"requests=20 full-replication=sync"); r.RegionLoss != nil {
		t.Errorf("synchronous logs can lose %+v", r.RegionLoss)
	}
}

func TestAsynchronousRowsAreMarked(t *testing.T) {
	var results []*reports.Result
	for _, run := range specOf(t, strings.Fields(threeRegions+"protocol=slog,2pl logic=node requests=50 distribution=uniform")...) {
		results = append(results, runOne(t, run))
	}
	var names []string
	for _, e := range overview.New(results).Scenes[0].Entries {
		names = append(names, e.Label)
	}
	if got := strings.Join(names, ", "); got != "slog (async), 2pl" {
		t.Errorf("the rows are %s", got)
	}
}

func TestFullReplicationRefuses(t *testing.T) {
	for settings, want := range map[string]string{ // order: the cases are independent
		"network=five-regions nodes=3":                             "want at least 5, or --regions",
		"regions=five-regions shards=4":                            "want a multiple of 5, such as 20 for 4 partitions",
		"full-replication=off":                                     "want async or sync",
		"logic=client":                                             "executes stored procedures in every zone",
		"regions=five-regions leaders=tokyo":                       "--ordering-zone",
		"regions=five-regions ordering-zone=paris":                 `no zone "paris"`,
		"regions=five-regions fault=crash:n1@1s+1s":                "partition:zone=NAME measures",
		"regions=five-regions fault=kill:zone=tokyo@1s":            "lost its memory",
		"regions=five-regions full-replication=sync replicas=1":    "majority of a log's replicas in one zone",
		"protocol=detock regions=five-regions ordering-zone=tokyo": "has no effect with protocol detock",
		"protocol=spanner full-replication=async":                  "want calvin, slog or detock",
	} {
		if err := specError(strings.Fields("protocol=slog " + settings)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", settings, err, want)
		}
	}
}

// Every region executes all transactions. With 4 ms for each, the regions with one node cannot keep up with region a, which has two.
func TestOnlyAnOverloadedRegionFallsBehind(t *testing.T) {
	const common = "distribution=uniform keys=1200 ops=2 clients=90 requests=2000 "
	for settings, want := range map[string]bool{
		"protocol=slog workload-param=multi-home=0.5":                                        false,
		"protocol=detock workload-param=multi-home=0.5":                                      false,
		"protocol=slog workload-param=multi-home=0 nodes=4 shards=6 cpus=1 cpu-op=2ms rmw=1": true,
	} {
		if lag := fullyReplicated(t, common+settings).Evidence().FallingBehind; strings.HasPrefix(lag, "replica") != want {
			t.Errorf("%s: falling behind is %q, want one: %v", settings, lag, want)
		}
	}
}
