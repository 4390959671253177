// Package released gives tests the files that each release of Interleave wrote. They are stored as one archive for each
// release, which cmd/simulate/cli/testdata/releases/README.md describes.
//
// A test process decompresses an archive at most once, into memory. A test that needs the files on disk copies them with
// [os.CopyFS].
package released

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/internal/base/semver"
)

const (
	archiveDir = "cmd/simulate/cli/testdata/releases"
	archiveExt = ".tar.gz"
)

// packageDir is the directory of the package under test. It is read before any test can leave it.
var packageDir, _ = os.Getwd()

var (
	mu     sync.Mutex
	opened = map[string]*archive{} // by version
)

// Versions returns the releases that have an archive, oldest first.
func Versions(t testing.TB) []string {
	t.Helper()
	versions := versionsIn(os.DirFS(dir(t)))
	if len(versions) == 0 {
		t.Fatalf("%s has no archives", archiveDir)
	}
	return versions
}

// Files returns a release's samples of the stored formats, such as results.json.
func Files(t testing.TB, version string) fs.FS {
	t.Helper()
	return open(t, version).samples
}

// Manual returns what the commands of a release's manual wrote. Only the releases up to 0.7.0 have these files.
func Manual(t testing.TB, version string) fs.FS {
	t.Helper()
	files, err := open(t, version).manual()
	if err != nil {
		t.Fatalf("release %s: %v", version, err)
	}
	return files
}

// Text returns the contents of one of a release's [Files].
func Text(t testing.TB, version, name string) string {
	t.Helper()
	text, err := fs.ReadFile(Files(t, version), name)
	if err != nil {
		t.Fatalf("release %s: %v", version, err)
	}
	return string(text)
}

// Sub returns one directory of a release's [Files].
func Sub(t testing.TB, version, name string) fs.FS {
	t.Helper()
	files, err := fs.Sub(Files(t, version), name)
	if err == nil {
		_, err = fs.Stat(files, ".")
	}
	if err != nil {
		t.Fatalf("release %s: %s: %v", version, name, err)
	}
	return files
}

// Inputs returns the files that the releases read from the directory "inputs" when they were recorded.
func Inputs(t testing.TB) fs.FS {
	t.Helper()
	return os.DirFS(filepath.Join(dir(t), "inputs"))
}

func open(t testing.TB, version string) *archive {
	t.Helper()
	mu.Lock()
	defer mu.Unlock()
	if opened[version] == nil {
		// The go command sees that the test reads this file, and discards its cached result if the file changes.
		compressed, err := os.ReadFile(filepath.Join(dir(t), version+archiveExt))
		if err == nil {
			opened[version], err = readArchive(version, compressed)
		}
		if err != nil {
			t.Fatalf("release %s: %v", version, err)
		}
	}
	return opened[version]
}

// dir returns the absolute path of archiveDir.
func dir(t testing.TB) string {
	t.Helper()
	for root := packageDir; ; root = filepath.Dir(root) {
		path := filepath.Join(root, archiveDir)
		if _, err := os.Stat(path); err == nil {
			return path
		}
		if root == filepath.Dir(root) {
			t.Fatalf("no parent of %q has %s", packageDir, archiveDir)
		}
	}
}

// versionsIn returns the versions for which files has an archive, oldest first.
func versionsIn(files fs.FS) []string {
	versions, _ := fs.Glob(files, "*"+archiveExt) // The pattern is valid.
	for i, name := range versions {
		versions[i] = strings.TrimSuffix(name, archiveExt)
	}
	slices.SortFunc(versions, semver.Compare)
	return versions
}
