package memo

import "testing"

func TestCacheKeepsTheLatestValuesWithinItsCapacity(t *testing.T) {
	var squares Cache[int, int]
	for n := range 3 * capacity {
		if _, found := squares.Get(n); found {
			t.Fatalf("%d is found before it is added", n)
		}
		squares.Put(n, n*n)
		if got, found := squares.Get(n); !found || got != n*n || len(squares.values) > capacity {
			t.Fatalf("%d: got %d (found: %t) among %d values", n, got, found, len(squares.values))
		}
	}
	if got, _ := squares.Get(2 * capacity); got != 4*capacity*capacity {
		t.Errorf("a full cache has %d for its oldest key", got)
	}
}
