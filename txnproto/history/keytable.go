package history

import (
	"math/bits"
	"sort"

	"interleave/internal/base/memory"
)

// keyTable assigns dense ids, starting at 0, to the written keys. The ids are in key order, except in the online
// check, which assigns them in the order in which the keys appear. The table's memory is proportional to the
// number of writes, not to the size of the key space. The table has three forms:
//
//   - interval: every key between the smallest and the largest has an id, whether written or not;
//   - bitmap: a bit for each key of that interval says whether it has an id;
//   - hashed: a list of the keys, with a hash index.
//
// A lookup has two steps. The first maps the key to an intermediate number, called the key's position, and the
// second maps the position to the id. In the hashed form, the position is the id. In the other forms, the position
// is the key minus the smallest key. A caller with many keys can sort them by position between the steps, which
// avoids cache misses in the bitmap.
type keyTable struct {
	n int // the number of ids
	// span is an exclusive upper bound on the results of keyTable.position.
	span int
	base Key // the smallest key; unused in the hashed form

	// These fields are used only in the bitmap form.
	words  []uint64 // bit i is set if the key base+i has an id
	before []uint32 // before[i] is the number of bits set in words[:i]

	// These fields are used only in the hashed form, which uses linear probing.
	listed []Key    // the keys, indexed by key id
	slots  []uint32 // the hash index: each slot holds a key id plus 1, or 0 if the slot is free
	shift  uint     // 64 − log2(len(slots)): the shift for Fibonacci hashing; see fibonacci
}

// tryInterval switches the table to the interval form if the key range from lo to hi is not much larger than the
// number of writes. It reports whether it switched.
func (t *keyTable) tryInterval(lo, hi Key, writes int) bool {
	if uint64(hi-lo) >= uint64(writes)+1024 {
		return false
	}
	t.base, t.span = lo, int(hi-lo)+1
	t.n = t.span
	return true
}

// tryBits switches the table to the bitmap form if the bitmap takes at most about 16 bytes for each write. It
// reports whether it switched. If so, the caller must call t.mark for each key, and then t.numberMarked.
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

// numberMarked assigns consecutive ids, in key order, to the keys that were passed to t.mark.
func (t *keyTable) numberMarked() {
	t.before = make([]uint32, len(t.words))
	for i, w := range t.words {
		t.before[i] = uint32(t.n)
		t.n += bits.OnesCount64(w)
	}
}

// list switches the table to the hashed form, and fills it from a sorted slice of distinct keys. It takes
// ownership of the slice.
func (t *keyTable) list(sorted []Key) {
	t.startList(sorted[:0], 2*len(sorted))
	for _, k := range sorted {
		t.add(k)
	}
}

// startList empties the table and switches it to the hashed form, so that keys can be inserted with t.add. The
// hash index gets at least the given number of slots. t.listed reuses the memory of the buffer argument.
func (t *keyTable) startList(buffer []Key, slots int) {
	width := bits.Len(uint(max(slots, 2) - 1))
	*t = keyTable{listed: buffer[:0], slots: zeroed(t.slots, 1<<width), shift: uint(64 - width)}
}

// add returns the id of k. If k is new, it gets the next unused id. lowerBound may be used only if the
// keys were added in ascending order.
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

// fibonacci returns a hash of key with 64 − shift bits. It uses Fibonacci hashing, which multiplies by
// 2^64 divided by the golden ratio (Knuth, The Art of Computer Programming, volume 3, 6.4).
func fibonacci(key uint64, shift uint) int { return int(key * 0x9e3779b97f4a7c15 >> (shift & 63)) }

// position performs the first of the two steps that map a key to its id; idAt performs the second. In a hashed
// table, the result is already the id. Otherwise the result is k's offset from the smallest key, and k may still
// turn out to have no id. The second result is false if k is not in the hash index, or is outside the table's key
// range.
func (t *keyTable) position(k Key) (uint32, bool) {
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

// positionList computes keyTable.position for a sequence of keys, and collects the results. It looks the keys up in
// batches and prefetches their hash slots, so that the cache misses overlap.
type positionList struct {
	keys  *keyTable
	batch []Key
	// positions holds the result of keyTable.position for each key that has been looked up, in the order in which
	// the keys were added. If the lookup failed, the element is the constant none.
	positions []uint32
}

func (t *keyTable) newPositionList(n int) positionList {
	return positionList{keys: t, batch: make([]Key, 0, 128), positions: make([]uint32, 0, n)}
}

func (l *positionList) add(k Key) {
	if l.batch = append(l.batch, k); len(l.batch) == cap(l.batch) {
		l.flush()
	}
}

// flush looks up the keys of the current batch, and returns the results of keyTable.position for all keys added so
// far.
func (l *positionList) flush() []uint32 {
	if t := l.keys; t.slots != nil {
		for _, k := range l.batch {
			memory.Prefetch(&t.slots[fibonacci(uint64(k), t.shift)])
		}
		for _, k := range l.batch {
			memory.Prefetch(&t.listed[max(t.slots[fibonacci(uint64(k), t.shift)], 1)-1])
		}
	}
	for _, k := range l.batch {
		at, ok := l.keys.position(k)
		if !ok {
			at = none
		}
		l.positions = append(l.positions, at)
	}
	l.batch = l.batch[:0]
	return l.positions
}

// idAt converts a result of keyTable.position to the id of that key, and returns true. If the key has no id, idAt
// returns the id of the next key that has an id, and false.
func (t *keyTable) idAt(position uint32) (uint32, bool) {
	if t.words == nil {
		return position, true
	}
	w, bit := t.words[position/64], uint64(1)<<(position%64)
	return t.before[position/64] + uint32(bits.OnesCount64(w&(bit-1))), w&bit != 0
}

// id returns the id of a key, if it has one.
func (t *keyTable) id(k Key) (uint32, bool) {
	p, ok := t.position(k)
	if !ok {
		return 0, false
	}
	return t.idAt(p)
}

// key returns the key of an id.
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

// lowerBound returns the smallest id whose key is at least k, or t.n if there is no such id.
func (t *keyTable) lowerBound(k Key) uint32 {
	if t.slots != nil {
		return uint32(sort.Search(t.n, func(i int) bool { return t.listed[i] >= k }))
	}
	if k <= t.base {
		return 0
	}
	return t.firstIDFrom(min(uint64(k-t.base), uint64(t.span)))
}

// firstIDFrom returns the smallest id among the keys for which keyTable.position is at least the argument, or t.n if
// there is no such id.
func (t *keyTable) firstIDFrom(position uint64) uint32 {
	if position >= uint64(t.span) {
		return uint32(t.n)
	}
	id, _ := t.idAt(uint32(position))
	return id
}
