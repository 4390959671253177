package sim_test

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

// These tests check that procedures, coordinators and services are placed by distance.

func runLine(t *testing.T, settings string) *reports.Result {
	t.Helper()
	if !strings.Contains(settings, "tpcc") {
		settings += " distribution=uniform"
	}
	r := runOne(t, specOf(t, strings.Fields("protocol=2pl "+settings)...)[0])
	mustBeOK(t, r)
	return r
}

func meanMS(r *reports.Result) float64 { return float64(r.Latency.MeanNS) / 1e6 }

// Client logic commits 255 transactions a second here.
func TestProceduresStayWithTheirClientsAndLeaders(t *testing.T) {
	r := runLine(t, "network=five-regions leaders=dallas client-zones=dallas logic=node requests=300")
	if r.Throughput < 255 {
		t.Errorf("%.0f txn/s, want at least 255", r.Throughput)
	}
}

// The zones are on a line, with b 20 ms from a and 80 ms from c. Without replication, only round trips take time.
const onALine = "network=rtt:a=0/20/100;b=20/0/80;c=100/80/0 replication=none replicas=1 fsync=0s warmup=0s requests=120 "

func TestLatencyOfPlacements(t *testing.T) {
	const toEachHome = (20 + 0 + 80) / 3.0 // from b
	const homed = "logic=node leaders=any client-zones=b clients=3 workload-param=txn-shards=1 "
	const openLoop = "rate=20 clients=30 requests=600 "
	for settings, want := range map[string]float64{
		"logic=node leaders=c client-zones=a":                                                    100,
		"logic=node leaders=c client-zones=a workload=bank":                                      100,
		"logic=node leaders=c client-zones=a protocol=occ":                                       100,
		"logic=node workload-param=foreign-home=1 client-zones=b":                                (20 + 80) / 2,
		"logic=node client-zones=c":                                                              0,  // the leaders follow the clients,
		"logic=node machines=2 client-zones=c":                                                   80, // as far as there are nodes
		"logic=node shards=1 machines=3 leaders=any client-zones=b":                              20,
		homed + "per-client=40":                                                                  toEachHome,
		homed + "per-client=40 workload=bank":                                                    toEachHome,
		homed + "per-client=40 workload=smallbank":                                               toEachHome,
		"logic=node leaders=any client-zones=b workload=tpcc workload-param=warehouses=1 rate=2": 20,
		homed + "clients=1":                                                                      toEachHome,
		homed + openLoop:                                                                         toEachHome,
		homed + openLoop + "workload=smallbank":                                                  toEachHome,
		"client-zones=c workload-param=multi-home=0 ops=2 protocol=tidb":                         0, // the oracle is in c too
	} {
		if got := meanMS(runLine(t, onALine+settings)); math.Abs(got-want) > 2+0.1*want {
			t.Errorf("%s: the mean latency is %.1f ms, want %.1f ms", settings, got, want)
		}
	}
}

// Each transaction writes a row in a and one in c. A coordinator in the client's zone commits with one round trip between
// them, and the other would need two.
func TestCoordinatorIsTheNearestWriter(t *testing.T) {
	for settings, roundTrips := range map[string]float64{
		"protocol=2pl":                 2,
		"protocol=2pl commit=parallel": 2,
		"protocol=spanner":             1, // its writes travel with the commit
	} {
		r := runLine(t, onALine+"leaders=a+c shards=2 client-zones=c clients=1 ops=2 update=1 workload-param=txn-shards=2 "+settings)
		if got, want := meanMS(r), 100*roundTrips; math.Abs(got-want) > 0.1*want {
			t.Errorf("%s: the mean latency is %.1f ms, want %.0f ms", settings, got, want)
		}
	}
}

// When the leaders' zone is lost, they move to b. The procedures of the clients in c must follow them.
func TestProceduresFollowTheLeaders(t *testing.T) {
	const before, after = 100 + 20, 80 + 80 // the way to the leaders, and their quorum
	r := runLine(t, "network=rtt:a=0/20/100;b=20/0/80;c=100/80/0 logic=node leaders=a+b shards=1 client-zones=c clients=2 "+
		"fsync=0s warmup=0s duration=30s fault=crash:n1@1s")
	if got := float64(r.Latency.P50NS) / 1e6; got < before || got > 1.1*after {
		t.Errorf("the median latency is %.1f ms, want at most %v ms", got, after)
	}
}

var placementSeed = flag.Uint64("placement-seed", 1, "seed of TestProceduresAreNoSlowerThanClients")

// drawPlacement returns the settings of a lightly loaded run on zones that are random points of a plane.
func drawPlacement(random *rand.Rand) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	names := []string{"a", "b", "c", "d", "e", "f"}[:2+random.IntN(5)]
	x, y := make([]float64, len(names)), make([]float64, len(names))
	for i := range names {
		x[i], y[i] = 200*random.Float64(), 200*random.Float64()
	}
	var rows []string
	for i, name := range names {
		var cells []string
		for j := range names {
			cells = append(cells, fmt.Sprint(math.Ceil(math.Hypot(x[i]-x[j], y[i]-y[j]))))
		}
		rows = append(rows, name+"="+strings.Join(cells, "/"))
	}
	someZones := func() string {
		shuffled := slices.Clone(names)
		random.Shuffle(len(names), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
		return strings.Join(shuffled[:1+random.IntN(len(names))], "+")
	}
	return fmt.Sprintf("network=rtt:%s machines=%d shards=%d leaders=%s client-zones=%s protocol=%s %s",
		strings.Join(rows, ";"), max(3, len(names)+random.IntN(2*len(names))), 1+random.IntN(8), pick("any", someZones()), pick("all", someZones()),
		pick("2pl", "occ", "si", "mvto", "spanner", "cockroach", "tidb"),
		pick("keys=10000000", "keys=10000000 ops=3", "keys=10000000 workload-param=txn-shards=1", "keys=10000000 workload-param=txn-shards="+pick("2", "4"),
			"workload=bank keys=10000000", "workload=smallbank keys=10000000", "workload=tpcc workload-param=warehouses=12"))
}

func TestProceduresAreNoSlowerThanClients(t *testing.T) {
	for n := range suite.Choose(t, uint64(3), 30) {
		settings := drawPlacement(rand.New(rand.NewPCG(*placementSeed, n))) + " replication=quorum clients=12 per-client=20"
		node, client := meanMS(runLine(t, settings+" logic=node")), meanMS(runLine(t, settings+" logic=client"))
		t.Logf("%.3f: %s", node/client, settings)
		// If a procedure cannot be nearer to its rows than its client is, it only adds a round trip within the zone.
		if node > 1.02*client {
			t.Errorf("%s: %.1f ms at the nodes, but %.1f ms at the clients", settings, node, client)
		}
	}
}
