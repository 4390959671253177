package history

import "sort"

// versionOrder holds the version order of every written key. The versions of a key are consecutive entries in two
// parallel arrays, in ascending order, and are called the key's version chain. The first entry of a chain is its
// base, which is the initial version or, in an online check, the latest discarded version.
//
// For example, suppose that T1 wrote the keys a and b, and T2 wrote b twice. If T1 has index 0 in the txnTable and T2
// has index 1, the entries are:
//
//	entry    0     1    2     3    4               5
//	key      a     a    b     b    b               b
//	version  0     1    0     1    2               3
//	writer   base  0    base  0    1|intermediate  1
//
// A chain also contains intermediate and uncommitted versions, so that reads of them can be reported. Adya's version
// order consists only of the base and the final versions of committed transactions. Entry e is such a final version
// if and only if writer[e] < txnTable.committed. The test works because all other values are larger: the indexes of
// uncommitted transactions, baseWriter, and values with the intermediate flag.
type versionOrder struct {
	keys keyTable
	// start[id] is the index of the first entry in the version chain of the key with that id. An extra last
	// element marks the end of the last chain.
	start []uint32
	// packed[e] holds the version of entry e and its tombstone bit, as Write.packed encodes them.
	packed []uint64
	// writer[e] identifies the transaction that wrote entry e, by its index in the txnTable. The flag bit named
	// intermediate may also be set. For the first entry of each key, the value is baseWriter.
	writer []uint32
}

// Special values of versionOrder.writer.
const (
	intermediate = 1 << 31   // a flag: the same transaction wrote a later version of the key
	baseWriter   = 1<<31 - 1 // marks the first entry of each key: its initial or latest discarded version
)

// The constant none is the sentinel for an absent index, for example into a txnTable, a versionOrder or a keyTable.
const none = ^uint32(0)

// packed returns version·2, plus 1 for a tombstone. Packed versions sort in version order.
func (w *Write) packed() uint64 {
	v := uint64(w.Version) << 1
	if w.Tombstone {
		v |= 1
	}
	return v
}

func (o *versionOrder) version(entry uint32) Version { return Version(o.packed[entry] >> 1) }

func (o *versionOrder) isTombstone(entry uint32) bool { return o.packed[entry]&1 != 0 }

func (o *versionOrder) keyOf(entry uint32) Key {
	id := sort.Search(o.keys.n, func(i int) bool { return o.start[i+1] > entry })
	return o.keys.key(uint32(id))
}

// find searches the version chain of the key with the given id. It returns the last entry whose version is at most
// v, and whether that version equals v.
//
// REQUIRES: v is not below the first version in the key's chain.
func (o *versionOrder) find(id uint32, v Version) (entry uint32, exact bool) {
	lo, hi := o.start[id], o.start[id+1]
	// Most stores number the versions of a key consecutively. Before searching, try the entry that would hold v under
	// such a numbering.
	if d := uint64(v - o.version(lo)); d < uint64(hi-lo) {
		if p := lo + uint32(d); o.version(p) == v {
			return p, true
		}
	}
	n := sort.Search(int(hi-lo), func(i int) bool { return o.version(lo+uint32(i)) > v })
	p := lo + uint32(n) - 1
	return p, o.version(p) == v
}

// sortChains sorts the entries of each key by version; they were stored in order of arrival. It also flags the
// intermediate versions, and reports duplicate versions to f. The ids slice maps a transaction's index in the
// txnTable to its TxnID.
func (o *versionOrder) sortChains(ids []TxnID, f *findings) {
	// lastKey lets the loop detect that a transaction wrote the same key more than once. For the transaction with
	// index n, lastKey[n] is 1 + the id of the last key for which the loop saw a write by that transaction.
	lastKey := make([]uint32, len(ids))
	for id := range uint32(o.keys.n) {
		lo, hi := o.start[id]+1, o.start[id+1]
		o.sortChain(lo, hi)
		previous := Version(0)
		for p := lo; p < hi; p++ {
			v := o.version(p)
			if v == previous {
				f.duplicateVersion(ids[o.writer[p]], o.keys.key(id), v)
			}
			previous = v
		}
		// Flag the intermediate versions. The loop runs backward, so the first version that it sees of each writer
		// is that writer's final version, and all others are intermediate.
		for p := hi; p > lo; p-- {
			w := o.writer[p-1]
			if lastKey[w] == id+1 {
				o.writer[p-1] |= intermediate
			}
			lastKey[w] = id + 1
		}
	}
}

// sortChain sorts the entries from lo to hi stably. Versions usually arrive in order, which
// insertion sort handles in one pass.
func (o *versionOrder) sortChain(lo, hi uint32) {
	const maxInsertionSort = 64
	packed, writer := o.packed, o.writer
	for p := lo + 1; p < hi; p++ {
		if packed[p] >= packed[p-1] {
			continue
		}
		if hi-lo > maxInsertionSort {
			sort.Stable(chainSorter{packed[lo:hi], writer[lo:hi]})
			return
		}
		v, w := packed[p], writer[p]
		q := p
		for ; q > lo && packed[q-1] > v; q-- {
			packed[q], writer[q] = packed[q-1], writer[q-1]
		}
		packed[q], writer[q] = v, w
	}
}

// chainSorter sorts the entries of one key by version.
type chainSorter struct {
	packed []uint64
	writer []uint32
}

func (s chainSorter) Len() int           { return len(s.packed) }
func (s chainSorter) Less(i, j int) bool { return s.packed[i] < s.packed[j] }
func (s chainSorter) Swap(i, j int) {
	s.packed[i], s.packed[j] = s.packed[j], s.packed[i]
	s.writer[i], s.writer[j] = s.writer[j], s.writer[i]
}
