// Package testcache tells Go's test cache about inputs that it cannot see. The cache knows the test binary and the files
// that it opens, but not the files that a child process reads.
package testcache

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// DependOnSource makes a change to any file below root, other than tests and their data, invalidate the cached result.
// Call it in a test that builds packages which its own binary may not import.
func DependOnSource(t testing.TB, root string) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		if entry.IsDir() && path != root && (name[0] == '.' || name == "testdata" || name == "node_modules") {
			return fs.SkipDir
		}
		if !entry.IsDir() && !strings.HasSuffix(name, "_test.go") {
			_, err = os.Lstat(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
