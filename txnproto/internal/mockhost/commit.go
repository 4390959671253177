package mockhost

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
)

// declare marks a as read-only if its program is, and the protocol wants to know.
func (d *Driver) declare(a *Attempt, ops []txnproto.Op) {
	a.ReadOnly = d.DeclareReadOnly && d.Protocol.TellReadOnly && !slices.ContainsFunc(ops, func(op txnproto.Op) bool {
		return op.Kind != txnproto.Read && op.Kind != txnproto.Scan
	})
}

// beginCommit chooses a's commit path as a client does. It returns the shards that skip the
// prepare, for which the caller must call leave. Those that remain in a.participants must prepare.
func (d *Driver) beginCommit(a *Attempt) (leaving []*Shard) {
	ids := a.participants()
	writes := func(id txnproto.ShardID) bool { return slices.Contains(a.buffered, id) || a.branches[id].wrote }
	skips := func(id txnproto.ShardID) bool {
		b := a.branches[id]
		return !writes(id) && !b.locked && commitpath.SkipsReader(d.Protocol, b.tx.ReadsFinal)
	}
	if !slices.ContainsFunc(ids, writes) {
		voters := slices.DeleteFunc(slices.Clone(ids), skips)
		a.path = commitpath.ReadOnly(d.Protocol, len(voters), a.ReadOnly)
	}
	for _, id := range ids {
		b := a.branches[id]
		if b == nil { // Its buffered writes will open it.
			continue
		}
		a.readsAt = max(a.readsAt, b.tx.ReadsAt)
		if a.path == commitpath.Local || skips(id) {
			b.left = true
			leaving = append(leaving, d.Shards[id])
		}
	}
	return leaving
}

// computeCommitTS returns a's commit timestamp under Protocol.ComputesCommitTS. The first call fixes it.
func (a *Attempt) computeCommitTS() txnproto.Timestamp {
	if a.CommitTS == 0 {
		a.CommitTS = 1
		for _, b := range a.branches {
			if b != nil {
				a.CommitTS = max(a.CommitTS, b.tx.ReadsAt)
			}
		}
	}
	return a.CommitTS
}

// leave ends a branch that skips the prepare.
func (s *Shard) leave(a *Attempt) { s.end(a.branches[s.id], txnproto.Committed) }

// judgeAlone returns the outcome of a granted prepare in a one-round commit, where each branch is
// decided by its own vote.
func (d *Driver) judgeAlone(b *branch) txnproto.Answer {
	if d.Protocol.Agree == nil {
		return txnproto.Granted
	}
	agreed, reason := d.Protocol.Agree(txnproto.Vote{}, b.tx.Vote)
	if reason != txnproto.NoReason {
		return txnproto.Abort(reason)
	}
	b.tx.Agreed = agreed
	return txnproto.Granted
}
