//go:build slow

package extended_test

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestWorkingDirectoryDoesNotRun(t *testing.T) {
	for _, pythonPath := range []string{"", ".", ":lib"} {
		t.Setenv("PYTHONPATH", pythonPath)
		p := withStarter(t, "from interleave", "import dataclasses, subprocess\nfrom interleave", "return wait(blockers)", "1 / 0")
		for _, name := range words("linecache sitecustomize usercustomize random threading inspect ast tokenize org msvcrt _colorize interleave_loader") {
			p.put(name+".py", "open('executed', 'a').write(__name__ + ' ')")
		}
		p.blames(1, "schedule --protocol ./mine.py b1 w2(x) w1(x)", "ZeroDivisionError")
		if names, err := os.ReadFile(filepath.Join(p.dir, "executed")); err == nil {
			t.Errorf("PYTHONPATH=%s: these have run: %s", pythonPath, names)
		}
	}
}

func TestEditsOfWhatPythonLoads(t *testing.T) {
	for _, c := range []struct {
		name, top, file, pythonPath string
		kept                        bool
	}{
		{"bytecode", "from cfg import DIE", "src/cfg.py", "", true},
		{"sys.path", "sys.path.insert(0, here + '/lib'); from cfg import DIE", "src/lib/cfg.py", "", true},
		{"parent", "sys.path.append(here + '/..'); from cfg import DIE", "cfg.py", "", true},
		{"PYTHONPATH", "from pkg.cfg import DIE", "elsewhere/pkg/cfg.py", "elsewhere", true},
		{"working directory", "from cfg import DIE", "cfg.py", ".", true},
		{"runpy", "import runpy; DIE = runpy.run_path(here + '/cfg.py')['DIE']", "src/cfg.py", "", true},
		{"data", "DIE = '1' in open(here + '/cfg.json').read()", "src/cfg.json", "", true},
		{"line endings", "DIE = open(here + '/cfg.json', 'rb').read() != b'DIE = 0\\r\\n'", "src/cfg.json", "", true},
		{"saved again", "text = open('cfg').read(); open('cfg', 'w').write(text); DIE = '1' in text", "cfg", "", false},
		{"appendable", "f = open('cfg', 'a+'); f.seek(0); DIE = '1' in f.read()", "cfg", "", false},
		{"data elsewhere", "DIE = '1' in open('cfg.json').read()", "cfg.json", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("PYTHONPATH", c.pythonPath)
			p := starterAt(t, "src/mine.py", "from interleave", "import os, sys; here = os.path.dirname(__file__)\n"+c.top+"\nfrom interleave", "if any(", "if DIE or any(")
			p.put(c.file, "DIE = 0\r\n")
			if err := exec.Command("python3", "-m", "py_compile", filepath.Join(p.dir, c.file)).Run(); err != nil {
				t.Fatal(err)
			}
			p.wantEditNoticed("src/mine.py", c.file, c.kept)
		})
	}
}

func TestFileThatIsReadLate(t *testing.T) {
	p := withStarter(t, "if any(", "if __import__('cfg').DIE or any(")
	p.put("cfg.py", "DIE = 0\n")
	p.wantEditNoticed("./mine.py", "cfg.py", false)
	p.run(0, words(storedRun+"./mine.py"), "mine.py uses cfg.py without declaring it at its start")
	p.run(0, words("verify out --protocol ./mine.py"), "1 run reproduced")
}

func TestOnlyNamedVariablesReachAProtocol(t *testing.T) {
	p := withStarter(t, "if any(", "if __import__('os').environ.get('NOWAIT') or any(")
	p.put("plain.yaml", "figures: none")
	digest := func(more string) string { return p.results(storedRun + "./mine.py" + more)[0].Digest }
	plain := digest("")
	t.Setenv("NOWAIT", "1")
	p.run(0, words(storedRun+"./mine.py"), "gets only with SIMULATE_PROTOCOL_ENV=NOWAIT")
	if digest(" --out fresh") != plain {
		t.Error("a variable that is not named has changed a run")
	}
	t.Setenv("SIMULATE_PROTOCOL_ENV", "OTHER, NOWAIT")
	if digest("") == plain {
		t.Error("a named variable gave the stored run")
	}
	if t.Setenv("NOWAIT", ""); digest(" --seed 1,2 --jobs 2") != plain {
		t.Error("another value gave the stored run")
	}
}

func TestLogIsNoInput(t *testing.T) {
	p := withStarter(t, "        # The lock", "        with open('log', 'a') as log: log.write('new')\n        # The lock")
	first, second := p.results("run --protocol ./mine.py"+brief), p.results("run --protocol ./mine.py"+brief)
	if *first[0].ProtocolFile != *second[0].ProtocolFile {
		t.Error("the log is in the hash")
	}
}

