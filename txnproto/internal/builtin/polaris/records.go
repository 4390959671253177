package polaris

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// record is a row's TID word, without the data version, which the store has.
type record struct {
	latch *txn // the prepared writer, or nil

	prio        txnproto.Priority // the priority of the reservation; 0 if there is none
	prioVersion prioVersion
	refCount    int // holders of the reservation

	readers []*txn // prepared multi-shard readers; the row may not be overwritten until they finish
}

// prioVersion identifies a reservation among all those of a shard; 0 is none.
type prioVersion uint64

func (r *record) clearReservation() { r.prio, r.prioVersion, r.refCount = 0, 0, 0 }

// recordTable holds the records that are latched, reserved or protected.
type recordTable struct {
	index       keymap.Map // key -> position in pool + 1
	pool        []*record
	free        []int32
	lastVersion prioVersion
}

// find returns the record of k, or nil.
func (rt *recordTable) find(k txnproto.Key) *record {
	if id := rt.index.Get(k); id != 0 {
		return rt.pool[id-1]
	}
	return nil
}

// get returns the record of k, which it creates if necessary.
func (rt *recordTable) get(k txnproto.Key) *record {
	id := rt.index.Ref(k)
	switch n := len(rt.free); {
	case *id != 0:
	case n > 0:
		*id, rt.free = rt.free[n-1], rt.free[:n-1]
	default:
		rt.pool = append(rt.pool, &record{})
		*id = int32(len(rt.pool))
	}
	return rt.pool[*id-1]
}

// dropIfUnused removes the record of k if it holds nothing. REQUIRES: it exists.
func (rt *recordTable) dropIfUnused(k txnproto.Key) {
	id := rt.index.Get(k)
	if r := rt.pool[id-1]; r.latch == nil && r.refCount == 0 && len(r.readers) == 0 {
		rt.index.Delete(k)
		rt.free = append(rt.free, id)
	}
}

func (rt *recordTable) latchHolder(k txnproto.Key) *txn {
	if r := rt.find(k); r != nil {
		return r.latch
	}
	return nil
}

func (rt *recordTable) newPrioVersion() prioVersion {
	rt.lastVersion++
	return rt.lastVersion
}
