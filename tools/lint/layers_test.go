package lint

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
)

// TestManualListsEveryFolder requires a table row in ARCHITECTURE.md for each top-level directory that has Go files, and for
// each folder of internal.
func TestManualListsEveryFolder(t *testing.T) {
	const page = "ARCHITECTURE.md"
	root := os.DirFS("../..")
	text, err := fs.ReadFile(root, page)
	if err != nil {
		t.Fatal(err)
	}
	folders := 0
	for _, parent := range []string{".", "internal"} {
		entries, err := fs.ReadDir(root, parent)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			dir := path.Join(parent, e.Name())
			if !e.IsDir() || strings.HasPrefix(dir, ".") || !hasGoFiles(t, root, dir) {
				continue
			}
			folders++
			if !strings.Contains(string(text), "\n| `"+dir+"` |") {
				t.Errorf("%s has no row for %s under \"Packages\"", page, dir)
			}
		}
	}
	if folders == 0 {
		t.Error("found no Go files")
	}
}

// hasGoFiles reports whether there is a Go file in dir or below it.
func hasGoFiles(t *testing.T, root fs.FS, dir string) bool {
	found := false
	err := fs.WalkDir(root, dir, func(name string, _ fs.DirEntry, err error) error {
		if found = path.Ext(name) == ".go"; found {
			return fs.SkipAll
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}