func TestSymbolicLinks(t *testing.T) {
	p := starterAt(t, "src/mine.py", "from interleave", "from cfg import DIE\nfrom interleave", "if any(", "if DIE or any(")
	p.put("src/cfg.py", "DIE = 0\n", "work/link.py", "-> ../src/mine.py", "work/up", "-> ../src", "work/own", "text", "work/alias", "-> own")
	p.wantEditNoticed("work/link.py", "src/cfg.py", true)
	for source, code := range map[string]int{"up/cfg.py": 2, "link.py": 2, "alias": 0} {
		p.put("work/script", "#!/bin/sh\nprintf 'interleave 1\\nsource "+source+"\\nready\\n'; cat")
		if all, _ := p.output(code, words("list protocol work/script")); strings.Contains(all, "want a path below") != (code == 2) {
			t.Errorf("source %s: %s", source, all)
		}
	}
}

func TestHintsInPython(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"from interleave", "import sys\nif hasattr(sys, 'seen'): " + pythonHang(0) + "\nsys.seen = True\nfrom interleave", "run again for each shard, and took over 5000s"},
		{"return wait(blockers)", "breakpoint()", "use print, and replay the case with simulate schedule mine.py:32"},
		{"return wait(blockers)", "import pdb; pdb.set_trace()", "a debugger cannot run here"},
	} {
		withStarter(t, c[0], c[1]).run(1, words("schedule --protocol mine.py b1 w2(x) w1(x)"), c[2])
	}
	withStarter(t, `"wait-die"`, `"wound-wait"`).run(1, words("test mine.py --only dirty-write"), `did you mean "wounded"?`, "access(update 2) fails")
}

func TestEscapeCharacters(t *testing.T) {
	const file = "./a\x1b[2J.py"
	p := starterAt(t, file, "        # The lock", "        self.param('p', 'a\\x1b[1m', ['a\\x1b[1m', 'b'])\n        # The lock", "return wait(blockers)", "1 / 0")
	for _, line := range []string{"list protocol", "schedule w1(x) --protocol", "schedule b1 w2(x) w1(x) --protocol", "run" + brief + " --protocol", "test --only dirty-write"} {
		if all, _ := p.output(anyCode, words(line, file)); strings.Contains(all, "\x1b") {
			t.Errorf("%s prints %q", line, all)
		}
	}
	p.run(0, words("list protocol", file), `a\x1b[1m`, `a\x1b[2J.py`)
}

func TestInterruptedCompilerLeavesNothing(t *testing.T) {
	p, temporary := starterAt(t, "J.java"), t.TempDir()
	p.put("bin/javac", "#!/bin/sh\ntouch compiling; sleep 600")
	c := p.command(words("run --protocol J.java"))
	c.Env = append(c.Env, "TMPDIR="+temporary, "PATH="+filepath.Join(p.dir, "bin")+":"+os.Getenv("PATH"))
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the compiler", func() bool { _, err := os.Stat(filepath.Join(p.dir, "compiling")); return err == nil })
	_, _ = c.Process.Signal(syscall.SIGINT), c.Wait()
	if left, _ := os.ReadDir(temporary); len(left) > 0 {
		t.Errorf("%v is left", left)
	}
}

// The protocol prints more than a pipe holds. Once the pipe is full, its library's clock passes the limit of a call three times.
func TestPagerStopsTheClock(t *testing.T) {
	p := withStarter(t, "return GRANTED", "return __import__('pager').flood() or GRANTED")
	p.put("pager.py", `import itertools, os, select, time
pause, samples = time.sleep, itertools.count()
def sleep(_):
    while select.select([], [2], [], 0)[1]: pause(0.02)
    if next(samples) == 3:
        os.mkdir("sampled")
        pause(1e6)
    time.process_time = itertools.count(0, 1e6).__next__
def flood():
    time.sleep = sleep
    print("x" * 200000)
`)
	pager, prints, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer pager.Close()
	c := p.command(words("schedule w1(x) c1 --protocol mine.py"))
	c.Stderr = prints
	r := p.start(c)
	_ = prints.Close()
	r.await("the samples of the library", func() bool { return exists(p.dir, "sampled") })
	r.advance(commandClock, 12*time.Second)
	if printed, _ := io.ReadAll(pager); len(printed) < 200000 {
		t.Errorf("the print was cut short, and is followed by %q", strings.TrimLeft(string(printed), "x"))
	}
	r.wantEnd(0, "serializable")
}
