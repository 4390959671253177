package locking

import (
	"slices"
	"strings"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/keymap"
)

// dirtyWrites holds the uncommitted versions that early lock release has made visible on one shard. A
// key's current row is its highest version, either here or in the store: the store has a higher one if
// a later writer has committed first.
type dirtyWrites struct {
	newest keymap.Map     // key -> index in pool of the head of its version chain
	keys   lockmgr.KeySet // the keys of newest, in order
	pool   []*dirtyWrite  // pool[0] is nil
	free   []*dirtyWrite
}

// dirtyWrite is one uncommitted version.
type dirtyWrite struct {
	row    txnproto.Row
	writer *txnNode
	older  *dirtyWrite // the next lower version of the key
	id     int32       // index in pool
	read   bool        // another transaction has read it
}

// head returns the highest uncommitted version of k, or nil.
func (d *dirtyWrites) head(k txnproto.Key) *dirtyWrite {
	if id := d.newest.Get(k); id != 0 {
		return d.pool[id]
	}
	return nil
}

// add inserts p into its key's version chain. REQUIRES: p.Version is set.
func (d *dirtyWrites) add(writer *txnNode, p *txnproto.Put) *dirtyWrite {
	w := freelist.Record(&d.free)
	if w.id == 0 {
		if len(d.pool) == 0 {
			d.pool = append(d.pool, nil)
		}
		w.id, d.pool = int32(len(d.pool)), append(d.pool, w)
	}
	w.row = txnproto.Row{Key: p.Key, Value: p.Value, Version: p.Version, Exists: !p.Deleted}
	w.writer, w.read = writer, false
	ref := d.newest.Ref(p.Key)
	newer := d.pool[*ref]
	if newer == nil {
		d.keys.Add(p.Key)
	}
	if newer == nil || newer.row.Version < p.Version {
		w.older, *ref = newer, w.id
		return w
	}
	for newer.older != nil && newer.older.row.Version > p.Version { // recovery adds versions in any order
		newer = newer.older
	}
	w.older, newer.older = newer.older, w
	return w
}

func (d *dirtyWrites) remove(w *dirtyWrite) {
	k := w.row.Key
	ref := d.newest.Ref(k)
	switch newer := d.pool[*ref]; {
	case newer != w:
		for newer.older != w {
			newer = newer.older
		}
		newer.older = w.older
	case w.older != nil:
		*ref = w.older.id
	default:
		d.newest.Delete(k)
		d.keys.Delete(k)
	}
	d.free = append(d.free, w)
}

// newerThan returns the highest uncommitted version of k if it is above committed, and otherwise nil.
func (d *dirtyWrites) newerThan(k txnproto.Key, committed txnproto.Version) *dirtyWrite {
	if w := d.head(k); w != nil && w.row.Version > committed {
		return w
	}
	return nil
}

// Has reports whether k has an uncommitted version.
func (d *dirtyWrites) Has(k txnproto.Key) bool { return d.newest.Get(k) != 0 }

// Present reports whether the newest version of k, committed or not, is a row and not a tombstone.
func (d *dirtyWrites) Present(s txnproto.Store, k txnproto.Key) bool {
	if !d.Has(k) {
		return s.Present(k)
	}
	row := s.Get(k)
	if w := d.newerThan(k, row.Version); w != nil {
		return w.row.Exists
	}
	return row.Exists
}

// NextKey returns the smallest present key >= k, counting uncommitted versions.
func (d *dirtyWrites) NextKey(s txnproto.Store, k txnproto.Key) (txnproto.Key, bool) {
	for {
		stored, isStored := s.NextKey(k)
		dirty, _, isDirty := d.keys.Ceil(k)
		switch {
		case !isDirty || isStored && stored < dirty:
			return stored, isStored
		case d.Present(s, dirty):
			return dirty, true
		case dirty == lockmgr.Supremum:
			return 0, false
		}
		k = dirty + 1
	}
}

// describe formats the writers of each key, oldest first:
//
//	5: uncommitted write by T1, T2
func (d *dirtyWrites) describe(n *txnproto.Names) string {
	var b strings.Builder
	for k, _, ok := d.keys.Ceil(0); ok; k, _, ok = d.keys.Ceil(k + 1) {
		var writers []string
		for w := d.head(k); w != nil; w = w.older {
			writers = append(writers, n.Txn(w.writer.id))
		}
		slices.Reverse(writers)
		b.WriteString(n.Key(k) + ": uncommitted write by " + strings.Join(writers, ", ") + "\n")
	}
	return b.String()
}
