package bamboo

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// The host reads rows through these methods; see txnproto.Exposer.

var dirtyReads = txnproto.RegisterCounter(txnproto.Counter{Name: "dirty-reads", Help: "reads of uncommitted writes", Diagnostic: true})

// expose makes the uncommitted write under l, if there is one, visible to later holders of the lock.
func (c *controller) expose(l *lock) {
	l.write = txnproto.Put{}
	if p := l.txn.Put(l.entry.key); p != nil {
		if p.Version == 0 {
			p.Version = c.host.NewVersion()
		}
		l.write = *p
	}
}

// dirtyRow returns the last uncommitted write that precedes the lock of t in e. Without one, t reads
// the committed row, which no later writer can change before t finishes.
func (c *controller) dirtyRow(t *txn, e *entry) (txnproto.Row, bool) {
	for _, l := range slices.Backward(e.heldBy(t, shared).predecessors()) {
		if l.exposed() {
			l.txn.seen = true
			dirtyReads.Add(c.stats, 1)
			return txnproto.Row{Key: e.key, Value: l.write.Value, Version: l.write.Version, Exists: !l.write.Deleted}, true
		}
	}
	return txnproto.Row{}, false
}

// See returns the row that tx reads at k.
func (c *controller) See(tx *txnproto.Txn, k txnproto.Key) txnproto.Row {
	if e := c.table.find(k); e != nil {
		if row, ok := c.dirtyRow(c.txn(tx), e); ok {
			return row
		}
	}
	return c.host.Store().Get(k)
}

// SeeRange merges the uncommitted writes that tx reads into the committed rows of a range.
func (c *controller) SeeRange(tx *txnproto.Txn, lo, hi txnproto.Key, rows []txnproto.Row) []txnproto.Row {
	for e := c.table.next(lo); e != nil && e.key < hi; e = c.table.next(e.key + 1) {
		if tx.Put(e.key) != nil {
			continue
		}
		row, ok := c.dirtyRow(c.txn(tx), e)
		if !ok {
			continue
		}
		if at, found := slices.BinarySearchFunc(rows, e.key, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) }); found {
			rows[at] = row
		} else {
			rows = slices.Insert(rows, at, row)
		}
	}
	return rows
}

// Seen reports whether another transaction has read an uncommitted write of tx.
func (c *controller) Seen(tx *txnproto.Txn) bool {
	t := *txnproto.BySlot(&c.txns, tx)
	return t != nil && t.seen
}

// Shrink does nothing: locks retire regardless of the lock point.
func (c *controller) Shrink(*txnproto.Txn, []txnproto.Op) {}
