package platform

import (
	"os/exec"
	"strings"
	"testing"
)

// Python returns the interpreter that the command starts, and skips the test if it starts none. That a command is on the
// PATH proves nothing: pyenv has one for every version that it has installed, and runs only those that are selected.
func Python(t testing.TB, command string) string {
	t.Helper()
	path, err := exec.Command(command, "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		t.Skipf("%s does not run: %v", command, err)
	}
	return strings.TrimSpace(string(path))
}
