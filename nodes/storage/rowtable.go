package storage

import (
	"slices"

	"interleave/internal/base/hashtable"
	"interleave/internal/base/memory"
	"interleave/txnproto"
)

// rowTable holds the newest version of each written row of one replica.
//
// Rows are hashed until enough initial rows have been written. Then those move to a directly indexed array.
//
// A row is identified by its index, which counts the direct cells and then the hashed rows.
type rowTable struct {
	direct  []cell // one per initial key; empty while those are hashed
	initial initialKeys
	inverse uint64 // 2^32 / initial.step, rounded up
	hashed  hashtable.Table[txnproto.Key, cell]
	older   []uint32 // by index: 1 + the row's position in Store.chains, or 0; extended on demand
}

// initialKeys are the n keys first, first+step, … that have an initial row in a shard.
type initialKeys struct {
	first, step txnproto.Key
	n           uint64
}

// cell is a row.
type cell struct {
	value txnproto.Value
	state uint64 // the version, and in the lowest bit whether it is a deletion; 0: not written since the start
}

func (c *cell) empty() bool               { return c.state == 0 }
func (c *cell) version() txnproto.Version { return txnproto.Version(c.state >> 1) }
func (c *cell) deleted() bool             { return c.state&1 != 0 }

// row returns c as the row of k.
func (c *cell) row(k txnproto.Key) txnproto.Row {
	return txnproto.Row{Key: k, Value: c.value, Version: c.version(), Exists: !c.deleted()}
}

const (
	// maxDirectRows limits direct indexing, over all shards, to 64 MB.
	maxDirectRows = 4 << 20
	// Direct indexing starts when one in directRatio initial rows has been written, which keeps
	// memory proportional to the rows written.
	directRatio = 32
)

// newRowTable returns an empty table for a shard.
func newRowTable(shard txnproto.ShardID, place Placement, initial txnproto.Key) (t rowTable) {
	if initial <= maxDirectRows {
		first, step, n := place.Initial(shard, initial)
		t.initial, t.inverse = initialKeys{first, step, n}, (1<<32-1)/uint64(step)+1
	}
	return t
}

// at returns the row at an index.
func (t *rowTable) at(index int) *cell {
	if index < len(t.direct) {
		return &t.direct[index]
	}
	return &t.hashed.At(index - len(t.direct)).Value
}

// olderAt returns the element of older for the row at an index.
func (t *rowTable) olderAt(index int) *uint32 {
	if index >= len(t.older) {
		rows := len(t.direct) + t.hashed.Len()
		t.older = slices.Grow(t.older, rows-len(t.older))[:rows]
	}
	return &t.older[index]
}

// directIndex returns the index of k in direct. Inserted keys have none, nor have the keys of other
// shards, which can occur as bounds of a scan.
func (t *rowTable) directIndex(k txnproto.Key) (index int, ok bool) {
	offset := uint64(k - t.initial.first)
	i := offset * t.inverse >> 32 // offset / step, if that is whole and offset is below 2^32
	return int(i), i < uint64(len(t.direct)) && i*uint64(t.initial.step) == offset
}

// find returns the index of k, if k has been written.
func (t *rowTable) find(k txnproto.Key) (int, bool) {
	if index, ok := t.directIndex(k); ok {
		return index, !t.direct[index].empty()
	}
	i, ok := t.hashed.Find(k)
	return len(t.direct) + i, ok
}

// findOrAdd returns the index of k. If its cell is empty, the caller must write it.
func (t *rowTable) findOrAdd(k txnproto.Key) int {
	if index, ok := t.directIndex(k); ok {
		return index
	}
	i, ok := t.hashed.Find(k)
	if ok {
		return len(t.direct) + i
	}
	if n := t.initial.n; len(t.direct) == 0 && n > 0 && directRatio*uint64(t.hashed.Len()) >= n {
		t.makeDirect()
		return t.findOrAdd(k)
	}
	return len(t.direct) + t.hashed.Add(k)
}

// makeDirect moves the initial rows to direct.
func (t *rowTable) makeDirect() {
	old := *t
	*t = rowTable{direct: make([]cell, t.initial.n), initial: t.initial, inverse: t.inverse}
	for from, k := range old.all {
		to := t.findOrAdd(k)
		*t.at(to) = *old.at(from)
		if from < len(old.older) {
			*t.olderAt(to) = old.older[from]
		}
	}
}

// all yields the index and key of each written row. Hashed rows come last, in order of insertion.
func (t *rowTable) all(yield func(index int, k txnproto.Key) bool) {
	for index := range t.direct {
		if !t.direct[index].empty() && !yield(index, t.initial.first+txnproto.Key(index)*t.initial.step) {
			return
		}
	}
	for i := range t.hashed.Len() {
		if !yield(len(t.direct)+i, t.hashed.At(i).Key) {
			return
		}
	}
}

// prefetch loads the direct cell of k, or else its hash slot, into the processor cache.
func (t *rowTable) prefetch(k txnproto.Key) {
	if index, ok := t.directIndex(k); ok {
		memory.Prefetch(&t.direct[index])
	} else {
		t.hashed.PrefetchSlot(k)
	}
}
