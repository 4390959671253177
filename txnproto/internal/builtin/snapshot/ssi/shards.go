package ssi

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// SSI was published for one node, where a commit is atomic. Two-phase commit needs two additions.
//
// Commit order. Rule 3a needs to know whether T3 commits before T2, but T2 votes before either is
// decided. So conflicting transactions commit in the order in which they reach Prepare on the shard of
// their conflict, and the later one waits for the outcome of the earlier one:
//
//	T2 reads x, T3 writes x, T2 prepares on the shard of x, T3 calls Prepare there and waits
//
// T3 commits after T2, so T2's vote can ignore T3, like every active transaction. In the opposite order
// T2 waits, and is a pivot only if T3 commits. Two transactions that reach two shards in opposite
// orders, as in a write skew across both, deadlock. The lock table detects that and aborts one.
//
// Votes. The inConflict and the outConflict of a pivot may be on different shards. Each branch therefore
// votes with its summary, and the coordinator merges the summaries and applies rule 3. The merged
// outConflict returns with the decision, for rule 4.

// AwaitTurn blocks b's Prepare until every conflicting transaction that reached Prepare earlier has
// finished. If b is already known to be a pivot, it aborts instead of waiting.
func (t *Tracker) AwaitTurn(b *mvcc.Branch) txnproto.Answer {
	id, locks := t.Track(b.Tx), &t.engine.Locks
	if own := &t.graph.txns[id]; own.turn == 0 && !own.readOnly {
		t.turns++
		own.turn = t.turns
	}
	for earlier, k := t.predecessor(id); earlier != nil; earlier, k = t.predecessor(id) {
		if t.summaryOf(b.Tx).mustAbort() {
			return abort
		}
		if v := locks.AwaitTxn(b.Tx, earlier.id, k); !v.IsGranted() {
			return v
		}
	}
	if !b.Tx.Alone {
		locks.HoldTxnLock(b.Tx)
	}
	return txnproto.Granted
}

// predecessor returns an undecided transaction that conflicts with id and reached Prepare earlier, and
// the row of the conflict. It returns nil if there is none.
func (t *Tracker) predecessor(id ID) (*txn, txnproto.Key) {
	turn := t.graph.txns[id].turn
	for e := range t.graph.inConflicts(id) {
		if other := &t.graph.txns[e.reader]; other.undecidedBefore(turn) {
			return other, e.key
		}
	}
	for e := range t.graph.outConflicts(id) {
		if other := &t.graph.txns[e.writer]; other.undecidedBefore(turn) {
			return other, e.key
		}
	}
	return nil, 0
}

func (x *txn) undecidedBefore(turn uint64) bool {
	return x.turn != 0 && x.turn < turn && (x.state == active || x.state == prepared && !x.onePhase)
}

// Vote attaches the conflict summary of b, which has just prepared, to its commit vote. The summary
// cannot change afterwards, because a transaction that would add a conflict waits for b to finish
// instead.
func (t *Tracker) Vote(b *mvcc.Branch) {
	own := &t.graph.txns[t.Of(b.Tx)]
	own.state, own.prepareTS, own.onePhase = prepared, b.PrepareTS, b.Tx.Alone
	b.Tx.Vote = t.summaryOf(b.Tx).encode()
}

// Agree implements txnproto.Protocol.Agree. It merges a vote into sum and aborts a pivot.
func Agree(sum, v txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) {
	sum[voteOut] = max(sum[voteOut], v[voteOut])
	sum[voteIn] = max(sum[voteIn], v[voteIn])
	sum[voteFlags] |= v[voteFlags]
	if decode(sum).mustAbort() {
		return sum, txnproto.SSIPivot
	}
	return sum, txnproto.NoReason
}

// agreedOutConflict returns the earliest commit among the outConflicts of the committed tx, over all
// shards. If the merged votes were lost in a leader change, it conservatively returns 0.
func agreedOutConflict(tx *txnproto.Txn) txnproto.Timestamp {
	if tx.Agreed[voteFlags]&flagValid == 0 {
		return 0
	}
	return decode(tx.Agreed).outConflict
}

// The indices of a conflict summary's fields in a txnproto.Vote. The zero Vote means no conflicts.
const (
	voteOut = iota // outConflict with its bits inverted, so that merging by maximum keeps the earliest
	voteIn
	voteFlags
)

const (
	flagValid = 1 << iota // set in every vote; a vote that was lost in a leader change is zero
	flagWrote
	flagMustNotWrite
)

func (s summary) encode() txnproto.Vote {
	v := txnproto.Vote{voteOut: ^uint64(s.outConflict), voteIn: uint64(s.inConflict), voteFlags: flagValid}
	if s.wrote {
		v[voteFlags] |= flagWrote
	}
	if s.mustNotWrite {
		v[voteFlags] |= flagMustNotWrite
	}
	return v
}

func decode(v txnproto.Vote) summary {
	return summary{
		outConflict: txnproto.Timestamp(^v[voteOut]), inConflict: txnproto.Timestamp(v[voteIn]),
		wrote: v[voteFlags]&flagWrote != 0, mustNotWrite: v[voteFlags]&flagMustNotWrite != 0,
	}
}
