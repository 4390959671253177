package atomicfile

import (
	"os"
	"testing"
)

func TestClaimExcludesOtherContents(t *testing.T) {
	dir := t.TempDir()
	var first Claim
	if err := first.Acquire(dir, "a", "x", "y"); err != nil {
		t.Fatal(err)
	}
	try := func(want bool, contents string, groups ...string) {
		t.Helper()
		var second Claim
		defer second.Release()
		if err := second.Acquire(dir, contents, groups...); (err == nil) != want {
			t.Errorf("claim of %v for %s: error %v, want granted: %t", groups, contents, err, want)
		}
	}
	try(true, "a", "x", "y")
	try(true, "b", "z")
	try(false, "b", "z", "y")

	for _, f := range first.files { // A killed process loses its locks, and leaves its files.
		_ = f.f.Close()
		_ = f.held.Close()
	}
	try(true, "b", "x")
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("the claims left %v", left)
	}
	first.Release()
}
