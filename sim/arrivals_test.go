package sim_test

import (
	"math"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// farAndNear has the settings of a run with three zones. A request takes 2 ms from zone a, 100 ms from zone b, and
// 300 ms from zone c.
const farAndNear = onlyLinks + "protocol=2pl replication=none shards=1 ops=1 update=1 network=rtt:a=1/50/150;b=50/1/100;c=150/100/1 "

// wantShares checks that the fraction of all commits that belongs to groups[i] is want[i]. The tolerance is four
// standard deviations of a binomial distribution.
func wantShares(t *testing.T, r *reports.Result, groups []result.Class, want ...float64) {
	t.Helper()
	mustBeOK(t, r)
	if len(groups) != len(want) {
		t.Fatalf("%s: %d groups, want %d", r.Command, len(groups), len(want))
	}
	n := float64(r.Committed)
	for i, p := range want {
		if got := float64(groups[i].Committed) / n; math.Abs(got-p) > 4*math.Sqrt(p*(1-p)/n) {
			t.Errorf("%s: %s has %.3f of the commits, want %.3f", r.Command, groups[i].Name, got, p)
		}
	}
}

func TestZonesHaveEqualWeightsByDefault(t *testing.T) {
	const settings = farAndNear + "clients=30 rate=20 requests=50 "
	if plain, weighted := runFaulty(t, settings), runFaulty(t, settings+"client-zones=a:1+b:1+c:1"); plain.Digest != weighted.Digest {
		t.Errorf("digest %s, but %s with equal weights", plain.Digest, weighted.Digest)
	}
}

func TestSharesOfArrivals(t *testing.T) {
	const third = 1.0 / 3
	for _, c := range []struct {
		settings string
		shares   []float64
		empty    string // the zones without a client
	}{
		{"clients=30 rate=20", []float64{third, third, third}, ""},
		{"clients=4 rate=1", []float64{third, third, third}, ""},
		{"clients=30 rate=20 logic=node mpl=3", []float64{third, third, third}, ""},
		{"clients=3 rate=1 client-zones=c+a", []float64{0.5, 0.5}, ""},
		{"clients=2 rate=1 client-zones=c:1+a:2", []float64{third, 2 * third}, ""},
		{"clients=2 rate=1", []float64{0.5, 0.5}, "c"},
		{"clients=2 rate=1 client-zones=a:1+b:4+c:8", []float64{third, 2 * third}, "a"},
	} {
		r := runFaulty(t, farAndNear+"requests=1000 "+c.settings)
		wantShares(t, r, r.Zones.Clients, c.shares...)
		if n, _ := note.Find(r.NoteDetails, finding.ZonesWithoutClients); n.Args.Detail != c.empty || r.Starvation.Late > 0 {
			t.Errorf("%s: %d starved and the notes %q, want none starved and no clients in %q", c.settings, r.StarvedCount, r.Notes, c.empty)
		}
	}
}

// The arrivals of an overloaded zone must not move to the idle clients of another zone. Zones a and c each receive 20
// arrivals per second, but the two clients in zone c can complete only 2 requests every 300 ms.
func TestOverloadedZoneKeepsItsArrivals(t *testing.T) {
	r := runFaulty(t, farAndNear+"client-zones=a+c clients=4 rate=40 duration=30s")
	a, c := r.Zones.Clients[0], r.Zones.Clients[1]
	if math.Abs(float64(a.Committed)-600) > 4*math.Sqrt(600) || math.Abs(float64(c.Committed)-200) > 10 {
		t.Errorf("%d commits in a and %d in c, want about 600 and 200", a.Committed, c.Committed)
	}
	if n, _ := note.Find(r.NoteDetails, finding.ClientLimit); !r.Unstable() || n.Args.Subject != "c" {
		t.Errorf("notes %q, want an unstable run with too few clients in c", r.Notes)
	}
}

// Almost no traffic may cross zones when each request stays on its client's home shard. Zone i has the leader of shard
// i, which is the home shard of the clients in zone i. The test tolerates a little traffic, because a TPC-C order that
// rolls back reads a nonexistent item, possibly in another zone.
func TestArrivalsUseTheHomeShardOfTheirZone(t *testing.T) {
	const settings = "protocol=2pl replication=none network=rtt:a=1/50/150;b=50/1/100;c=150/100/1 rate=10 requests=30 "
	for _, workload := range []string{
		"distribution=uniform workload-param=txn-shards=1",
		"distribution=uniform workload-param=txn-shards=1 shards=6 clients=4 fresh-keys=true",
		"distribution=uniform workload-param=txn-shards=1 logic=node",
		"distribution=uniform workload-param=txn-shards=1 workload=smallbank",
		"distribution=uniform workload-param=txn-shards=1 workload=bank",
		"workload=tpcc workload-param=warehouses=3 workload-param=remote-lines=0 workload-param=remote-payments=0",
	} {
		r := runFaulty(t, settings+workload)
		if mustBeOK(t, r); r.Zones.CrossZoneBytes > r.Resources.MessageBytes/1000 {
			t.Errorf("%s: traffic between zones: %+v", workload, r.Zones.Traffic)
		}
	}
}

func TestZonesInsertDistinctKeys(t *testing.T) {
	r := runFaulty(t, farAndNear+"update=0 insert=1 client-zones=a:1+b:2 rate=10 requests=100")
	if mustBeOK(t, r); r.Committed != 100 || r.AbortedAttempts > 0 {
		t.Errorf("%d commits and the aborts %v, want 100 and none", r.Committed, r.Aborts)
	}
}

// The load is so light that a single client could serve nearly all arrivals. The arrivals must still be spread over
// all clocks and nodes.
func TestLightLoadUsesAllClocksAndNodes(t *testing.T) {
	const settings = "replication=none distribution=uniform ops=4 rate=10 requests=400 "
	r := runFaulty(t, settings+"protocol=to timestamps=clock clock-skew=5ms")
	var quarters []result.Class
	for _, g := range r.ClientGroups {
		quarters = append(quarters, g.Class)
	}
	wantShares(t, r, quarters, 0.25, 0.25, 0.25, 0.25)

	// The three nodes are in one zone, and the first node's shard has the only row. That node must execute a third of the
	// requests. Those requests take one round trip, whereas the requests that another node executes take two.
	r = runFaulty(t, onlyLinks+settings+"protocol=2pl read=1 ops=1 keys=1 shards=3 machines=3 logic=node")
	if mean := time.Duration(r.Latency.MeanNS); math.Abs(float64(mean)/float64(r.Latency.MaxNS)-(1+2*2.0)/3/2) > 0.05 {
		t.Errorf("latency %+v, want a third of the requests at the first node", r.Latency)
	}
}
