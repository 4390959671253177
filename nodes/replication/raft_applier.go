package replication

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
)

// applier reports the entries that a replica's instance has applied to the host, and takes snapshots.
type applier struct {
	rep           *replica
	reported      uint64 // the highest index that the host has been notified of
	untilSnapshot uint64 // entries to apply before the next snapshot
}

// reportApplied notifies the host of the newly applied entries, and returns their number.
func (a *applier) reportApplied() int {
	r, fsm := a.rep.logs, a.rep.inst.fsm
	if fsm.panicked != nil {
		panic(fmt.Errorf("nodes: at %v: state machine of %v: %w", r.loop.Now(), a.rep, fsm.panicked))
	}
	applied := fsm.applied
	if len(applied) == 0 {
		return 0
	}
	fsm.applied = nil
	for i := range applied {
		a.report(&applied[i])
	}
	if r.cfg.Release != nil && len(applied) <= 4*r.cfg.maxBatch() { // the large buffer of a log replay is not kept
		r.spareApplied = applied
	}
	if r.settled != nil {
		r.checkSettled()
	}
	return len(applied)
}

func (a *applier) report(e *appliedEntry) {
	rep := a.rep
	applied := nodes.Applied{Shard: rep.shard.id, Node: rep.node, Index: e.index, Entry: e.entry}
	if rep.leader.active && e.term == rep.leader.term {
		applied.Leader = true
		applied.SyncedAt, applied.DiskShare = rep.proposer.onApplied()
	}
	if e.entry.Kind == shardlog.EntryNoop {
		if applied.Leader {
			rep.leader.onNoopApplied()
			rep.logs.maybeSetSettleIndex(rep, e.index)
		}
		return
	}
	if applied.Leader {
		rep.logs.stats.Entries++
	}
	if e.index > a.reported { // entries that are replayed after a restart are not reported again
		a.reported = e.index
		rep.cfg.Host.Applied(applied)
	}
}

// maybeSnapshot counts n applied entries, and takes a snapshot if one is due.
func (a *applier) maybeSnapshot(n int) {
	rep := a.rep
	if rep.cfg.SnapshotEvery == 0 || rep.inst == nil {
		return
	}
	if a.untilSnapshot > uint64(n) {
		a.untilSnapshot -= uint64(n)
		return
	}
	a.untilSnapshot = rep.cfg.SnapshotEvery
	f := rep.inst.raft.Snapshot()
	rep.inst.quiesce()
	switch err := f.Error(); {
	case err == nil:
		rep.logs.stats.Snapshots++
	case errors.Is(err, raft.ErrNothingNewToSnapshot):
	default:
		panic(fmt.Sprintf("nodes: at %v: snapshot of %v: %v", rep.now(), rep, err))
	}
	rep.processOutput()
}

// saveSnapshot makes a new snapshot durable, together with the term and the log that it depends on.
func (a *applier) saveSnapshot() {
	rep, s := a.rep, a.rep.snapshots
	if !s.unsaved {
		return
	}
	s.unsaved = false
	rep.writer.syncAll()
	if rep.store.file == nil {
		return
	}
	b, err := s.encode()
	if err == nil {
		err = rep.store.file.saveSnapshot(b)
	}
	rep.logs.fail(err)
}
