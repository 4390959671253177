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

	"interleave/internal/testutil/suite"
)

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

func TestUndeclaredDataOfCompiledLanguages(t *testing.T) {
	suite.SkipInSample(t)
	java := starterAt(t, "J.java", "    J() {", `static boolean die() {
			try { return java.nio.file.Files.readString(java.nio.file.Path.of("cfg.txt")).contains("1"); } catch (Exception e) { return false; }
		}
		final boolean die = die();
		J() {`, "if (blockers.isEmpty())", "if (die && !blockers.isEmpty()) return abort(\"wait-die\");\nif (blockers.isEmpty())")
	java.put("cfg.txt", "DIE = 0\n")
	java.wantEditNoticed("./J.java", "cfg.txt", false)

	cpp := starterAt(t, "c.cpp", "#include <map>", "#include <fstream>\n#include <map>\n"+`std::string text; bool die = std::getline(std::ifstream("cfg.txt"), text) && text.back() == '1';`,
		"if (blockers.empty())", "if (die && !blockers.empty()) return abort(\"wait-die\");\nif (blockers.empty())")
	cpp.put("cfg.txt", "DIE = 0\n")
	cpp.build("c")
	cpp.wantEditNoticed("./c", "cfg.txt", false)
}

func TestLogIsNoInput(t *testing.T) {
	p := withStarter(t, "        # The lock", "        with open('log', 'a') as log: log.write('new')\n        # The lock")
	first, second := p.results("run --protocol ./mine.py"+brief), p.results("run --protocol ./mine.py"+brief)
	if *first[0].ProtocolFile != *second[0].ProtocolFile {
		t.Error("the log is in the hash")
	}
}

func TestEditsOfWhatJavaLoads(t *testing.T) {
	suite.SkipInSample(t)
	p := starterAt(t, "src/J.java", "if (other.firstTs", "if (util.Cfg.DIE != die || other.firstTs",
		"    J() {", `final int die = Integer.parseInt(java.nio.file.Files.readString(dataFile("cfg.json")));`+"\nJ() throws Exception {")
	p.put("src/util/Cfg.java", "package util; public class Cfg { public static final int DIE = 0; }", "src/cfg.json", "0")
	p.wantEditNoticed("src/J.java", "src/util/Cfg.java", true)
	p.wantEditNoticed("src/J.java", "src/cfg.json", false)
}

func TestEditsOfWhatCppLoads(t *testing.T) {
	suite.SkipInSample(t)
	p := starterAt(t, "c.cpp", "#include <utility>", `#include "lib/rule.hpp"`, "if (other.first_ts", "if (die || other.first_ts",
		"    WaitDie() {", `bool die = param("die", false) || std::ifstream(data_file("cfg.json")).get() == '1';`+"\nWaitDie() {")
	p.put("lib/rule.hpp", "#include <fstream>\n", "cfg.json", "0")
	p.build("c")
	p.wantEditNoticed("./c", "cfg.json", false)
	p.wantFile("out/protocols/c/lib/rule.hpp", "fstream")
	p.edit("lib/rule.hpp", "\n", "\n\n")
	p.run(0, words("list protocol ./c"), "lib/rule.hpp is newer than ./c: to use your changes, build it again")

	p.edit("c.cpp", "bool die", `int n = param("n", 3); double x = param("x", 0.5); bool s = param("s", "old"); bool die`)
	out, _ := exec.Command("c++", "-std=c++17", "-fsyntax-only", filepath.Join(p.dir, "c.cpp")).CombinedOutput()
	if strings.Count(string(out), "error") != 3 || !strings.Contains(string(out), "param needs the bounds") {
		t.Errorf("want an error for each parameter without bounds or choices:\n%s", out)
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

func TestJavaFiles(t *testing.T) {
	for _, c := range [][3]string{
		{"import", "/* Lab 2 */\npackage edu.cs;\nimport", `J.java must be in no package, like the library: remove "package edu.cs;"`},
		{"import", "\ufeffimport", "J.java begins with a byte order mark"},
		{"    J() {", "static class Table { static final Map<Long, Txn> owners = new HashMap<>(); }\nJ() {", "share the field owners of Table"},
	} {
		if all, _ := starterAt(t, "J.java", c[0], c[1]).output(2, words("list protocol J.java"), c[2]); strings.Count(all, "\n") > 3 {
			t.Errorf("want only the cause:\n%s", all)
		}
	}
	p := starterAt(t, "Übung 1/J.java", "    J() {", `static final List<Long> NONE = List.of(), EMPTY = java.util.Collections.emptyList();
		static class Log { static boolean verbose; }
		enum Mode { SHARED }
		J() {`)
	p.put("bin/java", "#!/bin/sh\necho an older JVM; exit 1")
	t.Setenv("PATH", filepath.Join(p.dir, "bin")+":"+os.Getenv("PATH"))
	t.Setenv("LC_ALL", "C")
	p.run(0, words("schedule w1(x) c1 --protocol", "Übung 1/J.java"), "serializable")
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
