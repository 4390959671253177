package replication

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// Ongaro 2014, section 10.2.1: the leader's write overlaps the round trip and the followers' writes.
func TestParallelSyncLatency(t *testing.T) {
	const disk, net = 800 * time.Microsecond, 250 * time.Microsecond
	for _, c := range []struct {
		name      string
		replicas  int
		followers float64 // their sync time, as a multiple of the leader's
		want      time.Duration
	}{
		{"one replica", 1, 1, disk},
		{"two replicas", 2, 1, net + disk + net},
		{"three replicas", 3, 1, net + disk + net},
		{"five replicas", 5, 1, net + disk + net},
		{"slow followers", 3, 4, net + 4*disk + net},
		{"slow leader", 3, 0.125, disk},
		{"slow leader of five", 5, 0.125, disk},
	} {
		for _, quorum := range []bool{false, true} {
			res := raftScenario{
				shards: 1, replicas: c.replicas, nodes: 5, clients: 1, requests: 20, seed: 1, think: time.Millisecond,
				latency: rng.Constant(net), sync: rng.Constant(disk), slowFollowers: c.followers, parallelSync: true, quorum: quorum,
			}.run(t, nil)
			if want := slices.Repeat([]time.Duration{c.want}, 20); !slices.Equal(res.latencies, want) {
				t.Errorf("%s, quorum %v: commits took %v, want %v each", c.name, quorum, res.latencies, c.want)
			}
		}
	}
}

func TestParallelSyncAgreesWithQuorum(t *testing.T) {
	for _, sync := range []time.Duration{150 * time.Microsecond, 2 * time.Millisecond} {
		sc := lan()
		sc.requests, sc.sync, sc.parallelSync = 3000, rng.Lognormal(sync, 0.3), true
		library := sc.run(t, nil).latencies
		sc.quorum = true
		model := sc.run(t, nil).latencies
		slices.Sort(library)
		slices.Sort(model)
		for _, q := range []float64{0.5, 0.99} {
			l, m := library[int(q*float64(len(library)))], model[int(q*float64(len(model)))]
			if math.Abs(float64(l-m)) > 0.03*float64(m) {
				t.Errorf("sync %v, quantile %v: %v with hashicorp/raft, %v in the model", sync, q, l, m)
			}
		}
	}
}

const (
	duringSync = faultBegins + 5*time.Millisecond
	longSync   = 6 * testTimeout
)

// slowLeader has two requests. The second is proposed about a millisecond after faultBegins. By duringSync
// the followers have acknowledged it, while the leader's sync takes longSync.
func slowLeader(windows ...faultWindow) raftScenario {
	sc := oneShard(faultWindow{kind: slowDisk, nodes: []int{0}, factor: float64(longSync / (100 * time.Microsecond)), length: duringSync - faultBegins})
	sc.parallelSync, sc.clients, sc.requests, sc.think = true, 1, 2, faultBegins
	sc.windows, sc.until, sc.stopAt = append(sc.windows, windows...), event.Time(sc.stopAt), 0
	return sc
}

func TestParallelSyncFaultsBetweenSendAndSync(t *testing.T) {
	leader, all := []int{0}, []int{0, 1, 2}
	powerFailure := faultWindow{kind: crash, nodes: all, at: duringSync, length: time.Millisecond}
	for name, c := range map[string]struct {
		windows       []faultWindow
		acked, logged int
	}{
		"none":           {nil, 2, 2},
		"leader crashes": {[]faultWindow{{kind: crash, nodes: leader, at: duringSync, length: testTimeout}}, 1, 2},
		"power failure":  {[]faultWindow{powerFailure}, 1, 2},
		"leader deposed": {[]faultWindow{{kind: linkBoth, nodes: leader, link: cut, at: duringSync, length: 3 * testTimeout}}, 1, 2},
		"short pause":    {[]faultWindow{{kind: pause, nodes: leader, at: faultBegins + longSync, length: testLease / 2}}, 2, 2},
		"no copy is synced": {[]faultWindow{
			{kind: slowDisk, nodes: []int{1, 2}, factor: 100, at: faultBegins, length: testTimeout}, powerFailure,
		}, 1, 1},
		"the only copy is overwritten": {[]faultWindow{
			{kind: crash, nodes: []int{2}, at: faultBegins, length: testTimeout},
			{kind: crash, nodes: []int{1}, at: duringSync, length: faultLasts},
			{kind: crash, nodes: leader, at: duringSync, length: time.Millisecond},
		}, 1, 1},
	} {
		t.Run(name, func(t *testing.T) {
			sc := slowLeader(c.windows...)
			for _, sc.dir = range []string{"", t.TempDir()} {
				if res := sc.run(t, nil); res.acked != c.acked || res.logged != c.logged {
					t.Errorf("%d entries acknowledged and %d applied, want %d and %d", res.acked, res.logged, c.acked, c.logged)
				}
			}
		})
	}
}

// A response that waits for the leader's disk has met its deadline, so nothing is sent again.
func TestParallelSyncSlowLeaderKeepsItsConnections(t *testing.T) {
	sc := slowLeader()
	slow := sc.run(t, nil)
	sc.windows[0].factor = 1
	if fast := sc.run(t, nil); slow.messages != fast.messages || slow.latencies[1] != longSync {
		t.Errorf("%d messages and a commit after %v, want %d and %v", slow.messages, slow.latencies[1], fast.messages, longSync)
	}
}

func TestParallelSyncLosesNothingInCrashes(t *testing.T) {
	sc := snappy()
	sc.parallelSync = true
	res := sc.run(t, nil)
	if res.stats.Elections == 0 || res.transfers == 0 || res.logged <= res.acked {
		t.Errorf("the crashes did too little: %+v, %d entries applied, %d acknowledged", res.stats, res.logged, res.acked)
	}
	if sc.shuffle = true; sc.run(t, nil).digest != res.digest {
		t.Error("the digest depends on the order of the library's goroutines")
	}
}
