package sim_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
)

func TestMoreNodesDoNotMoveTheLeaders(t *testing.T) {
	run := func(settings string) *reports.Result {
		return runOne(t, specOf(t, strings.Fields("protocol=spanner distribution=uniform replication=quorum network=five-regions requests=300 "+settings)...)[0])
	}
	five := run("machines=5")
	for _, nodes := range firstCases(t, 1, []string{"7", "10", "15"}) {
		r := run("machines=" + nodes)
		sameZones := slices.EqualFunc(r.Zones.Placement, five.Zones.Placement, func(a, b result.Placement) bool { return slices.Equal(a.Zones, b.Zones) })
		if !sameZones || math.Abs(r.Throughput/five.Throughput-1) > 0.05 {
			t.Errorf("%s nodes: %.1f txn/s with %v, but five have %.1f with %v", nodes, r.Throughput, r.Zones.Placement, five.Throughput, five.Zones.Placement)
		}
	}
	for _, settings := range []string{"leaders=by-node", "version=0.4.0", "version=0.4.0 leaders=any"} {
		for _, shard := range run("machines=15 warmup=0s requests=1 " + settings).Zones.Placement {
			if shard.Zones[0] != "dallas" {
				t.Errorf("%s: %+v, want the leader in dallas", settings, shard)
			}
		}
	}
}

// The nearest zones to a are c (10 ms) and e (20 ms), wherever their columns are. A blind write from a takes two
// local round trips and the round trip of its quorum.
func TestOrderOfZonesDoesNotChangeAQuorum(t *testing.T) {
	const (
		inOrder  = "network=rtt:a=0/90/10/70/20;b=90/0/85/30/75;c=10/85/0/65/15;d=70/30/65/0/55;e=20/75/15/55/0 "
		permuted = "network=rtt:d=0/55/70/30/65;e=55/0/20/75/15;a=70/20/0/90/10;b=30/75/90/0/85;c=65/15/10/85/0 "
		idle     = "distribution=uniform replication=quorum machines=5 clients=1 client-zones=a ops=1 update=1 fsync=0s warmup=0s requests=30 "
	)
	for settings, wantMS := range map[string]float64{
		"protocol=2pl leaders=a":            10,
		"protocol=2pl leaders=a replicas=5": 20,
		"protocol=foundationdb leaders=a":   2 * 20, // the start and the commit wait for the farthest of three logs
		"protocol=slog shards=5 full-replication=sync workload-param=multi-home=0 param=epoch=100us": 10,
	} {
		for _, network := range []string{inOrder, permuted} {
			r := runOne(t, specOf(t, strings.Fields(network+idle+settings)...)[0])
			if got := float64(r.Latency.P50NS) / 1e6; got < 0.95*wantMS || got > wantMS+5 {
				t.Errorf("%s%s: latency %.1f ms, want a little over %v", network, settings, got, wantMS)
			}
		}
	}
}

// When the first zone fails, the oracle's standbys must be in the two zones nearest to it.
func TestStandbysAreNearest(t *testing.T) {
	r := runSettings(t, "protocol=to timestamps=oracle machines=4 replicas=1 shards=1 clients=1 leaders=a client-zones=b ops=1 think=50ms duration=3s "+
		"network=rtt:a=0/9/1/2;b=9/0/9/9;c=1/9/0/1;d=2/9/1/0 election-timeout=100ms fault=crash:service=oracle@200ms")
	for _, traffic := range r.Zones.Traffic {
		if traffic.From == "c" && traffic.To == "d" {
			return // only the standbys are in these zones
		}
	}
	t.Errorf("no traffic between c and d: %+v", r.Zones.Traffic)
}

func TestNotesShowWhereTheOrderOfZonesMatters(t *testing.T) {
	const all, equidistant = "machines=5 shards=5 ", "network=rtt:a=0/9/9;b=9/0/9;c=9/9/0 "
	for settings, want := range map[string][]string{
		"machines=3":                                  {"nodes: dallas, washington, london (nodes)"},
		"machines=5 shards=2":                         {"leaders: dallas, london (leaders)"},
		all + "protocol=percolator":                   nil,
		all + "protocol=slog":                         nil,
		equidistant + "protocol=percolator":           {"oracle: a (leaders)"},
		equidistant + "protocol=foundationdb":         {"services: a (leaders)"},
		equidistant + "protocol=slog":                 {"global ordering: a (ordering-zone)"},
		equidistant + "protocol=detock":               nil,
		equidistant + "protocol=tidb leaders=b":       nil,
		equidistant + "protocol=slog ordering-zone=a": nil,
	} {
		s := specOf(t, strings.Fields("protocol=2pl distribution=uniform replication=quorum network=five-regions clients=5 ops=1 warmup=0s requests=5 "+settings)...)[0]
		var got []string
		for _, n := range runOne(t, s).NoteDetails {
			if n.Kind == finding.PlacedByOrder {
				got = append(got, n.Args.Subject+": "+n.Args.Detail+" ("+n.Args.Setting+")")
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", settings, got, want)
		}
	}
}
