//go:build !race

package cli

// The race detector does not work in a limited address space.

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/base/memlimit"
)

func TestMemoryShortage(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip(err)
	}
	const (
		ulimit   = "ulimit -v 3800000"
		variable = "export " + memlimit.Variable + "=200"
		refused  = `^simulate: memory: the run needs at least [\d.]+ GB, more than the [\d.]+ GB available \(ulimit -v\): lower clients \(10000000\)\n$`
		ranOut   = `^simulate: memory: the command needs more than the [\d.]+ [MG]B available [^\n]*\n$`
	)
	for _, c := range []struct {
		limit, engine, args string
		code                int
		stderr              string
	}{
		{ulimit, "panic", "run --clients 1,10000000", exitBadInput, refused},
		{ulimit, "", "verify --clients 10000000", exitBadInput, refused},
		{ulimit, "", "run --clients 10000000 --follow 1", exitBadInput, refused},
		{ulimit, "greedy", "run --keys 4000 --history h", exitBadInput, ranOut},
		{ulimit, "greedy", "run --keys 4000 --history h --seed 1,2 --jobs 2", exitBadInput, ranOut},
		{variable, "greedy", "run --keys 300 --history h", exitBadInput, ranOut},
		{variable, "greedy", "run --keys 300 --history h --seed 1,2 --jobs 2", exitBadInput, ranOut},
		{variable, "drift", "run --clients 10000 --seed 1,2 --jobs 2", exitOK, `^simulate: note: limited to 1 run at a time to fit in 200 MB of memory\n$`},
		{ulimit, "drift", "run", exitOK, `^$`},
		{ulimit, "panic", "run", exitFailed, `the engine broke`},
	} {
		dir := t.TempDir()
		cmd, _, errs := prepare(t, c.engine, dir, strings.Fields(c.args+" --protocol 2pl --distribution uniform")...)
		cmd.Args = append([]string{bash, "-c", c.limit + `; exec -a simulate "$0" "$@"`, cmd.Path}, cmd.Args[1:]...)
		cmd.Path = bash
		if err := cmd.Run(); cmd.ProcessState.ExitCode() != c.code || !regexp.MustCompile(c.stderr).Match(errs.Bytes()) {
			t.Errorf("%s; %s: %v: %s", c.limit, c.args, err, errs)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%s; %s: left %v", c.limit, c.args, left)
		}
	}
}
