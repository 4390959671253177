// Package hashtable is a compact, insert-only hash table for the millions of keys that a run may write.
//
// Entries are numbered in order of insertion and stored in pages, so they never move. Growth rebuilds
// only the index, which takes 6 to 12 bytes per entry, and so leaves little garbage.
package hashtable

import (
	"math/bits"

	"interleave/internal/base/memory"
)

// Table maps keys to values. The zero value is empty.
type Table[K ~uint64, V any] struct {
	pages [][]Entry[K, V] // not pointers to arrays, whose nil check would be another cache miss
	len   int
	// slots is the index, with open addressing. Its length is a power of two. The bits of a slot
	// below that length are 1 + the number of an entry. The others are a tag from the hash of
	// its key, which spares most visits to other entries. A free slot is 0.
	slots []uint32
	shift uint8 // 64 - log2(len(slots))
}

// Entry is a key and its value.
type Entry[K ~uint64, V any] struct {
	Key   K
	Value V
}

const (
	pageLen  = 256
	minSlots = 64
	// blockKeys consecutive keys have consecutive home slots, so that a scan reads adjacent memory.
	blockKeys = 4
	// probeStep moves a key past the block that it has collided with. It is odd, so a search can
	// reach every slot.
	probeStep = blockKeys + 1
)

// Len returns the number of entries.
func (t *Table[K, V]) Len() int { return t.len }

// At returns entry number i. The caller may change its value.
func (t *Table[K, V]) At(i int) *Entry[K, V] { return &t.pages[uint(i)/pageLen][uint(i)%pageLen] }

// home returns the slot where a search for k starts, and k's tag. Blocks are placed by Fibonacci
// hashing (Knuth, The Art of Computer Programming vol. 3, 6.4), which spreads consecutive ones evenly.
func (t *Table[K, V]) home(k K) (slot, tag uint32) {
	h, mask := uint64(k/blockKeys)*0x9e3779b97f4a7c15, uint32(len(t.slots)-1)
	return (uint32(h>>(t.shift&63)) + uint32(k%blockKeys)) & mask, uint32(h) &^ mask
}

// Find returns the number of the entry of k, if it has one.
func (t *Table[K, V]) Find(k K) (int, bool) {
	if t.len == 0 {
		return 0, false
	}
	mask := uint32(len(t.slots) - 1)
	for i, tag := t.home(k); t.slots[i] != 0; i = (i + probeStep) & mask {
		if n := t.slots[i] ^ tag; n <= mask && t.At(int(n-1)).Key == k {
			return int(n - 1), true
		}
	}
	return 0, false
}

// Add appends an entry with the zero value, and returns its number. REQUIRES: k has no entry.
func (t *Table[K, V]) Add(k K) int {
	n := t.len
	if 3*n >= 2*len(t.slots) {
		t.slots = make([]uint32, max(2*len(t.slots), minSlots))
		t.shift = uint8(64 - bits.TrailingZeros(uint(len(t.slots))))
		for i := range n {
			t.index(t.At(i).Key, i)
		}
	}
	if n%pageLen == 0 {
		t.pages = append(t.pages, make([]Entry[K, V], pageLen))
	}
	t.len++
	t.At(n).Key = k
	t.index(k, n)
	return n
}

// index makes a free slot refer to entry n, whose key is k.
func (t *Table[K, V]) index(k K, n int) {
	i, tag := t.home(k)
	for t.slots[i] != 0 {
		i = (i + probeStep) & uint32(len(t.slots)-1)
	}
	t.slots[i] = tag | uint32(n+1)
}

// PrefetchSlot loads the memory that Find(k) reads first into the processor cache.
func (t *Table[K, V]) PrefetchSlot(k K) {
	if t.len > 0 {
		i, _ := t.home(k)
		memory.Prefetch(&t.slots[i])
	}
}

// PrefetchEntry loads the entry that Find(k) reads next. It should follow PrefetchSlot(k) at a distance.
func (t *Table[K, V]) PrefetchEntry(k K) {
	mask := uint32(len(t.slots) - 1)
	for i, tag := t.home(k); t.len > 0 && t.slots[i] != 0; i = (i + probeStep) & mask {
		if n := t.slots[i] ^ tag; n <= mask {
			memory.Prefetch(t.At(int(n - 1)))
			return
		}
	}
}
