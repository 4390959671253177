package history

// access is a read or a write of one key by the transaction node.
type access struct {
	version uint64 // the Version of a read, or the packed version of a write
	at      uint32 // the position of the key in the keyTable; for a resolved read, its slot (see dsg)
	node    uint32
}

// These constants size the buckets of a partition. A bucket covers few enough keys that they and their
// versions fit the L2 cache. There are few enough buckets that the TLB can hold the page that is being
// filled in each.
const (
	bucketPositions = 4096
	maxBuckets      = 1024
)

// partition groups accesses into buckets of neighbouring keys, by a stable counting sort. Processing one
// bucket at a time keeps its keys in the cache. In recorded order, nearly every lookup among a million
// keys would miss the cache.
type partition struct {
	shift uint
	fill  []uint32 // by bucket: the index of its next access
	total uint32
}

// newPartition returns a partition with room for one access at each element of positions. The elements
// are keyTable positions below span. Elements equal to the constant none are skipped.
func newPartition(span int, positions []uint32) partition {
	shift := uint(0)
	for 1<<shift < bucketPositions || span>>shift >= maxBuckets {
		shift++
	}
	p := partition{shift: shift, fill: make([]uint32, span>>shift+1)}
	for _, at := range positions {
		if at != none {
			p.fill[at>>shift]++
		}
	}
	for i, n := range p.fill {
		p.fill[i] = p.total
		p.total += n
	}
	return p
}

// put stores a in the part of the slice all that belongs to its bucket.
func (p *partition) put(all []access, a access) {
	b := a.at >> p.shift
	i := p.fill[b]
	p.fill[b] = i + 1
	all[i] = a
}

// bucket returns the accesses of bucket b from the slice all. It must be called only after every access
// has been stored with put.
func (p *partition) bucket(all []access, b int) []access {
	lo := uint32(0)
	if b > 0 {
		lo = p.fill[b-1]
	}
	return all[lo:p.fill[b]]
}

// positions returns the range of key positions that bucket b covers.
func (p *partition) positions(b int) (lo, hi uint64) {
	return uint64(b) << p.shift, uint64(b+1) << p.shift
}
