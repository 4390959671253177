// Package suite lets one test have two sizes: a sample of its cases in go test ./..., and all of them under the build
// tag slow. The sample must cover the test's rule by itself, so leave out further seeds or combinations, and never the
// only case of a behaviour.
//
// A test that has run a sample says so in the output of go test -v. scripts/testsuite finds the tests that use this
// package, and runs them in full.
package suite

import "testing"

// Choose returns quick in the default suite, and full under the build tag slow.
func Choose[T any](t testing.TB, quick, full T) T {
	if slow {
		return full
	}
	t.Attr("size", "quick")
	return quick
}

// Samples reports whether the test runs the case with the given index in each of its dimensions. The default suite runs
// one case in n, along diagonals. Every value of every dimension then occurs if two dimensions have at least n values.
func Samples(t testing.TB, n int, indexes ...int) bool {
	sum := 0
	for _, i := range indexes {
		sum += i
	}
	return sum%Choose(t, n, 1) == 0
}
