// Package platform gives tests the same means on Linux, macOS and Windows: stand-ins for
// programs, symbolic links, interrupts, and the comparison of text that has paths or system errors.
package platform

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// StandIn installs the test binary as the program name in a new directory, and returns its path.
// The package's TestMain must act as that program if [Program] returns its name.
func StandIn(t testing.TB, name string) string {
	t.Helper()
	t.Setenv("GORACE", "atexit_sleep_ms=0") // The race detector would delay each exit by a second.
	path := filepath.Join(t.TempDir(), name+executableSuffix)
	if err := InstallSelf(path); err != nil {
		t.Fatal(err)
	}
	return path
}

// InstallSelf makes the test binary available at path.
func InstallSelf(path string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	return install(self, path)
}

// Program returns the name under which the test binary was started.
func Program() string { return strings.TrimSuffix(filepath.Base(os.Args[0]), executableSuffix) }

// Contains reports whether got contains want, which has the paths and system errors of Unix.
func Contains(got, want string) bool { return strings.Contains(Neutral(got), Neutral(want)) }
