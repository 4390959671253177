package history

import (
	"math/bits"

	"interleave/internal/base/memory"
)

// baseTable maps each key to its base, which is the latest version that the online check has discarded. Values are
// in the format of Write.packed, and 0 means that the key has no base yet. Numerically small keys are stored in an
// array indexed by key, provided that enough of the array's elements are used (see denseEnough). The other keys are
// stored in a hash table.
type baseTable struct {
	dense  []uint64
	sparse wordMap
	byBits [65]int // the number of keys of each bit length
}

// denseEnough reports whether an array of 2^width elements is worth its memory for the given number of keys. It
// normally accepts up to four elements per key, at which the array takes about as much memory as the hash table.
// For an array of up to 16 MB, speed matters more than memory, so it accepts 16 elements per key.
func denseEnough(width, keys int) bool {
	if width <= 21 {
		return 1<<width/16 <= keys
	}
	return width < bits.UintSize-1 && 1<<width/4 <= keys
}

func (t *baseTable) get(k Key) uint64 {
	if uint64(k) < uint64(len(t.dense)) {
		return t.dense[k]
	}
	return t.sparse.get(uint64(k))
}

func (t *baseTable) prefetch(k Key) {
	if uint64(k) < uint64(len(t.dense)) {
		memory.Prefetch(&t.dense[k])
	} else {
		t.sparse.prefetch(uint64(k))
	}
}

// set stores ver, which must not be 0, as the latest discarded version of key k. The argument old is the value that
// the table had for k until now.
func (t *baseTable) set(k Key, old, ver uint64) {
	if old == 0 {
		t.byBits[bits.Len64(uint64(k))]++
	}
	if uint64(k) >= uint64(len(t.dense)) && t.sparse.full() {
		t.growDense()
	}
	if uint64(k) < uint64(len(t.dense)) {
		t.dense[k] = ver
	} else {
		*t.sparse.ref(uint64(k)) = ver
	}
}

// growDense extends the array t.dense to the largest size that denseEnough accepts. Keys that now fit in the array
// are moved out of the hash table t.sparse and into the array.
func (t *baseTable) growDense() {
	size, keys, inside := 0, 0, 0
	for b, n := range t.byBits {
		if keys += n; n > 0 && denseEnough(b, keys) {
			size, inside = 1<<b, keys
		}
	}
	if size <= len(t.dense) {
		return
	}
	old := *t
	t.dense, t.sparse = make([]uint64, size), wordMap{}
	// Allocate the hash table at its final size, because the loop below inserts keys in hash order. If the table
	// had to grow during the loop, the keys would cluster and the insertions would take quadratic time.
	t.sparse.reserve(keys - inside)
	copy(t.dense, old.dense)
	for _, s := range old.sparse.slots {
		switch {
		case s.value == 0:
		case s.key < uint64(size):
			t.dense[s.key] = s.value
		default:
			*t.sparse.ref(s.key) = s.value
		}
	}
}

// eachKey visits the keys that have a version, in no particular order.
func (t *baseTable) eachKey(visit func(Key)) {
	for k, ver := range t.dense {
		if ver != 0 {
			visit(Key(k))
		}
	}
	for _, s := range t.sparse.slots {
		if s.value != 0 {
			visit(Key(s.key))
		}
	}
}
