package ssi

import (
	"iter"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Index is a multimap from keys to transactions that can also remove a transaction's entries quickly.
type Index struct {
	// hashed, or ordered if isOrdered is set, maps each key to its newest entry.
	hashed    keymap.Map
	ordered   keymap.Ordered[entryID]
	isOrdered bool

	byTxn   []entryID // the newest entry of each transaction, by ID
	entries []entry   // index 0 is unused
	free    []entryID
}

type entryID int32

type entry struct {
	key          txnproto.Key
	txn          ID
	older, newer entryID // the neighbours in the list of entries with this key
	nextOfTxn    entryID
}

// NewIndex returns an empty hash index.
func NewIndex() Index { return Index{entries: make([]entry, 1)} }

// newOrderedIndex returns an index that also supports ceil.
func newOrderedIndex() Index { return Index{isOrdered: true, entries: make([]entry, 1)} }

func (x *Index) head(k txnproto.Key) entryID {
	if x.isOrdered {
		e, _ := x.ordered.Get(k)
		return e
	}
	return entryID(x.hashed.Get(k))
}

func (x *Index) setHead(k txnproto.Key, e entryID) {
	switch {
	case x.isOrdered && e == 0:
		x.ordered.Delete(k)
	case x.isOrdered:
		x.ordered.Set(k, e)
	case e == 0:
		x.hashed.Delete(k)
	default:
		*x.hashed.Ref(k) = int32(e)
	}
}

// ceil returns the smallest key >= k that has an entry.
func (x *Index) ceil(k txnproto.Key) (txnproto.Key, bool) {
	k, _, ok := x.ordered.Ceil(k)
	return k, ok
}

// At yields the transactions that have an entry for k, the newest entry first. The caller may add
// entries while it iterates.
func (x *Index) At(k txnproto.Key) iter.Seq[ID] {
	return func(yield func(ID) bool) {
		for e := x.head(k); e != 0 && yield(x.entries[e].txn); {
			e = x.entries[e].older
		}
	}
}

func (x *Index) has(k txnproto.Key, id ID) bool {
	for other := range x.At(k) {
		if other == id {
			return true
		}
	}
	return false
}

// Add adds an entry, even if an equal one exists.
func (x *Index) Add(k txnproto.Key, id ID) {
	for int(id) >= len(x.byTxn) {
		x.byTxn = append(x.byTxn, 0)
	}
	e, older := freelist.Index(&x.entries, &x.free), x.head(k)
	x.entries[e] = entry{key: k, txn: id, older: older, nextOfTxn: x.byTxn[id]}
	if older != 0 {
		x.entries[older].newer = e
	}
	x.setHead(k, e)
	x.byTxn[id] = e
}

// RemoveAll removes the entries of a transaction.
func (x *Index) RemoveAll(id ID) {
	if int(id) >= len(x.byTxn) {
		return
	}
	for e := x.byTxn[id]; e != 0; e = x.entries[e].nextOfTxn {
		x.unlink(e)
	}
	x.byTxn[id] = 0
}

// removeIf removes the entries of a transaction whose keys match.
func (x *Index) removeIf(id ID, match func(txnproto.Key) bool) {
	if int(id) >= len(x.byTxn) {
		return
	}
	for link := &x.byTxn[id]; *link != 0; {
		if e := &x.entries[*link]; match(e.key) {
			x.unlink(*link)
			*link = e.nextOfTxn
		} else {
			link = &e.nextOfTxn
		}
	}
}

// unlink removes an entry from the list of its key and frees it. Its fields stay valid until the next Add.
func (x *Index) unlink(id entryID) {
	e := &x.entries[id]
	if e.newer != 0 {
		x.entries[e.newer].older = e.older
	} else {
		x.setHead(e.key, e.older)
	}
	if e.older != 0 {
		x.entries[e.older].newer = e.newer
	}
	x.free = append(x.free, id)
}
