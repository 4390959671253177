package deadlock

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Candidate describes a transaction on a cycle, as seen by the shard where it waits.
type Candidate struct {
	Txn      txnproto.TxnID
	FirstTS  txnproto.Timestamp // of the request's first attempt
	Locks    int                // held or requested on the shard
	Ops      int                // executed on the shard
	Hits     int                // earlier attempts of the request that were deadlock victims
	Priority txnproto.Priority
}

// CandidateOf describes t.
func CandidateOf(t *lockmgr.Txn) Candidate {
	return Candidate{t.ID, t.Tx.FirstTS, len(t.Keys), t.Tx.Ops, t.Tx.Hits, t.Tx.Priority}
}

// VictimPolicy reports whether a should be aborted rather than b. Each policy is a total order, so
// the victim does not depend on where the search started.
type VictimPolicy func(a, b Candidate) bool

// Choose returns the victim of a cycle.
func (prefers VictimPolicy) Choose(cycle []*lockmgr.Txn) *lockmgr.Txn {
	victim := cycle[0]
	for _, t := range cycle[1:] {
		if prefers(CandidateOf(t), CandidateOf(victim)) {
			victim = t
		}
	}
	return victim
}

// Youngest aborts the request that started last. A retry keeps its age, so no request starves.
func Youngest(a, b Candidate) bool {
	if a.FirstTS != b.FirstTS {
		return a.FirstTS > b.FirstTS
	}
	return a.Txn > b.Txn
}

// Oldest aborts the request that started first.
func Oldest(a, b Candidate) bool { return Youngest(b, a) }

// FewestLocks aborts the transaction with the fewest locks, and the youngest among equals.
func FewestLocks(a, b Candidate) bool {
	return a.Locks < b.Locks || a.Locks == b.Locks && Youngest(a, b)
}

// LeastWork aborts the transaction with the fewest operations, and the youngest among equals.
func LeastWork(a, b Candidate) bool { return a.Ops < b.Ops || a.Ops == b.Ops && Youngest(a, b) }

// FewestHits aborts the request that has been a victim least often, and the youngest among equals.
func FewestHits(a, b Candidate) bool { return a.Hits < b.Hits || a.Hits == b.Hits && Youngest(a, b) }

// LowestPriority aborts the transaction with the lowest priority, and applies tie among equals.
func LowestPriority(tie VictimPolicy) VictimPolicy {
	return func(a, b Candidate) bool {
		return a.Priority < b.Priority || a.Priority == b.Priority && tie(a, b)
	}
}

// packCost packs Locks (20 bits), Ops (20), Hits (16) and Priority (8) into one message argument.
func (a Candidate) packCost() uint64 {
	return uint64(min(a.Locks, 1<<20-1))<<44 | uint64(min(a.Ops, 1<<20-1))<<24 | uint64(min(a.Hits, 1<<16-1))<<8 | uint64(a.Priority)
}

func unpackCandidate(txn txnproto.TxnID, firstTS, cost uint64) Candidate {
	return Candidate{txn, txnproto.Timestamp(firstTS), int(cost >> 44), int(cost >> 24 & (1<<20 - 1)), int(uint16(cost >> 8)), txnproto.Priority(cost)}
}
