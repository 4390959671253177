package txnproto

import "interleave/internal/base/freelist"

// Vote is protocol-defined data that a branch attaches to its yes vote; see Protocol.Agree.
type Vote [3]uint64

// Priority ranks requests in a conflict: the higher one should win. The default is 0.
type Priority uint8

// Info describes an attempt, and is sent to every shard that it accesses. Only CommitTS and Place
// change during the attempt.
type Info struct {
	ID      TxnID
	Request RequestID
	Client  ClientID
	Class   ClassID
	// Level is the requested isolation level; see Protocol.Levels.
	Level Level
	// ReadOnly is set for a declared read-only transaction; see Protocol.TellReadOnly.
	ReadOnly bool
	// Priority is that of the request's class; the higher one should win a conflict. A protocol that
	// uses it sets Protocol.Priorities, and tests it with controltest.Config.Priorities. It is not
	// logged, so it is 0 in a recovered branch.
	Priority Priority
	Attempt  int       // the number of this attempt of the request, from 1
	Hits     int       // earlier attempts of the request that were deadlock victims
	TS       Timestamp // start timestamp of this attempt; see Draws
	FirstTS  Timestamp // start timestamp of the first attempt, which retries keep
	// CommitTS is the commit timestamp under VersionByCommit. It is set before Finish with Committed.
	// Under Protocol.ComputesCommitTS, it is set from Prepare on.
	CommitTS Timestamp
	// Place is the attempt's position in the global order under Protocol.Sequenced, or 0 until the
	// client has learned it.
	Place Place
}

// Txn is a branch: one attempt's state on one shard. The host creates it at the attempt's
// first operation on the shard. It is invalid after Finish.
type Txn struct {
	Info

	// The fields that every operation touches come first, to share cache lines.

	// ReadsAt is, under ReadsTimed, the earliest timestamp at which all reads of the branch are valid.
	// The controller raises it when it grants an operation. In the Prepare of a multi-shard read-only
	// attempt, it is the maximum over all branches. Under Protocol.ComputesCommitTS, it is the branch's lower
	// bound for the commit timestamp, and so covers its writes too.
	ReadsAt Timestamp

	// Turn delays the replies to the branch until a single-threaded stage has processed the
	// transaction. The controller sets it to a result of Stage.Process or Host.InTurn.
	Turn Turn

	// Save is the number of the latest savepoint, or 0 if there is none. Savepoints are numbered from
	// 1.
	Save int

	// Slot is a small index that identifies the branch on this shard, and is reused after Finish. A
	// controller can keep per-branch state in a slice indexed by Slot (see BySlot), and detect reuse by
	// storing the ID.
	Slot int

	// Ops is the number of operations granted to the branch so far.
	Ops int

	// Puts is the write set: the branch's buffered writes, one per key, in order of first write. The
	// host adds to it when a write is granted.
	Puts []Put
	idx  map[Key]int // index into Puts by key; empty unless there are more than putIndexFrom

	// Claims is the predeclared read/write set, in the order of SortClaims. It is valid until the
	// Sequence operation is answered.
	Claims []Claim

	// ReadsFinal is set by a controller in Access while the branch holds no lock, and nothing can invalidate its reads.
	// Under the rules ReadsLocked and ReadsFinal, such a branch then commits without Prepare, even if Protocol.Agree is
	// set. It is for protocols in which that depends on the transaction's isolation level.
	ReadsFinal bool

	// Alone is set, from Prepare on, for a one-phase commit: this is the attempt's only branch, and its
	// vote is the commit decision. It is not set if the commit must still wait for a timestamp oracle
	// or a page flush. It is also set for each branch of a one-round read-only commit (ReadsValidated).
	Alone bool
	// Buffered says, from Prepare on, that the attempt's other branches may still be waiting in Access
	// for a buffered write; see WriteRule.
	Buffered bool

	// Vote is set by the controller in Prepare. The coordinator merges the votes of all branches with
	// Protocol.Agree. Agreed is the result, set before Finish with Committed; it is zero if it was
	// lost in a leader change.
	Vote, Agreed Vote
}

// Put returns the branch's own uncommitted write of k, or nil.
func (t *Txn) Put(k Key) *Put {
	if len(t.idx) > 0 {
		if i, ok := t.idx[k]; ok {
			return &t.Puts[i]
		}
		return nil
	}
	for i := range t.Puts {
		if t.Puts[i].Key == k {
			return &t.Puts[i]
		}
	}
	return nil
}

// SetPut records an uncommitted write. Only the host calls it.
func (t *Txn) SetPut(p Put) {
	if old := t.Put(p.Key); old != nil {
		*old = p
		return
	}
	if t.Puts == nil {
		t.Puts = make([]Put, 0, 4) // growing from nil would leave almost as much garbage
	}
	t.Puts = append(t.Puts, p)
	if len(t.idx) > 0 {
		t.idx[p.Key] = len(t.Puts) - 1
		return
	}
	if len(t.Puts) > putIndexFrom {
		if t.idx == nil {
			t.idx = make(map[Key]int, 2*len(t.Puts))
		}
		for i := range t.Puts {
			t.idx[t.Puts[i].Key] = i
		}
	}
}

// DropLastPut removes the last entry of Puts. Only the host calls it.
func (t *Txn) DropLastPut() {
	n := len(t.Puts) - 1
	if t.idx != nil {
		delete(t.idx, t.Puts[n].Key)
	}
	t.Puts = t.Puts[:n]
}

// Reset makes t an empty branch, keeping its memory. Only the host calls it.
func (t *Txn) Reset() {
	if len(t.idx) > 0 {
		clear(t.idx)
	}
	slot, puts, idx := t.Slot, t.Puts[:0], t.idx
	*t = Txn{} // faster than a composite literal, which needs a temporary copy
	t.Slot, t.Puts, t.idx = slot, puts, idx
}

// BySlot returns the element of list at index tx.Slot, and grows the list if necessary. The element
// may still hold the state of an earlier branch. The pointer is valid until the next call.
func BySlot[T any](list *[]T, tx *Txn) *T {
	return freelist.At(list, tx.Slot)
}

const putIndexFrom = 16
