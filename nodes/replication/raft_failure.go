package replication

import (
	"fmt"

	"interleave/txnproto"
)

// DetectFailures starts heartbeats, election timers, leases and call deadlines. Until then
// nothing may fail, and the first leaders keep their leadership without any of these. It is idempotent.
func (r *raftLogs) DetectFailures() {
	if r.detecting {
		return
	}
	r.endCommitLag()
	r.detecting = true
	for _, rep := range r.replicas {
		if rep.inst != nil {
			rep.election.resetTimer(0)
		}
	}
	for _, rep := range r.replicas {
		if rep.leader.active {
			rep.leader.startLease()
		}
	}
}

// checkLeases runs when a node's clock has jumped or its pause has ended.
func (r *raftLogs) checkLeases(node int) {
	for _, rep := range r.onNode[node] {
		if r.detecting && rep.inst != nil && rep.leader.active {
			rep.leader.tick()
		}
	}
}

// Crash implements Replication.
func (r *raftLogs) Crash(node txnproto.NodeID) {
	if !r.up[node] {
		return
	}
	r.up[node] = false
	r.DetectFailures()
	r.cfg.Disk(node).Crash()
	for _, rep := range r.onNode[node] {
		rep.halt()
		r.fail(rep.store.closeFile())
		rep.store.crash()
		rep.trace()
		rep.shard.settleIndex = 0
	}
	for _, rep := range r.onNode[node] {
		rep.leader.end()
	}
}

// Restart implements Replication.
func (r *raftLogs) Restart(node txnproto.NodeID) error {
	if r.up[node] {
		return nil
	}
	r.up[node] = true
	for _, rep := range r.onNode[node] {
		snap, err := rep.store.reload()
		if err == nil && rep.store.file != nil {
			err = rep.snapshots.decode(snap)
		}
		if err != nil {
			return fmt.Errorf("data-dir: %w", err)
		}
		if err := rep.open(false); err != nil {
			return err
		}
		rep.writer.syncAll()
		rep.election.refuseVotes() // it may have acknowledged a heartbeat just before the crash
		rep.election.resetTimer(0)
		rep.trace()
		rep.shard.settleIndex = 0
	}
	return nil
}
