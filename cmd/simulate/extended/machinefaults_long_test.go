//go:build long && linux && (amd64 || arm64)

package extended_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"interleave/course/grading"
)

func TestFaultsOfTheMachineAreNoGrades(t *testing.T) {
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
	p.put("class/a/mine.py", "import helper\n"+p.text("mine.py"), "class/b/mine.cpp", "#include <helper.h>\n"+p.text("mine.cpp"))
	wantAll(t, 2, grading.NotGraded)
	p.put("class/a/helper.py", "", "class/b/mine.cpp", p.text("mine.cpp"))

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

func TestNamesAndLocalesThatAreNotUTF8(t *testing.T) {
	p := confined(t)
	t.Setenv("LC_ALL", "C")
	t.Setenv("PYTHONUTF8", "0")
	t.Setenv("PYTHONCOERCECLOCALE", "0")
	p.run(0, words("test mine.py"+quickly))
	p.run(0, words("new Mine.java"))
	p.put("class/M\xfcller/mine.py", "import helper\n"+p.text("mine.py"), "class/M\xfcller/helper.py", "", "class/J\xfcrgen/Mine.java", p.text("Mine.java"), "class/\xe9.py", p.text("mine.py"))
	p.run(0, words("test class --out grades"+quickly), "3 of 3")
	p.run(0, words("run --seed 1,2 --jobs 2"+brief+" --protocol", "class/M\xfcller/mine.py"))
}
