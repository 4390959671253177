package history

// access is a read or a write of one key. The field node identifies the transaction (see txnTable).
type access struct {
	version uint64 // the Version of a read, or the result of Write.packed for a write
	// at initially holds the position of the key (see keyTable). Once a read has been resolved to a version, the
	// field holds the slot of that version instead (see dsg).
	at   uint32
	node uint32
}

// These constants size the buckets of the partition type. bucketPositions is small enough that the keys of a
// bucket and their versions fit the L2 cache. maxBuckets is small enough that the TLB can map the page that is
// being filled in every bucket.
const (
	bucketPositions = 4096
	maxBuckets      = 1024
)

// partition groups accesses into buckets of neighbouring keys, by a stable counting sort. Processing one bucket at
// a time keeps the bucket's keys in the CPU cache. If the accesses were processed in recorded order, nearly every
// lookup among a million keys would miss the cache.
type partition struct {
	shift uint
	fill  []uint32 // fill[b] is the index at which the next access of bucket b is stored
	total uint32
}

// newPartition returns a partition with room for one access for each element of the positions slice. Each element
// is the position of a key (see keyTable), and is less than span. Elements equal to the constant none are skipped.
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

// put stores an access in the destination slice, at the next free index of the access's bucket.
func (p *partition) put(all []access, a access) {
	b := a.at >> p.shift
	i := p.fill[b]
	p.fill[b] = i + 1
	all[i] = a
}

// bucket returns the subslice that holds the accesses of bucket b. Its first argument is the slice that p.put
// filled. It must be called only after every access has been stored with p.put.
func (p *partition) bucket(all []access, b int) []access {
	lo := uint32(0)
	if b > 0 {
		lo = p.fill[b-1]
	}
	return all[lo:p.fill[b]]
}

// positions returns the half-open range of key positions (see keyTable) that bucket b covers.
func (p *partition) positions(b int) (lo, hi uint64) {
	return uint64(b) << p.shift, uint64(b+1) << p.shift
}
