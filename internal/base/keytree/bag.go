package keytree

import (
	"sort"

	"github.com/tidwall/btree"
)

// Bag is an ordered multiset of keys, which can count those in a range without visiting them. The caller tells the
// occurrences of a key apart by a tag. Its zero value is empty, and it must not be copied after its first use.
type Bag struct {
	root any // a *btree.BTreeG, or nil before the first write
}

type occurrence struct{ key, tag uint64 }

func (a occurrence) less(b occurrence) bool { return a.key < b.key || a.key == b.key && a.tag < b.tag }

// Insert adds an occurrence of k, unless it has one with that tag.
//
//go:noinline
func (b *Bag) Insert(k, tag uint64) {
	if b.root == nil {
		b.root = btree.NewBTreeGOptions(occurrence.less, btree.Options{NoLocks: true})
	}
	b.root.(*btree.BTreeG[occurrence]).Set(occurrence{k, tag})
}

// Delete removes an occurrence of k, if it is present.
//
//go:noinline
func (b *Bag) Delete(k, tag uint64) {
	if t, ok := b.root.(*btree.BTreeG[occurrence]); ok {
		t.Delete(occurrence{k, tag})
	}
}

// CountBelow returns the number of occurrences of keys that are less than k.
//
//go:noinline
func (b *Bag) CountBelow(k uint64) int {
	t, ok := b.root.(*btree.BTreeG[occurrence])
	if !ok {
		return 0
	}
	return sort.Search(t.Len(), func(i int) bool {
		o, _ := t.GetAt(i)
		return o.key >= k
	})
}
