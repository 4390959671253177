package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/txnproto/engine/wire"
)

// slowSyncs has the settings of a run in which a sync takes 100 ms. A log write takes a round trip of 20 ms, plus two
// consecutive syncs under leader-sync=serial, or one sync under leader-sync=parallel.
const slowSyncs = "fsync=100ms protocol=2pl "

var syncsPerWrite = map[string]time.Duration{"serial": 2, "parallel": 1}

// Two-phase commit has two log writes on its critical path, with either value of leader-sync.
func TestExplainCountsOverlappedSyncOnce(t *testing.T) {
	runs, charts := explain(t, strings.Replace(onlyLinks, "fsync=0s ", slowSyncs, 1)+"replication=raft,quorum leader-sync=serial,parallel")
	for i, run := range runs {
		want := 2 * (20 + 100*syncsPerWrite[run.Get("leader-sync")]) * time.Millisecond
		if n := charts[i].Counts(); n.LogWrites != 2 || n.Waits != 0 || n.Log != want {
			t.Errorf("%s: %+v, want 2 log writes in %v", charts[i].Title, n, want)
		}
	}
}

// In the latency breakdown, the leader's sync counts as time at the log disk. Only the rest of the wait for a log
// write counts as replication.
func TestBreakdownCountsOverlappedSyncOnce(t *testing.T) {
	settings := strings.Replace(onlyLinks, "fsync=0s ", slowSyncs, 1) +
		"shards=1 clients=1 ops=1 update=1 requests=10 extend=none replication=raft,quorum leader-sync=serial,parallel"
	for _, run := range specOf(t, strings.Fields(settings)...) {
		res := runOne(t, run)
		mustBeOK(t, res)
		mean := func(p wire.Part) time.Duration { return res.Breakdown[p] / time.Duration(res.Committed) }
		disk, replication := 100*time.Millisecond, (20+100*(syncsPerWrite[run.Get("leader-sync")]-1))*time.Millisecond
		if mean(wire.PartDisk) != disk || mean(wire.PartReplication) != replication || int64((*wire.Parts)(&res.Breakdown).Sum()) != res.Latency.SumNS {
			t.Errorf("%s: breakdown %v, want %v of log disk and %v of replication for each commit", res.Command, res.Breakdown, disk, replication)
		}
	}
}
