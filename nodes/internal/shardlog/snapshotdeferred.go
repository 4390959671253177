package shardlog

import (
	"slices"

	"interleave/nodes/storage"
)

// deferredSnapshot is a snapshot whose rows are encoded only if it is read. Most are not: they
// serve to compact the log. Until then it consists of the live store and an undo log, so it costs
// time in proportion to the writes that follow it, whatever the size of the store.
type deferredSnapshot struct {
	head []byte
	undo storage.UndoLog
	rest []byte // the encoded state that follows the rows
}

// DeferSnapshot returns a function that produces what Snapshot would write now. The function is
// valid until the next call of DeferSnapshot, and must not run concurrently with Apply.
func (m *Machine) DeferSnapshot() (encode func() []byte) {
	d := &deferredSnapshot{head: m.snapshotHead(), rest: m.appendProtocolState(m.rows().AppendOld(nil))}
	if m.deferred != nil {
		d.undo = m.deferred.undo
	}
	d.undo.Reset(m.Store)
	m.deferred = d
	return d.encode
}

func (d *deferredSnapshot) encode() []byte {
	return append(d.undo.AppendRows(slices.Clone(d.head)), d.rest...)
}
