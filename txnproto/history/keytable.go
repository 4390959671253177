package history

import (
	"math/bits"
	"sort"

	"interleave/internal/base/memory"
)

// keyTable numbers the written keys from 0 in key order. Its memory follows the
// number of keys written, not how many there could be. It has three forms: all keys
// of an interval; an interval with a bit for each written key; and, when keys are
// spread far, a sorted list with a hash table.
type keyTable struct {
	n    int // numbers given
	base Key
	span int // places

	words  []uint64 // bit per key from base on
	before []uint32 // by word: bits set in the words before it

	listed []Key
	slots  []uint32 // 1 + number, at the key's hash or soon after; 0: free
	shift  uint     // of the hash
}

// tryInterval numbers the whole interval when it has hardly more keys than were
// written, and reports whether it did.
func (t *keyTable) tryInterval(lo, hi Key, writes int) bool {
	if uint64(hi-lo) >= uint64(writes)+1024 {
		return false
	}
	t.base, t.span = lo, int(hi-lo)+1
	t.n = t.span
	return true
}

// tryBits prepares for mark when a bit per key of the interval is not much for the
// number of writes, and reports whether it did.
func (t *keyTable) tryBits(lo, hi Key, writes int) bool {
	if uint64(hi-lo) >= min(128*uint64(writes)+1<<16, 1<<32-64) {
		return false
	}
	t.base, t.span = lo, int(hi-lo)+1
	t.words = make([]uint64, uint64(hi-lo)/64+1)
	return true
}

func (t *keyTable) mark(k Key) {
	d := uint64(k - t.base)
	t.words[d/64] |= 1 << (d % 64)
}

// marked numbers the marked keys.
func (t *keyTable) marked() {
	t.before = make([]uint32, len(t.words))
	for i, w := range t.words {
		t.before[i] = uint32(t.n)
		t.n += bits.OnesCount64(w)
	}
}

// list numbers the keys of a sorted list, which it keeps.
func (t *keyTable) list(sorted []Key) {
	t.startList(sorted[:0], 2*len(sorted))
	for _, k := range sorted {
		t.add(k)
	}
}

// startList empties the table and prepares for add, with at least that many hash slots. It
// overwrites the capacity of buffer.
func (t *keyTable) startList(buffer []Key, slots int) {
	width := bits.Len(uint(max(slots, 2) - 1))
	*t = keyTable{listed: buffer[:0], slots: zeroed(t.slots, 1<<width), shift: uint(64 - width)}
}

// add returns the number of k, which is the next one if k is new. Unless keys are added in
// order, lower must not be used.
func (t *keyTable) add(k Key) uint32 {
	h := fibonacci(uint64(k), t.shift)
	for ; t.slots[h] != 0; h = (h + 1) & (len(t.slots) - 1) {
		if id := t.slots[h] - 1; t.listed[id] == k {
			return id
		}
	}
	t.listed = append(t.listed, k)
	t.n, t.span, t.slots[h] = len(t.listed), len(t.listed), uint32(len(t.listed))
	return uint32(t.n - 1)
}

// fibonacci hashes to 64 - shift bits, by multiplication with 2^64 over the golden ratio (Knuth,
// The Art of Computer Programming, volume 3, 6.4).
func fibonacci(key uint64, shift uint) int { return int(key * 0x9e3779b97f4a7c15 >> (shift & 63)) }

// place returns where a key stands in key order, below span: its number, or its
// distance from the first. It is false where the key is known to have no number.
// Where many keys are asked for, sorting places first and asking for numbers then
// keeps to the cache.
func (t *keyTable) place(k Key) (uint32, bool) {
	if t.slots == nil {
		d := uint64(k - t.base)
		return uint32(d), d < uint64(t.span)
	}
	for h := fibonacci(uint64(k), t.shift); t.slots[h] != 0; h = (h + 1) & (len(t.slots) - 1) {
		if id := t.slots[h] - 1; t.listed[id] == k {
			return id, true
		}
	}
	return 0, false
}

// placeList collects the places of a sequence of keys. It looks them up in batches, so that their
// cache misses overlap.
type placeList struct {
	keys   *keyTable
	batch  []Key
	places []uint32 // none for a key without a place
}

func (t *keyTable) newPlaceList(n int) placeList {
	return placeList{keys: t, batch: make([]Key, 0, 128), places: make([]uint32, 0, n)}
}

func (l *placeList) add(k Key) {
	if l.batch = append(l.batch, k); len(l.batch) == cap(l.batch) {
		l.flush()
	}
}

// flush returns the places of all keys added so far.
func (l *placeList) flush() []uint32 {
	if t := l.keys; t.slots != nil {
		for _, k := range l.batch {
			memory.Prefetch(&t.slots[fibonacci(uint64(k), t.shift)])
		}
		for _, k := range l.batch {
			memory.Prefetch(&t.listed[max(t.slots[fibonacci(uint64(k), t.shift)], 1)-1])
		}
	}
	for _, k := range l.batch {
		at, ok := l.keys.place(k)
		if !ok {
			at = none
		}
		l.places = append(l.places, at)
	}
	l.batch = l.batch[:0]
	return l.places
}

// number returns the number of the key at a place below span, if it has one; if not,
// that of the next key.
func (t *keyTable) number(place uint32) (uint32, bool) {
	if t.words == nil {
		return place, true
	}
	w, bit := t.words[place/64], uint64(1)<<(place%64)
	return t.before[place/64] + uint32(bits.OnesCount64(w&(bit-1))), w&bit != 0
}

// id returns the number of a key, if it has one.
func (t *keyTable) id(k Key) (uint32, bool) {
	p, ok := t.place(k)
	if !ok {
		return 0, false
	}
	return t.number(p)
}

// key returns the key of a number.
func (t *keyTable) key(id uint32) Key {
	switch {
	case t.words != nil:
		i := sort.Search(len(t.before), func(i int) bool { return t.before[i] > id }) - 1
		w := t.words[i]
		for range id - t.before[i] {
			w &= w - 1
		}
		return t.base + Key(64*i+bits.TrailingZeros64(w))
	case t.slots == nil:
		return t.base + Key(id)
	default:
		return t.listed[id]
	}
}

// lower returns the number of the first numbered key that is not below k, or n.
func (t *keyTable) lower(k Key) uint32 {
	if t.slots != nil {
		return uint32(sort.Search(t.n, func(i int) bool { return t.listed[i] >= k }))
	}
	if k <= t.base {
		return 0
	}
	return t.from(min(uint64(k-t.base), uint64(t.span)))
}

// from returns the number of the first key at a place or after it, n at span.
func (t *keyTable) from(place uint64) uint32 {
	if place >= uint64(t.span) {
		return uint32(t.n)
	}
	id, _ := t.number(uint32(place))
	return id
}
