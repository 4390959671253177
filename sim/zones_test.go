package sim_test

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestMatrixOfPresetGivesItsRun(t *testing.T) {
	const (
		settings = "protocol=2pl replication=quorum machines=5 distribution=uniform ops=2 clients=5 requests=20 network="
		matrix   = "rtt:dallas=0/32/113/142/144;washington=32/0/75/167/119;london=113/75/0/247/186;tokyo=141/167/246/0/286;sao-paulo=145/120/185/285/0"
	)
	if preset, own := runFaulty(t, settings+"five-regions"), runFaulty(t, settings+matrix); preset.Digest != own.Digest {
		t.Errorf("digest %s, but the preset has %s", own.Digest, preset.Digest)
	}
}

// TestLatencyByClientZone checks the mean latency in each client zone, for several placements of the leader. A
// transaction is one blind write and its commit. It takes two round trips from the client to the leader, and one round
// trip from the leader to its nearer follower.
func TestLatencyByClientZone(t *testing.T) {
	const settings = onlyLinks + "protocol=2pl shards=1 ops=1 update=1 clients=2 requests=60 client-zones=c+a network=rtt:a=1/20/50;b=20/1/36;c=50/36/1 "
	for placement, want := range map[string][2]float64{ // latency in ms, for zones c and a
		"replication=quorum leaders=a": {2*50 + 20, 2*1 + 20},
		"replication=quorum leaders=c": {2*1 + 36, 2*50 + 36},
		"replication=raft leaders=b":   {2*36 + 20, 2*20 + 20},
		"replication=none leaders=b":   {2 * 36, 2 * 20},
	} {
		r := runFaulty(t, settings+placement)
		mustBeOK(t, r)
		for i, zone := range []string{"zone:c", "zone:a"} {
			if ns, _ := r.Measure(zone, "latency_mean_ns"); math.Abs(ns/1e6/want[i]-1) > 0.04 {
				t.Errorf("%s: %s has %.1f ms, want %v", placement, zone, ns/1e6, want[i])
			}
		}
		if _, defined := r.Measure("zone:b", "committed"); defined || r.Starvation.Late > 0 {
			t.Errorf("%s: zone b has clients, or %d requests are starved", placement, r.StarvedCount)
		}
	}
}

// With one node, either every message crosses between zones or none does.
func TestBytesBetweenZones(t *testing.T) {
	runs := specOf(t, strings.Fields("protocol=2pl replication=none shards=1 distribution=uniform clients=2 requests=20 network=three-zones leaders=tokyo-2 client-zones=tokyo-2,tokyo-3")...)
	if near := runOne(t, runs[0]); near.Zones.CrossZoneBytes != 0 {
		t.Errorf("local clients send %+v", near.Zones.Traffic)
	}
	far := runOne(t, runs[1])
	if got, _ := far.Measure("all", "cross_zone_bytes_per_commit"); got != float64(far.Resources.MessageBytes)/float64(far.Committed) || len(far.Zones.Traffic) != 2 {
		t.Errorf("%v bytes per commit in %+v, of %d bytes", got, far.Zones.Traffic, far.Resources.MessageBytes)
	}
}

func TestLeadersReturnToTheirZone(t *testing.T) {
	const settings = fastTimeouts + "protocol=2pl shards=1 ops=2 clients=3 think=30ms network=three-zones duration=900ms "
	for _, c := range []struct{ settings, targets, transfers string }{
		{"leaders=tokyo-2 fault=crash:zone=tokyo-2@50ms+400ms", "n2", "[n2]"},
		{"leaders=tokyo-2 fault=partition:zone=tokyo-2@50ms+400ms", "n2+tokyo-2 clients", "[n2]"},
		{"leaders=tokyo-2 fault=crash:zone=tokyo-2@50ms", "n2", "[]"},
		{"leaders=any machines=4 fault=pause:zone=tokyo-1@50ms+400ms", "n1+n4", "[]"},
	} {
		r := runFaulty(t, settings+c.settings)
		mustBeOK(t, r)
		a := r.Availability
		var to []string
		for _, transfer := range a.Transfers {
			// A leadership transfer consists of Raft's TimeoutNow message, a vote and the new leader's first log
			// entry. Together they take 2.5 round trips and three fsyncs.
			if to = append(to, transfer.To); time.Duration(transfer.DurationNS) > 15*time.Millisecond {
				t.Errorf("%s: %+v waited for an election timeout", c.settings, transfer)
			}
		}
		if len(a.Failovers) != 1 || fmt.Sprint(to) != c.transfers || a.Faults[0].Targets != c.targets {
			t.Errorf("%s: faults %+v, failovers %+v, transfers %+v", c.settings, a.Faults, a.Failovers, a.Transfers)
		}
	}
}

