package history

// access is a read or a write of one key. The field node is the transaction's index in the txnTable.
type access struct {
	version uint64 // the Version of a read, or the result of Write.packed for a write
	// The field at initially identifies the key, by the number that keyTable.position returns. Once a read has been
	// matched with the version that it saw, the field holds the index of that version in the versionOrder instead.
	at   uint32
	node uint32
}

// These constants size the buckets into which the partition type sorts reads and writes by key. bucketPositions is
// the minimum width of a bucket's key range, and is small enough that a bucket's keys and their versions fit the L2
// cache. maxBuckets limits the number of buckets. The sort writes to one memory page for each bucket at a time, and
// the limit lets all these pages fit the TLB.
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

// newPartition returns a partition that is sized for a given list of accesses. The positions slice has one element
// for each access: the number that keyTable.position returns for the accessed key. Each number is less than the
// argument span. Elements equal to the constant none are skipped.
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

// positions returns the half-open range of keys that bucket b covers. The bounds are not keys themselves, but the
// numbers to which keyTable.position maps keys.
func (p *partition) positions(b int) (lo, hi uint64) {
	return uint64(b) << p.shift, uint64(b+1) << p.shift
}
