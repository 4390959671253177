//go:build slow && (amd64 || arm64)

package extended_test

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"
)

func TestOrdinaryUseOfFilesWorksConfined(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", "import getpass, shutil, tempfile\ngetpass.getuser()\n"+
		"shutil.move(shutil.copy2(__file__, tempfile.mkdtemp()), tempfile.mkdtemp())\n"+p.text("mine.py"))
	p.run(0, words("test class"+quickly), "a passed")
}

// The submission rests when its first shard is created, until the test removes its mark. A second attempt to grade it has a new
// copy of its files, and therefore rests too.
func TestSignalsChangeNoGrade(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", p.text("mine.py"))
	p.edit("class/a.py", "from interleave", `import os, sys, time
if hasattr(sys, "is_declared") and not os.path.exists("rested"):
    os.mkdir("rested")
    os.mkdir("resting")
    while os.path.exists("resting"): time.sleep(0.02)
sys.is_declared = True
from interleave`, `timestamps="per-request"`, allTimestamps)
	// resting returns a process that rests, and its mark, which is not the given one.
	resting := func(r *running, other string) (pid int, mark string) {
		r.await("a call", func() bool {
			for _, dir := range p.processes() {
				pid, _ = strconv.Atoi(filepath.Base(dir))
				files, _ := os.Readlink(dir + "/cwd")
				if mark = files + "/resting"; mark != other && exists(mark) {
					return true
				}
			}
			return false
		})
		return pid, mark
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	command := words("test class --time-limit 10s" + quickly)

	r := p.start(p.command(command))
	killed, first := resting(r, "")
	must(syscall.Kill(killed, syscall.SIGKILL))
	_, mark := resting(r, first)
	must(os.Remove(mark))
	r.wantEnd(0, "a passed")

	// A suspension outlasts both the limit of the submission and that of a call.
	r = p.start(p.command(command))
	pid, mark := resting(r, "")
	must(syscall.Kill(pid, syscall.SIGSTOP))
	r.advance(workerClock, 12*time.Second)
	r.advance(commandClock, 12*time.Second)
	must(errors.Join(os.Remove(mark), syscall.Kill(pid, syscall.SIGCONT)))
	r.wantEnd(0, "a passed")
}