// The replica in the preferred zone reaches only one other replica, so it cannot get a majority of the five votes.
// Leadership transfers to that replica must back off.
func TestTransfersToAnUnelectableReplicaBackOff(t *testing.T) {
	r := runFaulty(t, fastTimeouts+"protocol=2pl shards=1 ops=1 clients=1 think=30ms network=rtt:a=0/1/1/1/1;b=1/0/1/1/1;c=1/1/0/1/1;d=1/1/1/0/1;e=1/1/1/1/0 "+
		"machines=5 replicas=5 leaders=a+b duration=4s fault=partition:n1/n3+n4+n5@50ms")
	mustBeOK(t, r)
	// Backoffs of 0.1, 0.2, 0.4, 0.8 and 1.6 s leave time for five transfer attempts, each of which causes
	// a failover.
	if n := len(r.Availability.Failovers); n < 2 || n > 6 {
		t.Errorf("%d failovers: %+v", n, r.Availability.Failovers)
	}
}

// A run with region-delay must equal a run in which the delay is added to the round trips between regions. The runs
// include a fault so that the digest depends on the default timeouts too. The test also compares the starvation
// thresholds, which come from the pilot run, to check that region-delay applies there as well.
func TestRegionDelayEqualsALongerMatrix(t *testing.T) {
	const settings = "protocol=2pl distribution=uniform shards=1 clients=3 ops=1 duration=15s fault=crash:leader0@1s+1s "
	got := runFaulty(t, settings+"network=rtt:a=1/20/50;b=21/2/36;c=50/36/3 region-delay=100ms")
	want := runFaulty(t, settings+"network=rtt:a=1/120/150;b=121/2/136;c=150/136/3")
	mustBeOK(t, got)
	if got.Digest != want.Digest || !reflect.DeepEqual(got.Starvation, want.Starvation) {
		t.Errorf("got %s and %+v, want %s and %+v", got.Digest, got.Starvation, want.Digest, want.Starvation)
	}
}

func TestRequestsFollowZoneWeights(t *testing.T) {
	const settings = onlyLinks + "protocol=2pl replication=none shards=1 ops=1 update=1 network=rtt:a=1/20/50;b=20/1/36;c=50/36/1 leaders=a "
	r := runFaulty(t, settings+"client-zones=b+c:3 clients=8 per-client=5")
	mustBeOK(t, r)
	if b, c := r.Zones.Clients[0], r.Zones.Clients[1]; b.Name != "b" || b.Committed != 10 || c.Committed != 30 {
		t.Errorf("zone %s has %d commits and zone %s %d, want 10 in b and 30 in c", b.Name, b.Committed, c.Name, c.Committed)
	}
	for zone, want := range map[string]float64{"zone:b": 2 * 20, "zone:c": 2 * 50} {
		if ns, _ := r.Measure(zone, "latency_mean_ns"); math.Abs(ns/1e6/want-1) > 0.04 {
			t.Errorf("%s has %.1f ms, want %v", zone, ns/1e6, want)
		}
	}
	r = runFaulty(t, settings+"client-zones=c:1+b:9 clients=2 requests=20")
	if want := "bias: too few clients for --client-zones, so there are none in c: use --clients 5"; !slices.Contains(r.Notes, want) || len(r.Zones.Clients) != 1 {
		t.Errorf("got %d zones and the notes %q, want one zone and %q", len(r.Zones.Clients), r.Notes, want)
	}
}

// The clients of zone a die, so its arrival queue fills up. Zone b must still commit its share of the arrivals: 3/4 of
// 100 per second for 4 seconds.
func TestFailedZoneDoesNotBlockOtherArrivals(t *testing.T) {
	r := runFaulty(t, onlyLinks+"protocol=2pl replication=raft shards=1 ops=1 network=rtt:a=1/2;b=2/1 client-zones=a:1+b:3 "+
		"clients=8 rate=100 max-open=10 warmup=0s duration=4s fault=client-death:zone=a@100ms")
	if got, want := float64(r.Zones.Clients[1].Committed), 300.0; math.Abs(got-want) > 4*math.Sqrt(want) {
		t.Errorf("zone b has %v commits, want about %v", got, want)
	}
}
