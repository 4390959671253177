// Package suite lets a default test have two sizes: a sample of its cases, and all of them under the build tag long. The
// sample must cover the test's rule by itself, so leave out further seeds or combinations, and never the only case of a
// behaviour.
//
// A test that has run a sample says so in the output of go test -v. scripts/check-all runs every package whose tests
// import this one in full. It does so without the build tag slow, so a slow test has only one size.
package suite

import "testing"

// Choose returns quick for a sample, and otherwise full.
func Choose[T any](t testing.TB, quick, full T) T {
	if isFull {
		return full
	}
	t.Attr("size", "quick")
	return quick
}

// Samples reports whether the test runs the case with the given index in each of its dimensions. A sample has
// one case in n, along diagonals. Every value of every dimension then occurs if two dimensions have at least n values.
func Samples(t testing.TB, n int, indexes ...int) bool {
	sum := 0
	for _, i := range indexes {
		sum += i
	}
	return sum%Choose(t, n, 1) == 0
}
