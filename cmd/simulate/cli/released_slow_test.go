//go:build slow

package cli

import (
	"os"
	"path/filepath"
	"testing"

	"interleave/internal/testutil/released"
)

func TestEveryRelease(t *testing.T) {
	for _, f := range storedFormats {
		t.Run(f.pattern, func(t *testing.T) { eachRelease(t, f.pattern, f.check) })
	}
}

func TestResultsOfReleasedManualsOpenWhole(t *testing.T) {
	eachRelease(t, "manual.commands", func(t *testing.T, path string) {
		dir := t.TempDir()
		if err := os.CopyFS(dir, released.Manual(t, filepath.Dir(path))); err != nil {
			t.Fatal(err)
		}
		checkResultsBelow(t, dir)
		checkSearchesBelow(t, dir)
	})
}
