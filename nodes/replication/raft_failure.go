//go:build !webcore

package replication

import (
	"fmt"

	"interleave/txnproto"
)

// DetectFailures starts heartbeats, election timers, leases and call deadlines. Until then
// nothing may fail, and the first leaders stay in office without any of them. It is idempotent.
func (r *raftLogs) DetectFailures() {
	if r.detecting {
		return
	}
	r.endCommitLag()
	r.detecting = true
	for _, rep := range r.replicas {
		if rep.inst != nil {
			rep.resetElectionTimer(0)
		}
	}
	for _, rep := range r.replicas {
		if !rep.lead.on {
			continue
		}
		// Start as if a round of heartbeats had just succeeded.
		for _, p := range rep.shard.replicas {
			if p != rep {
				p.stick()
				f := &rep.lead.followers[p.place]
				f.hasAcked, f.acked = true, rep.sendTime()
			}
		}
		rep.setTimer(r.loop.Now())
	}
}

// checkLeases runs when a node's clock has jumped or its pause has ended.
func (r *raftLogs) checkLeases(node int) {
	for _, rep := range r.onNode[node] {
		if r.detecting && rep.inst != nil && rep.lead.on {
			rep.leaderTick()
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
		rep.shard.settleAt = 0
	}
	for _, rep := range r.onNode[node] {
		rep.endLeadership()
	}
}

// halt stops the replica and invalidates its timers, disk writes and unsent messages.
func (rep *replica) halt() {
	rep.stop()
	rep.epoch++
	rep.logs.loop.Cancel(rep.timer)
	rep.writes, rep.syncs, rep.writeOps, rep.unsent = 0, 0, nil, nil
	rep.disk, rep.opsQueued = followerDisk{}, 0
	rep.election.voteWrite = 0
	rep.lead.writing = false
}

// stop shuts the instance down.
func (rep *replica) stop() {
	inst := rep.inst
	rep.inst = nil
	inst.trans.close()
	over := inst.raft.Shutdown()
	rep.settle()
	rep.abandonCalls(inst)
	if err := over.Error(); err != nil {
		panic(fmt.Sprintf("nodes: at %v: %v does not stop: %v", rep.logs.loop.Now(), rep, err))
	}
}

// reopen replaces the instance and its state machine. The stores keep their unsynced writes.
func (rep *replica) reopen() {
	rep.stop()
	if err := rep.open(false); err != nil {
		panic(fmt.Sprintf("nodes: at %v: %v cannot be opened again: %v", rep.logs.loop.Now(), rep, err))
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
			err = rep.snaps.decode(snap)
		}
		if err != nil {
			return fmt.Errorf("data-dir: %w", err)
		}
		if err := rep.open(false); err != nil {
			return err
		}
		rep.syncAll()
		rep.stick() // it may have acknowledged a heartbeat just before the crash
		rep.resetElectionTimer(0)
		rep.shard.settleAt = 0
	}
	return nil
}
