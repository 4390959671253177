package aria

import (
	"math"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// span is the key range [lo, hi) of a scan, or a single row.
type span struct{ lo, hi txnproto.Key }

func rowSpan(k txnproto.Key) span { return span{k, k + 1} }

func (s span) isRow() bool                  { return s.hi == s.lo+1 }
func (s span) contains(k txnproto.Key) bool { return s.lo <= k && k < s.hi }

// reservations is the reservation table of one batch at one shard.
type reservations struct {
	work          *txnproto.Work
	reads, writes keymap.Ordered[tid]
	scans         []scanReservation
}

// scanReservation is a read reservation on all keys of a range, present or not.
type scanReservation struct {
	span
	holder tid
}

func (r *reservations) reserveRead(s span, t tid) {
	if s.isRow() {
		keepSmallest(&r.reads, s.lo, t)
	} else {
		r.scans = append(r.scans, scanReservation{s, t})
	}
}

func (r *reservations) reserveWrite(k txnproto.Key, t tid) { keepSmallest(&r.writes, k, t) }

func keepSmallest(m *keymap.Ordered[tid], k txnproto.Key, t tid) {
	if holder, ok := m.Get(k); !ok || t.compare(holder) < 0 {
		m.Set(k, t)
	}
}

// earlierWriter looks for a write reservation in s with a TID below t.
func (r *reservations) earlierWriter(s span, t tid) dependency {
	for k, holder := range r.writes.Range(s.lo, s.hi) {
		if holder.compare(t) < 0 {
			return dependency{true, k}
		}
	}
	return dependency{}
}

// earlierReader looks for a read reservation on k with a TID below t.
func (r *reservations) earlierReader(k txnproto.Key, t tid) dependency {
	if holder, ok := r.reads.Get(k); ok && holder.compare(t) < 0 {
		return dependency{true, k}
	}
	for _, s := range r.scans {
		r.work.Steps++
		if s.contains(k) && s.holder.compare(t) < 0 {
			return dependency{true, k}
		}
	}
	return dependency{}
}

func (r *reservations) clear() {
	deleteAll(&r.reads)
	deleteAll(&r.writes)
	r.scans = r.scans[:0]
}

// deleteAll empties m, which keeps its memory.
func deleteAll[V any](m *keymap.Ordered[V]) {
	for m.Len() > 0 {
		last, _, _ := m.Floor(math.MaxUint64)
		m.Delete(last)
	}
}
