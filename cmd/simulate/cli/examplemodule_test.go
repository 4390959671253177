//go:build (slow || long) && unix

package cli

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/testcache"
)

// externalModule is a copy of the example module outside the checkout.
type externalModule struct{ dir string }

// copyExampleModule copies the example module of a tree, and makes it import the checkout.
func copyExampleModule(t *testing.T, tree fs.FS) externalModule {
	testcache.DependOnSource(t, checkout)
	m := externalModule{t.TempDir()}
	root, errRoot := filepath.Abs(checkout)
	files, errFiles := fs.Sub(tree, exampleModule)
	if err := errors.Join(errRoot, errFiles, os.CopyFS(m.dir, files)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("CHECKOUT", root)
	m.sh(t, `go mod edit -replace "interleave=$CHECKOUT"`, 0)
	return m
}

// buildModule first checks that the module's own files resolve all imports. It then builds in a workspace, where the checkout
// has no version. Its packages would otherwise miss the build cache, and take minutes to compile.
const buildModule = `go list -deps -test ./... >/dev/null && go work init . "$CHECKOUT" && go build -ldflags=-s`

// sh runs a command line in the module, and checks its exit code and that it prints each of want.
func (m externalModule) sh(t *testing.T, line string, code int, want ...string) string {
	t.Helper()
	cmd := exec.Command("sh", "-c", line)
	cmd.Dir, cmd.Env = m.dir, append(os.Environ(), "GOWORK=")
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code {
		t.Fatalf("%s: %v, want exit status %d\n%s", line, err, code, out)
	}
	for _, w := range want {
		if !strings.Contains(string(out), w) {
			t.Errorf("%s: want %q in\n%s", line, w, out)
		}
	}
	return string(out)
}

func (m externalModule) write(t *testing.T, name, text string) {
	t.Helper()
	name = filepath.Join(m.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
}

const shortRuns = " --requests 200 --warmup 0s --extend none --replication quorum"
