package replication

// Settle implements Replication. Each leader proposes two no-ops. When the first is applied, all earlier
// entries are committed, and the second carries that commit index to the followers. Further no-ops
// follow at intervals while a follower lags.
func (r *raftLogs) Settle(done func()) {
	if r.settled != nil {
		panic("nodes: Settle called twice")
	}
	r.endCommitLag()
	r.settled = done
	for i := range r.shards {
		r.shards[i].settleIndex = 0
		r.loop.After(0, r.hSettle, uint64(i))
	}
}

// settleStep proposes a no-op while the shard has not settled.
func (r *raftLogs) settleStep(sh *raftShard) {
	if r.settled == nil {
		return
	}
	if rep := sh.leader; rep != nil && rep.proposer.idle() && !r.cfg.Faults.Paused(int(rep.node)) && !sh.hasSettled() {
		rep.proposer.proposeNoop()
	}
	r.loop.After(settleEvery, r.hSettle, uint64(sh.id))
	r.checkSettled() // a replica that catches up by snapshot applies no entry
}

// maybeSetSettleIndex is called when a leader has applied its own no-op at index. During Settle, that
// becomes the shard's settleIndex if it is the end of the log. A no-op from before Settle can be
// followed by entries that have not been applied.
func (r *raftLogs) maybeSetSettleIndex(leader *replica, index uint64) {
	if sh := leader.shard; r.settled != nil && sh.settleIndex == 0 && leader.proposer.allStored() && leader.inst.raft.LastIndex() == index {
		sh.settleIndex = index
		leader.proposer.proposeNoop() // carries the commit index to the followers
	}
}

// hasSettled reports whether every live replica has applied the log up to settleIndex.
func (sh *raftShard) hasSettled() bool {
	if sh.settleIndex == 0 || sh.leader == nil {
		return false
	}
	for _, rep := range sh.replicas {
		if rep.inst != nil && rep.inst.raft.AppliedIndex() < sh.settleIndex {
			return false
		}
	}
	return true
}

// checkSettled ends Settle when every shard has settled.
func (r *raftLogs) checkSettled() {
	for i := range r.shards {
		if !r.shards[i].hasSettled() {
			return
		}
	}
	done := r.settled
	r.settled = nil
	done()
}
