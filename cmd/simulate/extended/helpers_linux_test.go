//go:build slow || long

package extended_test

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"interleave/internal/base/sandbox"
)

// serve starts the web UI with a protocol, and returns its address.
func (p program) serve(protocol string) string {
	return p.startServer(p.command(words("serve --listen 127.0.0.1:0 --protocol", protocol)))
}

func (p program) startServer(c *exec.Cmd) string {
	out, _ := c.StdoutPipe()
	if err := c.Start(); err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { _, _ = c.Process.Signal(syscall.SIGTERM), c.Wait() })
	line, _ := bufio.NewReader(out).ReadString('\n')
	address, view, _ := strings.Cut(strings.Fields(strings.TrimPrefix(line, "Serving the web UI at"))[0], "#")
	if view != "view=protocol" {
		p.t.Errorf("the first view is %q", view)
	}
	return address
}

// starterAt is like withStarter, for any path and language.
func starterAt(t *testing.T, path string, edits ...string) program {
	needs(t, map[string]string{".py": "python3", ".java": "javac", ".cpp": "c++"}[filepath.Ext(path)])
	p := program{t, t.TempDir(), ""}
	if err := os.MkdirAll(filepath.Join(p.dir, filepath.Dir(path)), 0o700); err != nil {
		t.Fatal(err)
	}
	p.run(0, words("new", path))
	p.edit(path, edits...)
	return p
}

const storedRun = "run --spec plain.yaml --replication quorum --out out" + brief + " --protocol "

// wantEditNoticed turns wait-die into no-wait, by replacing 0 with 1 in a file whose size and time stay the same.
func (p program) wantEditNoticed(protocol, file string, verifyCopy bool) {
	p.t.Helper()
	p.put("plain.yaml", "figures: none")
	before := p.results(storedRun + protocol)[0]
	info, _ := os.Stat(filepath.Join(p.dir, file))
	p.edit(file, "0", "1")
	if err := os.Chtimes(filepath.Join(p.dir, file), info.ModTime(), info.ModTime()); err != nil {
		p.t.Fatal(err)
	}
	if verifyCopy {
		kept := filepath.Join("out/protocols", before.Protocol(), filepath.Base(protocol))
		if all, _ := p.output(0, words("verify out --protocol-file", kept), "1 run reproduced"); strings.Contains(all, "other code") {
			p.t.Errorf("the copy has another hash:\n%s", all)
		}
	}
	if p.results(storedRun + protocol)[0].Digest == before.Digest {
		p.t.Errorf("an edit of %s gave the stored run", file)
	}
}

const quickly = " --schedules 1 --waive fuzz,random-runs,larger-schedules,recovery --shards 1"

func confined(t *testing.T) program {
	needs(t, "javac", "c++")
	if err := sandbox.Check(); err != nil {
		t.Skip(err)
	}
	p := withStarter(t)
	p.put("tmp/.keep", "")
	t.Setenv("PATH", givenPath) // The confinement must find the interpreter behind a shim.
	t.Setenv("TMPDIR", filepath.Join(p.dir, "tmp"))
	return p
}

// A write then ignores read locks.
const rightLine, wrongLine = "(exclusive or other_exclusive)", "other_exclusive and True"

// wantExplained checks the calls of a starter that prints each transaction and key. The schedule gives neither its transactions nor
// its keys in the order of their numbers.
func (p program) wantExplained(file, state string) {
	p.t.Helper()
	all, standard := p.output(0, words("schedule --explain --protocol "+file, "w7(y) r3(x) w3(y) c7"), "prints: at T7 y", state, "access(T3, update y) → aborted (wait-die)")
	if all != standard {
		p.t.Errorf("%s prints to standard error:\n%s", file, all)
	}
}
