package snapshot

import (
	"slices"

	"interleave/txnproto"
)

// claimMode is the row-lock mode that a write or locking read would take if it locked its row.
// First-committer-wins takes no row locks, and compares these modes at commit instead.
type claimMode uint8

const (
	claimKeyShare claimMode = iota + 1 // FOR KEY SHARE; conflicts with claimDelete
	claimShare                         // FOR SHARE; also conflicts with claimUpdate
	claimUpdate                        // a write or FOR UPDATE; also conflicts with claimShare
	claimDelete                        // a delete; conflicts with all modes
)

func (m claimMode) conflictsWith(o claimMode) bool { return m+o > claimDelete }

func lockingMode(s txnproto.Strength) claimMode {
	switch s {
	case txnproto.ForKeyShare:
		return claimKeyShare
	case txnproto.ForShare:
		return claimShare
	case txnproto.ForAnyUpdate, txnproto.ForNoKeyUpdate, txnproto.ForUpdate:
		return claimUpdate
	default:
		panic("snapshot: unknown strength")
	}
}

func writeMode(deleted bool) claimMode {
	if deleted {
		return claimDelete
	}
	return claimUpdate
}

// claim is a write or locking read of one row, which first-committer-wins validates at commit.
type claim struct {
	key  txnproto.Key
	mode claimMode
}

// lockingRead is a SELECT FOR UPDATE or FOR SHARE of one row, with the latest savepoint at that time.
type lockingRead struct {
	claim
	save int
}

type committedRead struct {
	claim
	commit txnproto.Timestamp
}

// lockingReads holds the locking reads of the running, prepared and recently committed transactions
// of one shard.
type lockingReads struct {
	bySlot    [][]lockingRead
	prepared  map[claim][]int32            // the slots of the prepared readers
	committed map[claim]txnproto.Timestamp // the latest commit of a reader
	expiry    []committedRead              // the entries of committed, in order of finishing
}

func newLockingReads() *lockingReads {
	return &lockingReads{prepared: map[claim][]int32{}, committed: map[claim]txnproto.Timestamp{}}
}

func (l *lockingReads) of(tx *txnproto.Txn) *[]lockingRead { return txnproto.BySlot(&l.bySlot, tx) }

func (l *lockingReads) add(tx *txnproto.Txn, op *txnproto.Op) {
	own := l.of(tx)
	*own = append(*own, lockingRead{claim{op.Key, lockingMode(op.Strength)}, tx.Save})
}

func (l *lockingReads) rollbackTo(tx *txnproto.Txn, save int) {
	own := l.of(tx)
	*own = slices.DeleteFunc(*own, func(r lockingRead) bool { return r.save >= save })
}

// dropWritten forgets the reads of rows that tx has also written, since the writes are validated
// instead.
func (l *lockingReads) dropWritten(tx *txnproto.Txn) {
	own := l.of(tx)
	*own = slices.DeleteFunc(*own, func(r lockingRead) bool { return tx.Put(r.key) != nil })
}

func (l *lockingReads) prepare(tx *txnproto.Txn) {
	for _, r := range *l.of(tx) {
		l.prepared[r.claim] = append(l.prepared[r.claim], int32(tx.Slot))
	}
}

// finish removes the locking reads of tx. commit is its commit timestamp, or 0 if it aborted or wrote
// nothing. Unless commit is 0, the reads are kept for the validation of concurrent transactions. The
// reads of transactions that committed before oldest are discarded.
func (l *lockingReads) finish(tx *txnproto.Txn, commit, oldest txnproto.Timestamp) {
	for ; len(l.expiry) > 0 && l.expiry[0].commit < oldest; l.expiry = l.expiry[1:] {
		if first := l.expiry[0]; l.committed[first.claim] == first.commit {
			delete(l.committed, first.claim)
		}
	}
	own := l.of(tx)
	for _, r := range *own {
		l.prepared[r.claim] = slices.DeleteFunc(l.prepared[r.claim], func(slot int32) bool { return int(slot) == tx.Slot })
		if len(l.prepared[r.claim]) == 0 {
			delete(l.prepared, r.claim)
		}
		if commit > l.committed[r.claim] {
			l.committed[r.claim] = commit
			l.expiry = append(l.expiry, committedRead{r.claim, commit})
		}
	}
	*own = (*own)[:0]
}
