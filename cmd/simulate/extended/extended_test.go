//go:build slow || long

// Package extended_test tests the command as a program with protocols of its own, in Go or in files. The test binary
// is that program, so that the registrations do not reach the tests of package cli.
package extended_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/simulate/cli"
	"interleave/txnproto"
)

// linkedVariable makes the test binary run the command, with the packages that its value lists.
const linkedVariable = "INTERLEAVE_TEST_LINKED"

func TestMain(m *testing.M) {
	linked, ok := os.LookupEnv(linkedVariable)
	if !ok {
		bypassPythonShim()
		os.Exit(m.Run())
	}
	stopClock()
	for name := range strings.FieldsSeq(linked) {
		map[string]func(){"turns": registerTurns, "other": registerOther, "buggy": registerBuggy}[name]()
	}
	cli.Main()
}

// givenPath is the PATH before bypassPythonShim.
var givenPath = os.Getenv("PATH")

// bypassPythonShim puts the interpreter's own directory first on the PATH. The tests start Python hundreds of times, and the script
// of a version manager doubles the cost of each start.
func bypassPythonShim() {
	c := exec.Command("python3", "-c", "import sys; print(end=sys.executable)")
	if out, err := c.Output(); err == nil && filepath.Dir(string(out)) != filepath.Dir(c.Path) {
		_ = os.Setenv("PATH", filepath.Dir(string(out))+string(os.PathListSeparator)+givenPath) // The name is valid.
	}
}

// registerOther takes the first numbers, and declares the same names with other meanings.
func registerOther() {
	txnproto.RegisterReason("aardvark", "unused")
	txnproto.RegisterReason("shard-busy", "another meaning")
	txnproto.RegisterCounter(txnproto.Counter{Name: "turns", Help: "another meaning", Combine: txnproto.MaxOfShards})
}

func registerTurns() {
	busy := txnproto.RegisterReason("shard-busy", "another transaction had the turn")
	taken := txnproto.RegisterCounter(txnproto.Counter{Name: "turns", Help: "turns taken", Better: txnproto.LowerIsBetter})
	txnproto.Register(&txnproto.Protocol{
		Name: "turns", Family: "test", Promise: "serializable", Help: "one transaction at a time on each shard",
		Params: []txnproto.Param{{Name: "weight", Kind: txnproto.ParamInt, Default: "2", Min: 1, Max: 8, Help: "what a turn counts for"}},
		Coarse: func(txnproto.Params) int { return 1 },
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return &turns{busy: busy, count: func() { taken.Add(h.Stats(), uint64(p.Int("weight"))) }}
		},
	})
}

type turns struct {
	holder *txnproto.Txn
	busy   txnproto.AbortReason
	count  func()
}

func (c *turns) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	if c.holder == nil {
		c.holder = tx
		c.count()
	}
	if c.holder != tx {
		return txnproto.Abort(c.busy)
	}
	return txnproto.Granted
}

func (c *turns) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *turns) Recover(tx *txnproto.Txn) { c.holder = tx }

func (c *turns) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	if c.holder == tx {
		c.holder = nil
	}
}

// program is the command with some packages linked, and a working directory.
type program struct {
	t           *testing.T
	dir, linked string
}

// run returns the standard output of a command. It fails unless the exit code is code and the output
// has the wanted phrases.
func (p program) run(code int, args []string, want ...string) string {
	p.t.Helper()
	_, out := p.output(code, args, want...)
	return out
}

func (p program) command(args []string) *exec.Cmd {
	p.t.Helper()
	self, err := os.Executable()
	if err != nil {
		p.t.Fatal(err)
	}
	c := exec.Command(self, args...)
	c.Dir, c.Env = p.dir, append(os.Environ(), linkedVariable+"="+p.linked)
	return c
}

// anyCode accepts every exit code.
const anyCode = -2

// output is like run, but first returns both output streams.
func (p program) output(code int, args []string, want ...string) (all, standard string) {
	p.t.Helper()
	c := p.command(args)
	var notes strings.Builder
	c.Stderr = &notes
	out, _ := c.Output()
	all = string(out) + notes.String()
	p.check(c, code, all, want)
	return all, string(out)
}

// check compares the exit code and the output of a command that has ended.
func (p program) check(c *exec.Cmd, code int, all string, want []string) {
	p.t.Helper()
	args := c.Args[1:]
	if code != anyCode && c.ProcessState.ExitCode() != code {
		p.t.Fatalf("%v: exit code %d, want %d:\n%s", args, c.ProcessState.ExitCode(), code, all)
	}
	for _, phrase := range want {
		if !strings.Contains(strings.Join(strings.Fields(all), " "), phrase) {
			p.t.Errorf("%v: want %q in\n%s", args, phrase, all)
		}
	}
}

func (p program) write(name, text string) {
	p.t.Helper()
	if err := os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o600); err != nil {
		p.t.Fatal(err)
	}
}

func (p program) wantFile(name, phrase string) {
	p.t.Helper()
	if text, err := os.ReadFile(filepath.Join(p.dir, name)); err != nil || !strings.Contains(string(text), phrase) {
		p.t.Errorf("%s: want %q (%v)", name, phrase, err)
	}
}

func words(line string, more ...string) []string { return append(strings.Fields(line), more...) }
