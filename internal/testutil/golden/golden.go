// Package golden compares output with files in the testdata directory of the package under test.
package golden

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite
	"github.com/google/go-cmp/cmp"
)

// Rewriting reports whether the test has the flag -rewrite, and so should store its output instead of checking it.
func Rewriting() bool { return flag.Lookup("rewrite").Value.String() == "true" }

// Check compares got with testdata/name.
func Check(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if Rewriting() {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(string(want), got); d != "" {
		t.Errorf("%s differs; if that is intended, repeat the test with -rewrite:\n%s", name, d)
	}
}
