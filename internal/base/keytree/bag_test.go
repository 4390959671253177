package keytree_test

import (
	"testing"

	"interleave/internal/base/keytree"
)

func TestBagCountsOccurrences(t *testing.T) {
	var b keytree.Bag
	if n := b.CountBelow(5); n != 0 {
		t.Errorf("an empty bag has %d keys", n)
	}
	for tag := range uint64(300) {
		b.Insert(tag%3, tag)
	}
	b.Delete(1, 1)
	b.Delete(1, 2) // key 2 has this tag
	for k, want := range []int{0, 100, 199, 299, 299} {
		if got := b.CountBelow(uint64(k)); got != want {
			t.Errorf("%d occurrences below %d, want %d", got, k, want)
		}
	}
}
