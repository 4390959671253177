package replication

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
)

const (
	testTimeout   = 50 * time.Millisecond
	testLease     = testTimeout / 2
	testHeartbeat = testTimeout / 10
	faultBegins   = testTimeout
	faultLasts    = 10 * testTimeout
)

// oneShard has node 0 as its first leader, and faults from faultBegins.
func oneShard(windows ...faultWindow) raftScenario {
	for i := range windows {
		windows[i].at += faultBegins
		if windows[i].length == 0 {
			windows[i].length = faultLasts
		}
	}
	return raftScenario{
		shards: 1, replicas: 3, nodes: 3, clients: 2, seed: 1, election: testTimeout,
		think: 10 * time.Millisecond, latency: rng.Constant(100 * time.Microsecond), sync: rng.Constant(100 * time.Microsecond),
		windows: windows, stopAt: faultBegins + faultLasts + 2*testTimeout,
	}
}

// change returns how long after faultBegins the first leader stepped down, or another took over.
func (res *raftResult) change(t *testing.T, lost bool) time.Duration {
	t.Helper()
	i := slices.IndexFunc(res.changes[1:], func(c leaderChange) bool { return (c.term == 0) == lost })
	if i < 0 {
		t.Fatalf("leader changes: %+v", res.changes)
	}
	return res.changes[1+i].at.Sub(event.Time(faultBegins))
}

func TestRaftFailoverFollowsTimeouts(t *testing.T) {
	const slack = 2 * time.Millisecond // the messages and syncs of an election
	for name, c := range map[string]struct {
		fault       faultWindow
		lost, heard time.Duration // when the leader steps down, and is last heard from
	}{
		"crash":          {faultWindow{kind: crash}, 0, 0},
		"partition":      {faultWindow{kind: linkBoth, link: cut}, testLease, 0},
		"cannot send":    {faultWindow{kind: linkOut, link: cut}, testLease, 0},
		"cannot receive": {faultWindow{kind: linkIn, link: cut}, testLease, testLease},
		"pause":          {faultWindow{kind: pause}, faultLasts, 0},
		"clock jump":     {faultWindow{kind: clockJump, jump: testLease}, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			c.fault.nodes = []int{0}
			res := oneShard(c.fault).run(t, nil)
			if got := res.change(t, true); got != c.lost {
				t.Errorf("stepped down after %v, want %v", got, c.lost)
			}
			lo, hi := c.heard+testTimeout-testHeartbeat, c.heard+2*testTimeout+slack
			if got := res.change(t, false); got < lo || got > hi {
				t.Errorf("new leader after %v, want %v to %v", got, lo, hi)
			}
			if res.stats.Elections != 1 {
				t.Errorf("%d elections, want 1", res.stats.Elections)
			}
		})
	}
}

func TestRaftKeepsLeaderThatHasMajority(t *testing.T) {
	leader, follower, all := []int{0}, []int{1}, []int{0, 1, 2}
	for name, w := range map[string]faultWindow{
		"follower partitioned":    {kind: linkBoth, nodes: follower, link: cut},
		"follower cannot receive": {kind: linkIn, nodes: follower, link: cut},
		"follower paused":         {kind: pause, nodes: follower},
		"follower crashed":        {kind: crash, nodes: follower},
		"bridge":                  {kind: linkBoth, nodes: leader, peers: follower, link: cut},
		"short partition":         {kind: linkBoth, nodes: leader, link: cut, length: testLease / 2},
		"short pause":             {kind: pause, nodes: leader, length: testLease / 2},
		"clock jumps back":        {kind: clockJump, nodes: leader, jump: -testLease / 2},
		"loss":                    {kind: linkOut, nodes: all, peers: all, link: fault.LinkFault{Loss: 0.1}},
		"duplicates":              {kind: linkOut, nodes: all, peers: all, link: fault.LinkFault{Duplicate: 1}},
		"slow disks":              {kind: slowDisk, nodes: all, factor: 1500}, // three timeouts per sync
	} {
		t.Run(name, func(t *testing.T) {
			if res := oneShard(w).run(t, nil); len(res.changes) != 1 {
				t.Errorf("leader changes: %+v", res.changes)
			}
		})
	}
}

func TestRaftElectsOnDisksSlowerThanTimeout(t *testing.T) {
	const sync, length = 4 * testTimeout, 60 * testTimeout
	for seed := range rng.Seed(5) {
		sc := oneShard(
			faultWindow{kind: slowDisk, nodes: []int{0, 1, 2}, factor: float64(sync / (100 * time.Microsecond)), length: length},
			faultWindow{kind: crash, nodes: []int{0}, length: testTimeout})
		sc.seed, sc.stopAt = seed, length
		res := sc.run(t, nil)
		if got := res.change(t, false); got > length-sync || res.stats.Elections != 1 {
			t.Errorf("seed %d: new leader after %v, %d elections", seed, got, res.stats.Elections)
		}
	}
}

// The library's backoff would have grown to ten seconds during so long a partition.
func TestRaftCatchesUpAfterLongPartition(t *testing.T) {
	const length = 200 * testTimeout
	sc := oneShard(faultWindow{kind: linkBoth, nodes: []int{1}, link: cut, length: length})
	sc.think, sc.snapshotEvery, sc.trailing, sc.stopAt = 2*testTimeout, 20, 5, faultBegins+length
	res := sc.run(t, nil)
	if took := res.end.Sub(event.Time(sc.stopAt)); took > testTimeout || res.transfers == 0 {
		t.Errorf("caught up %v after healing, with %d snapshot messages", took, res.transfers)
	}
}

func TestRaftLeaseCountsFromSending(t *testing.T) {
	const latency, cutAt = testHeartbeat, 2*testTimeout + time.Millisecond
	sc := oneShard(
		faultWindow{kind: slowDisk, factor: 1}, // starts the heartbeats
		faultWindow{kind: linkBoth, nodes: []int{0}, link: cut, at: cutAt})
	sc.latency, sc.think = rng.Constant(latency), time.Hour
	res := sc.run(t, nil)
	// The last acknowledgement left before the cut, so its heartbeat was sent a latency earlier.
	if got, want := res.change(t, true), (cutAt-latency).Truncate(testHeartbeat)+testLease; got != want {
		t.Errorf("stepped down after %v, want %v", got, want)
	}
}

func TestRaftRestartedFollowerOfIdleShardRecoversState(t *testing.T) {
	sc := oneShard(faultWindow{kind: crash, nodes: []int{1}, length: testTimeout})
	sc.think = time.Hour
	if res := sc.run(t, nil); res.empty[1] {
		t.Error("the follower applied nothing after its restart")
	}
}

// A power failure on slow disks loses whatever was acknowledged before it was synced.
func TestRaftAcknowledgedEntriesSurvivePowerFailure(t *testing.T) {
	res := oneShard(
		faultWindow{kind: slowDisk, nodes: []int{1, 2}, factor: 300},
		faultWindow{kind: crash, nodes: []int{0}, at: 2 * testTimeout, length: 8 * testTimeout},
		faultWindow{kind: crash, nodes: []int{1, 2}, at: 2 * testTimeout, length: time.Millisecond},
	).run(t, nil)
	if got := res.change(t, false); got > faultLasts {
		t.Errorf("new leader after %v, want one before the old leader restarts", got)
	}
}
