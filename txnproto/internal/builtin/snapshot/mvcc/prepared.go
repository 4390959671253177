package mvcc

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// PreparedWrites maps each row that a prepared transaction has written to that transaction's slot.
// Row locks or validation ensure that a row has at most one prepared writer.
type PreparedWrites struct {
	writers keymap.Ordered[int32]
}

func (p *PreparedWrites) add(tx *txnproto.Txn) {
	for i := range tx.Puts {
		p.writers.Set(tx.Puts[i].Key, int32(tx.Slot))
	}
}

func (p *PreparedWrites) remove(tx *txnproto.Txn) {
	for i := range tx.Puts {
		p.writers.Delete(tx.Puts[i].Key)
	}
}

// Writer returns the slot of the prepared writer of k.
func (p *PreparedWrites) Writer(k txnproto.Key) (slot int32, ok bool) { return p.writers.Get(k) }

// First returns the first key in [lo, hi) that has a prepared writer, and the writer's slot.
func (p *PreparedWrites) First(lo, hi txnproto.Key) (k txnproto.Key, slot int32, ok bool) {
	if p.writers.Len() == 0 {
		return 0, 0, false
	}
	k, slot, ok = p.writers.Ceil(lo)
	return k, slot, ok && k < hi
}
