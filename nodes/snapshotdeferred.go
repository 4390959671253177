package nodes

import (
	"slices"

	"interleave/txnproto"
)

// deferredSnapshot is a snapshot whose rows are encoded only if it is read. Most are not: they
// serve to compact the log. Until then it consists of the live store and an undo log, so it costs
// time in proportion to the writes that follow it, whatever the size of the store.
type deferredSnapshot struct {
	store *Store
	index uint64
	undo  []overwritten // oldest first
	rest  []byte        // the encoded state that follows the rows
}

// overwritten is a row as it was before a write.
type overwritten struct {
	key txnproto.Key
	cell
}

// DeferSnapshot returns a function that produces what Snapshot would write now. The function is
// valid until the next call of DeferSnapshot, and must not run concurrently with Apply.
func (m *machine) DeferSnapshot() (encode func() []byte) {
	d := &deferredSnapshot{store: m.store, index: m.index, rest: m.appendProtocolState(m.store.appendOld(nil))}
	if m.deferred != nil {
		d.undo = m.deferred.undo[:0]
	}
	m.deferred = d
	return d.encode
}

// saveRows records the rows that puts are about to overwrite.
func (d *deferredSnapshot) saveRows(puts []txnproto.Put) {
	for i := range puts {
		k := puts[i].Key
		d.undo = append(d.undo, overwritten{k, *d.store.find(k)})
	}
}

func (d *deferredSnapshot) encode() []byte {
	before := make(map[txnproto.Key]*cell, len(d.undo))
	for i := range slices.Backward(d.undo) {
		before[d.undo[i].key] = &d.undo[i].cell
	}
	rows := d.store.inKeyOrder()
	for i := range rows {
		if c, ok := before[rows[i].key]; ok {
			rows[i].cell = c
		}
	}
	rows = slices.DeleteFunc(rows, func(r writtenRow) bool { return r.empty() })
	return append(d.store.encodeRows(d.index, rows), d.rest...)
}
