package deterministic

import (
	"slices"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
	"interleave/txnproto/keymap"
)

// txnTable holds a scheduler's transactions. It is not indexed by Txn.Slot, because a transaction
// usually arrives in a batch before the host has a branch for it.
type txnTable struct {
	all   []txnState // by txnRef
	free  []txnRef
	index keymap.Map // TxnID → txnRef, except for cancelled transactions

	early      []txnRef    // the transactions whose first operation arrived before their batch
	tombstones []tombstone // oldest first
}

// txnRef is a transaction's position in a txnTable; 0 is none.
type txnRef = locktable.Ref

type txnState struct {
	id     txnproto.TxnID
	place  txnproto.Place
	stage  stage
	claims locktable.Claims
	turn   txnproto.Turn // when the scheduler's thread has processed its lock requests

	tx *txnproto.Txn // nil until its first operation on this shard
	op *txnproto.Op  // the operation that is waiting, or nil
}

// stage is a transaction's progress through the scheduler.
type stage uint8

const (
	early     stage = iota // an operation has arrived, but its batch has not
	queued                 // its batch has arrived, and waits for the rest of the epoch
	scheduled              // its locks have been requested
	cancelled              // it aborted while queued, and is removed when it reaches the head of the queue
)

// tombstone marks a transaction that finished before its batch arrived.
type tombstone struct {
	id      txnproto.TxnID
	expires event.Time
}

// tombstoneTTL returns a time that exceeds the wait for an epoch and any message delay. A batch that arrives even later
// comes from a deposed leader, and is ignored anyway.
func tombstoneTTL(epochLength time.Duration) time.Duration {
	return max(10*time.Second, 1000*epochLength)
}

func newTxnTable() txnTable { return txnTable{all: make([]txnState, 1)} }

func (tt *txnTable) at(ref txnRef) *txnState { return &tt.all[ref] }

func (tt *txnTable) find(id txnproto.TxnID) txnRef { return txnRef(tt.index.Get(txnproto.Key(id))) }

func (tt *txnTable) add(id txnproto.TxnID) txnRef {
	ref := freelist.Index(&tt.all, &tt.free)
	tt.all[ref].id = id
	*tt.index.Ref(txnproto.Key(id)) = int32(ref)
	return ref
}

// addEarly adds a transaction whose first operation has overtaken its batch.
func (tt *txnTable) addEarly(tx *txnproto.Txn) txnRef {
	ref := tt.add(tx.ID)
	tt.all[ref].place, tt.all[ref].stage = tx.Place, early
	tt.early = append(tt.early, ref)
	return ref
}

// setQueued records a transaction of a batch, adding it if necessary. It copies claims.
func (tt *txnTable) setQueued(b *txnproto.BatchTxn, claims []txnproto.Claim) txnRef {
	ref := tt.find(b.ID)
	if ref == 0 {
		ref = tt.add(b.ID)
	}
	t := tt.at(ref)
	t.place, t.stage, t.claims = b.Place, queued, append(t.claims[:0], claims...)
	return ref
}

// cancel marks a queued transaction as aborted. Its txnRef stays in use until it leaves the queue.
func (tt *txnTable) cancel(ref txnRef) {
	t := tt.at(ref)
	tt.index.Delete(txnproto.Key(t.id))
	t.stage, t.tx, t.op = cancelled, nil, nil
}

func (tt *txnTable) remove(ref txnRef) {
	t := tt.at(ref)
	if t.stage == early {
		tt.early = slices.DeleteFunc(tt.early, func(r txnRef) bool { return r == ref })
	}
	if t.stage != cancelled {
		tt.index.Delete(txnproto.Key(t.id))
	}
	*t = txnState{claims: t.claims[:0]}
	tt.free = append(tt.free, ref)
}

// addTombstone adds a tombstone for id, and drops those that have expired.
func (tt *txnTable) addTombstone(id txnproto.TxnID, now event.Time, ttl time.Duration) {
	for len(tt.tombstones) > 0 && tt.tombstones[0].expires < now {
		tt.tombstones = tt.tombstones[1:]
	}
	tt.tombstones = append(tt.tombstones, tombstone{id, now.Add(ttl)})
}

// takeTombstone removes the tombstone of id, and reports whether there was one.
func (tt *txnTable) takeTombstone(id txnproto.TxnID) bool {
	for i := range tt.tombstones {
		if tt.tombstones[i].id == id {
			tt.tombstones = slices.Delete(tt.tombstones, i, i+1)
			return true
		}
	}
	return false
}
