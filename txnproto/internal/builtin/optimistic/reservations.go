package optimistic

import (
	"slices"

	"interleave/txnproto"
)

// reservations keeps a transaction that waits in validation from being overtaken indefinitely.
// After it has waited more than threshold times, it reserves its read and write sets, and younger
// transactions that conflict with them abort. See "Starvation" in doc.go.
//
// Those aborts are wasted if the holder then fails validation, so the threshold keeps
// reservations rare.
type reservations struct {
	threshold int
	waiters   []waiter      // by Txn.Slot
	holders   []int         // the slots that hold a reservation
	writers   keyIndex[int] // their write sets
	readers   keyIndex[int] // their read sets
}

// waiter is a transaction that has waited in validation.
type waiter struct {
	id    txnproto.TxnID
	waits int

	// These are set only while it holds a reservation.
	tx            *txnproto.Txn
	ranges        []keyRange
	writes, reads entryID
}

func newReservations() reservations {
	return reservations{threshold: 4, writers: newKeyIndex[int](), readers: newKeyIndex[int]()}
}

func (r *reservations) empty() bool { return len(r.holders) == 0 }

// noteWait counts a wait of s.tx, and reserves its sets if the count exceeds the threshold.
func (r *reservations) noteWait(s accessSets) {
	w := txnproto.BySlot(&r.waiters, s.tx)
	if w.id != s.tx.ID {
		w.id, w.waits = s.tx.ID, 0
	}
	w.waits++
	if w.waits <= r.threshold {
		return
	}
	w.tx, w.ranges = s.tx, append(w.ranges[:0], s.ranges...)
	for i := range s.tx.Puts {
		w.writes = r.writers.add(s.tx.Puts[i].Key, s.tx.Slot, w.writes)
	}
	for _, k := range s.reads {
		w.reads = r.readers.add(k, s.tx.Slot, w.reads)
	}
	r.holders = append(r.holders, s.tx.Slot)
}

// cancel releases tx's reservation, if it has one. Its count of waits is kept.
func (r *reservations) cancel(tx *txnproto.Txn) {
	if tx.Slot >= len(r.waiters) || r.waiters[tx.Slot].tx != tx {
		return
	}
	w := &r.waiters[tx.Slot]
	r.writers.removeAll(w.writes)
	r.readers.removeAll(w.reads)
	*w = waiter{id: w.id, waits: w.waits, ranges: w.ranges[:0]}
	i := slices.Index(r.holders, tx.Slot)
	r.holders = slices.Delete(r.holders, i, i+1)
}

// conflict returns a key on which s conflicts with the reservation of an older transaction.
func (r *reservations) conflict(s accessSets) (txnproto.Key, bool) {
	if r.empty() {
		return 0, false
	}
	for i := range s.tx.Puts {
		if k := s.tx.Puts[i].Key; r.heldByOlder(s.tx, &r.writers, k) || r.heldByOlder(s.tx, &r.readers, k) {
			return k, true
		}
	}
	for _, k := range s.reads {
		if r.heldByOlder(s.tx, &r.writers, k) {
			return k, true
		}
	}
	for _, slot := range r.holders {
		w := &r.waiters[slot]
		if byAge(w.tx, s.tx) >= 0 {
			continue
		}
		if k, ok := writeIn(w.tx, s.ranges); ok {
			return k, true
		}
		if k, ok := writeIn(s.tx, w.ranges); ok {
			return k, true
		}
	}
	return 0, false
}

// heldByOlder reports whether a transaction older than tx has reserved k in the index x.
func (r *reservations) heldByOlder(tx *txnproto.Txn, x *keyIndex[int], k txnproto.Key) bool {
	for slot := range x.owners(k) {
		if byAge(r.waiters[slot].tx, tx) < 0 {
			return true
		}
	}
	return false
}
