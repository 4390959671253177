package history

// idTable maps each transaction id to the transaction's index in the serialization graph. The table is an array if
// the ids are dense, and a hash table otherwise.
type idTable struct {
	base uint64
	// direct is the array form of the table. direct[id−base] is the value for id plus 1, or 0 if id is absent.
	direct []uint32
	hashed map[uint64]uint32
}

// reset empties the table and prepares it for about n ids between lo and hi.
func (t *idTable) reset(lo, hi uint64, n int) {
	if n > 0 && hi-lo < uint64(8*n)+1024 {
		*t = idTable{base: lo, direct: zeroed(t.direct, int(hi-lo+1))}
		return
	}
	*t = idTable{hashed: make(map[uint64]uint32, n)}
}

// put maps id to v and returns true if id is new. Otherwise it keeps the old value and returns false.
func (t *idTable) put(id uint64, v uint32) bool {
	if t.direct != nil {
		p := &t.direct[id-t.base]
		if *p != 0 {
			return false
		}
		*p = v + 1
		return true
	}
	if _, ok := t.hashed[id]; ok {
		return false
	}
	t.hashed[id] = v
	return true
}

func (t *idTable) get(id uint64) (uint32, bool) {
	if t.direct != nil {
		v := t.direct[id-t.base]
		return v - 1, v != 0
	}
	v, ok := t.hashed[id]
	return v, ok
}

// bitset is a set of numbers. Numbers below limit are stored in a bitmap and the others in a hash table,
// so that memory stays proportional to the size of the set.
type bitset struct {
	words []uint64
	limit uint64
	large map[uint64]struct{}
}

// newBitset returns an empty set for about n numbers.
func newBitset(n int) bitset { return bitset{limit: uint64(256*n) + 1024} }

// add adds a number and reports whether it was new.
func (b *bitset) add(v uint64) bool {
	if v >= b.limit {
		if b.large == nil {
			b.large = make(map[uint64]struct{})
		}
		if _, ok := b.large[v]; ok {
			return false
		}
		b.large[v] = struct{}{}
		return true
	}
	w := int(v / 64)
	for w >= len(b.words) {
		b.words = append(b.words, 0)
	}
	bit := uint64(1) << (v % 64)
	if b.words[w]&bit != 0 {
		return false
	}
	b.words[w] |= bit
	return true
}
