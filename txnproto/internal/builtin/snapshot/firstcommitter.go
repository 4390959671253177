package snapshot

import (
	"cmp"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// validator implements first-committer-wins, rule 2a of si.go.
//
// It validates claims: the writes of a branch, and its locking reads, although these leave no version.
// Foreign keys depend on that:
//
//	T1 reads a parent FOR KEY SHARE and inserts a child
//	T2 deletes the parent and finds no child
//	T1 commits, so T2 must abort
//
// A participant with only locking reads therefore stays prepared until the commit decision, and the
// shard remembers these reads while a concurrent transaction may run. A new leader has lost them; see
// mvcc.LeaderFence.
type validator struct {
	engine *mvcc.Engine
	reads  *lockingReads
	claims []claim // scratch
}

func newValidator(e *mvcc.Engine) validator { return validator{engine: e, reads: newLockingReads()} }

// validate aborts tx if a concurrent transaction has committed a conflicting write or locking read. It
// is repeated after each wait in Prepare.
//
// If the other transaction has only prepared, tx waits for its outcome. Two transactions that prepare
// on two shards in opposite orders would then deadlock, so a multi-shard tx waits only if it is the
// younger, and aborts if it is the older. An older tx would have to abort anyway if the other
// committed, whereas the snapshot of a younger tx may include that commit.
func (v *validator) validate(tx *txnproto.Txn) txnproto.Answer {
	claims, host := v.claimsOf(tx), v.engine.Host
	if len(claims) > 0 && !v.engine.Fence.Admits(tx) {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	for _, c := range claims {
		host.Stats().Checks++
		if v.committedSince(c, tx.TS) {
			return txnproto.AbortOver(txnproto.WriteConflict, c.key)
		}
	}
	for _, c := range claims {
		if other := v.preparedConflict(c); other != nil {
			if !tx.Alone && host.Shards() > 1 && olderThan(tx, other) {
				return txnproto.AbortOver(txnproto.Pending, c.key)
			}
			return v.await(tx, other, c.key)
		}
	}
	return txnproto.Granted
}

func olderThan(a, b *txnproto.Txn) bool {
	return cmp.Or(cmp.Compare(a.TS, b.TS), cmp.Compare(a.ID, b.ID)) < 0
}

// claimsOf returns the writes and locking reads of tx. The slice is valid until the next call.
func (v *validator) claimsOf(tx *txnproto.Txn) []claim {
	v.reads.dropWritten(tx)
	v.claims = v.claims[:0]
	for i := range tx.Puts {
		v.claims = append(v.claims, claim{tx.Puts[i].Key, writeMode(tx.Puts[i].Deleted)})
	}
	for _, r := range *v.reads.of(tx) {
		v.claims = append(v.claims, r.claim)
	}
	return v.claims
}

// committedSince reports whether a write or locking read that conflicts with c has committed after
// start.
func (v *validator) committedSince(c claim, start txnproto.Timestamp) bool {
	row := v.engine.Host.Store().Get(c.key)
	if row.Version > txnproto.Version(start) && c.mode.conflictsWith(writeMode(!row.Exists)) {
		return true
	}
	for m := claimUpdate; c.mode.conflictsWith(m); m-- {
		if v.reads.committed[claim{c.key, m}] > start {
			return true
		}
	}
	return false
}

// preparedConflict returns a prepared transaction with a write or locking read that conflicts with c,
// or nil.
func (v *validator) preparedConflict(c claim) *txnproto.Txn {
	if slot, ok := v.engine.Prepared.Writer(c.key); ok {
		if w := v.engine.Branches[slot].Tx; c.mode.conflictsWith(writeMode(w.Put(c.key).Deleted)) {
			return w
		}
	}
	for m := claimUpdate; c.mode.conflictsWith(m); m-- {
		if slots := v.reads.prepared[claim{c.key, m}]; len(slots) > 0 {
			return v.engine.Branches[slots[0]].Tx
		}
	}
	return nil
}

// await blocks the Prepare of tx until other has finished. It waits in the lock table, because under SSI
// deadlock detection must see all waits between committing transactions.
func (v *validator) await(tx, other *txnproto.Txn, k txnproto.Key) txnproto.Answer {
	answer := v.engine.Locks.AwaitTxn(tx, other.ID, k)
	if answer.IsGranted() {
		panic("snapshot: " + other.ID.String() + " has prepared without its transaction lock")
	}
	return answer
}

// noteLockingRead records op if it is a locking read.
func (v *validator) noteLockingRead(tx *txnproto.Txn, op *txnproto.Op) {
	if !mvcc.IsRead(op) && !op.Kind.Writes() {
		v.reads.add(tx, op)
	}
}

// prepare marks a validated branch as prepared.
func (v *validator) prepare(b *mvcc.Branch) {
	v.engine.MarkPrepared(b)
	v.publish(b.Tx)
}

// publish makes the locking reads of the prepared tx visible to later validations. It also locks tx's
// transaction ID, on which conflicting transactions wait.
func (v *validator) publish(tx *txnproto.Txn) {
	v.engine.Locks.HoldTxnLock(tx)
	v.reads.prepare(tx)
}

func (v *validator) finish(tx *txnproto.Txn, o txnproto.Outcome) {
	var commit txnproto.Timestamp
	if o == txnproto.Committed {
		commit = tx.CommitTS
	}
	v.reads.finish(tx, commit, v.engine.Host.OldestTS())
}
