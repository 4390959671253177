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

	"interleave/course/grading"
	"interleave/internal/testutil/suite"
)

func TestFaultsOfTheMachineAreNoGrades(t *testing.T) {
	suite.SkipInSample(t)
	p := confined(t)
	command := words("test class --out grades" + quickly)
	wantAll := func(t *testing.T, code int, status grading.Status) {
		t.Helper()
		for student, g := range p.grades(code, command) {
			if g.Status != status {
				t.Errorf("%s is %s: %s", student, g.Status, g.Reason)
			}
		}
	}
	p.run(0, words("new mine.cpp"))
	p.put("class/a/mine.py", "import helper\n"+p.read("mine.py"), "class/b/mine.cpp", "#include <helper.h>\n"+p.read("mine.cpp"))
	wantAll(t, 2, grading.NotGraded)
	p.put("class/a/helper.py", "", "class/b/mine.cpp", p.read("mine.cpp"))

	t.Run("full disk", func(t *testing.T) {
		small := t.TempDir()
		t.Setenv("TMPDIR", small)
		if err := syscall.Mount("tmpfs", small, "tmpfs", 0, "size=96k"); err != nil {
			t.Skipf("mounting a small file system needs root: %v", err)
		}
		defer syscall.Unmount(small, syscall.MNT_DETACH)
		p.run(2, words("test class/b --out full"+quickly), "not-graded")
	})
	t.Run("old Python", func(t *testing.T) {
		p.put("old/python3", "#!/bin/sh\necho error this is Python 3.8: want 3.9 or later")
		if err := os.Chmod(filepath.Join(p.dir, "old/python3"), 0o755); err != nil {
			t.Fatal(err)
		}
		t.Setenv("PATH", filepath.Join(p.dir, "old")+":"+os.Getenv("PATH"))
		p.run(2, append(command, "--unconfined"), "a not-graded", "the language is too old")
	})
	wantAll(t, 0, grading.Passed)
}

func TestOrdinaryUseOfFilesWorksConfined(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", "import getpass, shutil, tempfile\ngetpass.getuser()\n"+
		"shutil.move(shutil.copy2(__file__, tempfile.mkdtemp()), tempfile.mkdtemp())\n"+p.read("mine.py"))
	p.run(0, words("test class"+quickly), "a passed")
}

// The submission rests when its first shard is created, until the test removes its mark. A second attempt to grade it has a new
// copy of its files, and therefore rests too.
func TestSignalsChangeNoGrade(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", p.read("mine.py"))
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
