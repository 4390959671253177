//go:build (slow || long) && linux

package cli

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// shortMeasurement tolerates the stalls of a busy machine.
const shortMeasurement = "measure --protocol 2pl --distribution uniform --jobs 1 --warmup 0s --failure-detection --election-timeout 10s "

func wantExit(t *testing.T, cmd *exec.Cmd, code int, want ...string) {
	t.Helper()
	defer time.AfterFunc(5*time.Minute, func() { cmd.Process.Kill() }).Stop()
	cmd.Wait()
	output := fmt.Sprint(cmd.Stdout, cmd.Stderr)
	if cmd.ProcessState.ExitCode() != code {
		t.Fatalf("%v: %v, want exit status %d\n%s", cmd.Args, cmd.ProcessState, code, output)
	}
	for _, w := range want {
		if !strings.Contains(output, w) {
			t.Errorf("%v: want %q in\n%s", cmd.Args, w, output)
		}
	}
}

// launch starts the command, after an optional change.
func launch(t *testing.T, dir, line string, change func(*exec.Cmd)) *exec.Cmd {
	t.Helper()
	cmd, _, _ := prepare(t, "", dir, strings.Fields(line)...)
	if change != nil {
		change(cmd)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Process.Kill() })
	return cmd
}

// nodesIn returns the node processes that write in a test's own directory.
func nodesIn(dir string) (pids []int) {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		if line, _ := os.ReadFile(file); bytes.HasPrefix(line, []byte("simulate\x00join\x00")) && bytes.HasSuffix(line, []byte(dir+"\x00")) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			pids = append(pids, pid)
		}
	}
	return pids
}

func countFiles(pattern string) int {
	files, _ := filepath.Glob(pattern)
	return len(files)
}

func wantNothingLeft(t *testing.T, data string) {
	t.Helper()
	awaitTrue(t, "the nodes and their files have disappeared", func() bool { return len(nodesIn(data))+countFiles(data+"/*") == 0 })
}

func writeKeys(t *testing.T, dir string) {
	for _, name := range []string{"right", "wrong"} {
		if err := os.WriteFile(filepath.Join(dir, name), bytes.Repeat([]byte(name), 8), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
