// Package suite lets one test have two sizes: a sample of its cases, and all of them. The sample must cover the test's
// rule by itself, so leave out further seeds or combinations, and never the only case of a behaviour.
//
// A test runs all its cases under the build tag slow, unless INTERLEAVE_TEST_SAMPLE is set, as it is by .ci/run.
//
// A test that has run a sample says so in the output of go test -v. scripts/testsuite finds the tests that use this
// package, and runs them in full.
package suite

import (
	"os"
	"testing"
)

func isFull() bool { return slow && os.Getenv("INTERLEAVE_TEST_SAMPLE") == "" }

// Choose returns quick for a sample, and otherwise full.
func Choose[T any](t testing.TB, quick, full T) T { return choose(t, isFull(), quick, full) }

// ChooseReleases is Choose for the files of earlier releases. It ignores INTERLEAVE_TEST_SAMPLE, because each release is a
// promise of its own.
func ChooseReleases[T any](t testing.TB, quick, full T) T { return choose(t, slow, quick, full) }

func choose[T any](t testing.TB, all bool, quick, full T) T {
	if all {
		return full
	}
	t.Attr("size", "quick")
	return quick
}

// SkipInSample skips a slow test that is too long for .ci/run and has no sample. It is not for a test of confinement, of
// lost files or of earlier releases.
func SkipInSample(t testing.TB) {
	t.Helper()
	if !isFull() {
		t.Skip("too long for .ci/run: scripts/check-all slow runs it")
	}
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
