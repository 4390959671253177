//go:build slow && (amd64 || arm64)

package extended_test

import (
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

// The submission rests as it starts, so that the signal finds it. A suspension then outlasts both the limit of the
// submission and that of a call.
func TestSignalsChangeNoGrade(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", "import os, time\nif not os.path.exists('rested'): open('rested', 'w'); time.sleep(1)\n"+p.read("mine.py"))
	for signal, pause := range map[syscall.Signal]time.Duration{syscall.SIGKILL: 0, syscall.SIGSTOP: 12 * time.Second} {
		c := p.command(words("test class --time-limit 10s" + quickly))
		if err := c.Start(); err != nil {
			t.Fatal(err)
		}
		var pid int
		eventually(t, "the child", func() bool {
			for _, dir := range p.processes() {
				if _, err := os.Stat(dir + "/cwd/rested"); err == nil {
					pid, _ = strconv.Atoi(filepath.Base(dir))
				}
			}
			return pid != 0
		})
		if err := syscall.Kill(pid, signal); err != nil {
			t.Fatal(err)
		}
		time.Sleep(pause)
		_ = syscall.Kill(pid, syscall.SIGCONT)
		if err := c.Wait(); err != nil {
			t.Errorf("after the signal %v: %v", signal, err)
		}
	}
}

func TestOrdinaryUseOfFilesWorksConfined(t *testing.T) {
	p := confined(t)
	p.put("class/a.py", "import getpass, shutil, tempfile\ngetpass.getuser()\n"+
		"shutil.move(shutil.copy2(__file__, tempfile.mkdtemp()), tempfile.mkdtemp())\n"+p.read("mine.py"))
	p.run(0, words("test class"+quickly), "a passed")
}
