package replication

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// A follower of hashicorp/raft syncs one AppendEntries of at most 64 entries at a time. The queue
// here is longer than the call timeout, which must not make commits come in larger bursts.
func TestSlowFollowersSync64EntriesAtATime(t *testing.T) {
	const sync = 5 * time.Millisecond
	for _, model := range []string{"quorum", "raft", "raft with heartbeats"} {
		sc := oneShard()
		sc.clients, sc.think, sc.slowFollowers, sc.stopAt, sc.quorum = 600, 0, 50, 30*sync, model == "quorum"
		if model == "raft with heartbeats" {
			sc.windows = []faultWindow{{kind: slowDisk, nodes: []int{0}, factor: 1, at: 3 * sync, length: sync}}
		}
		acks := sc.run(t, nil).acks[0]
		from, _ := slices.BinarySearch(acks, event.Time(10*sync))
		to, _ := slices.BinarySearch(acks, event.Time(30*sync))
		if perSync := float64(to-from) / 20; math.Abs(perSync-64) > 3 {
			t.Errorf("%s: %.1f entries a sync, want 64", model, perSync)
		}
		for i := from; i < to; i++ {
			if gap := acks[i].Sub(acks[i-1]); gap > sync {
				t.Fatalf("%s: no commit for %v", model, gap)
			}
		}
	}
}

// catchingUp restarts node 2 as node 1 crashes, so that nothing commits until it has caught up.
func catchingUp() raftScenario {
	const restart = faultLasts
	sc := oneShard(faultWindow{kind: crash, nodes: []int{2}, length: restart}, faultWindow{kind: crash, nodes: []int{1}, at: restart, length: 2 * time.Second})
	sc.stopAt = 2 * time.Second
	return sc
}

func (res *raftResult) longestGap() (gap time.Duration) {
	for i, at := range res.acks[0][1:] {
		gap = max(gap, at.Sub(res.acks[0][i]))
	}
	return gap
}

// The transfer takes many election timeouts, and the leader keeps its lease only if heartbeats
// get past it.
func TestRaftSnapshotCostsItsSize(t *testing.T) {
	for _, c := range []struct{ link, disk int64 }{{100e6, 0}, {0, 100e6}, {100e6, 400e6}, {400e6, 100e6}} {
		sc := catchingUp()
		sc.snapshotEvery, sc.trailing, sc.valuesPerEntry, sc.bandwidth, sc.bytesPerSecond = 50, 5, 5000, c.link, c.disk
		res := sc.run(t, nil)
		const size, takes = 100 * 5000 * 100, 500 * time.Millisecond // the second snapshot, at 100 MB/s
		if math.Abs(float64(res.transferred)/size-1) > 0.03 {
			t.Errorf("%+v: %d bytes transferred, want %d", c, res.transferred, size)
		}
		if gap := res.longestGap(); gap < takes*97/100 || gap > takes*110/100 || res.stats.Elections > 0 {
			t.Errorf("%+v: no commit for %v, want %v; %d elections", c, gap, takes, res.stats.Elections)
		}
	}
}

// Outside a pipeline, the library waits for the response to each AppendEntries.
func TestRaftCatchesUp64EntriesARoundTrip(t *testing.T) {
	sc := catchingUp()
	sc.clients, sc.latency, sc.stopAt = 40, rng.Constant(2*time.Millisecond), time.Second
	res := sc.run(t, nil)
	from, _ := slices.BinarySearch(res.acks[0], event.Time(faultBegins))
	to, _ := slices.BinarySearch(res.acks[0], event.Time(faultBegins+faultLasts))
	want := time.Duration(to-from) / 64 * 4100 * time.Microsecond
	if gap := res.longestGap(); gap < want || gap > want+4*testHeartbeat {
		t.Errorf("caught up with %d entries in %v, want %v", to-from, gap, want)
	}
}
