//go:build slow && (amd64 || arm64)

package extended_test

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"interleave/course/grading"
	"interleave/internal/base/seccomp"
)

//go:embed testdata/probes
var probes embed.FS

// lackingVariable makes the command meet a kernel without a feature.
const lackingVariable = "INTERLEAVE_TEST_LACKING"

func init() {
	refuse := func(call uint32, tests ...seccomp.Test) seccomp.Rule {
		return seccomp.Rule{Result: seccomp.Return(unix.ENOSYS), Calls: []uint32{call}, If: tests}
	}
	rules := map[string][]seccomp.Rule{
		"landlock":   {refuse(unix.SYS_LANDLOCK_CREATE_RULESET)},
		"restricted": {refuse(unix.SYS_LANDLOCK_RESTRICT_SELF)},
		"seccomp":    {refuse(unix.SYS_SECCOMP)},
		"namespaces": {refuse(unix.SYS_UNSHARE), refuse(unix.SYS_CLONE, seccomp.Test{Mask: unix.CLONE_NEWUSER, Value: unix.CLONE_NEWUSER})},
	}[os.Getenv(lackingVariable)]
	if rules != nil {
		_ = seccomp.Install(rules, seccomp.Allow) // A worker has inherited it.
	}
}

// allTimestamps is the declaration with which loading a file starts only one child. Otherwise, a second child first probes for
// timestamps that the file uses without declaring them.
const allTimestamps = `timestamps="per-attempt"`

// remains returns the temporary files, and the processes whose working directory is among them.
func (p program) remains() []string {
	left, _ := filepath.Glob(filepath.Join(p.dir, "tmp/.simulate*"))
	return append(left, p.processes()...)
}

func (p program) processes() (found []string) {
	links, _ := filepath.Glob("/proc/[0-9]*/cwd")
	for _, link := range links {
		if dir, _ := os.Readlink(link); strings.HasPrefix(dir, filepath.Join(p.dir, "tmp")) {
			found = append(found, filepath.Dir(link))
		}
	}
	return found
}

// withProbes returns a class in which some students have a file of testdata/probes. The result fills in the capitals of a text.
func withProbes(t *testing.T, students map[string]string) (program, *strings.Replacer) {
	p := confined(t)
	t.Setenv("GRADER_SECRET", "x")
	t.Setenv("SIMULATE_PROTOCOL_ENV", "GRADER_SECRET")
	server, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	fill := strings.NewReplacer("ROOT", p.dir, "PORT", strconv.Itoa(server.Addr().(*net.TCPAddr).Port), "PID", strconv.Itoa(os.Getpid()))
	for student, name := range students {
		text, _ := probes.ReadFile("testdata/probes/" + name)
		p.put("class/"+student+"/"+name, fill.Replace(string(text)), "class/"+student+"/own.txt", "")
	}
	p.put("secret.txt", "#error the answers", "class/victim.py", p.text("mine.py"))
	return p, fill
}

// A probe reports what it has reached. Without confinement, that is all but the grader's variables.
const (
	reachedConfined   = "reached [data, scratch]"
	reachedUnconfined = "reached [read, list, write, connect, signal, inspect, data, scratch]"
)

func wantReasons(t *testing.T, grades map[string]*grading.Grade, want map[string]string) {
	t.Helper()
	for student, reason := range want {
		if g := grades[student]; !strings.Contains(g.Reason, reason) {
			t.Errorf("%s: got %q, want %q", student, g.Reason, reason)
		}
	}
}

func TestPythonReachesOnlyItsOwn(t *testing.T) {
	p, fill := withProbes(t, map[string]string{"py": "probe.py"})
	p.put("class/importer.py", fill.Replace("import sys; sys.path.append('ROOT/class')\nfrom victim import WaitDie\nclass P(WaitDie, timestamps='per-request'): pass"),
		"class/linker/protocol.py", "-> ../victim.py")
	// Unlike the probe, this protocol loads, so every child that grading starts executes it.
	p.put("class/writer.py", fill.Replace("try: open('ROOT/outside', 'w')\nexcept OSError: pass\n")+p.text("mine.py"))
	hasWritten := func() bool { _, err := os.Stat(filepath.Join(p.dir, "outside")); return err == nil }
	grades := p.grades(2, words("test class"+quickly)) // The importer lacks a module.
	if hasWritten() {
		t.Error("a submission has written outside its directory")
	}
	wantReasons(t, grades, map[string]string{"py": reachedConfined})
	for student, points := range map[string]float64{"victim": 100, "writer": 100, "importer": 0, "linker": 0} {
		if g := grades[student]; g.Points != points {
			t.Errorf("%s: got %v points (%s)", student, g.Points, g.Reason)
		}
	}
	if left := p.remains(); left != nil {
		t.Errorf("%v is left", left)
	}
	p.run(1, words("test class/py --format gradescope"+quickly), reachedConfined)
	p.run(1, words("test class/py/probe.py --out one"+quickly), "reached [scratch]")

	grades = p.grades(2, words("test class --unconfined"+quickly))
	wantReasons(t, grades, map[string]string{"py": reachedUnconfined})
	if grades["importer"].Points != 100 || !hasWritten() {
		t.Errorf("importer: %s; the writer has written: %v", grades["importer"].Reason, hasWritten())
	}
	p.run(1, words("test class/py/probe.py --format csv"+quickly), "reached [read, list, variable, write, connect, signal, inspect, data, scratch]")
}

func TestCompiledLanguagesReachOnlyTheirOwn(t *testing.T) {
	p, fill := withProbes(t, map[string]string{"java": "Probe.java", "cpp": "probe.cpp"})
	p.put("class/includer.cpp", fill.Replace(`#include "ROOT/secret.txt"`))
	wantReasons(t, p.grades(1, words("test class --out grades --unconfined"+quickly)), map[string]string{"java": reachedUnconfined, "cpp": reachedUnconfined})
	p.wantFile("grades/feedback/includer.txt", "the answers")

	p.put("class/Heir.java", "public class Heir extends Parent {}")
	p.run(0, words("new class/Parent.java"))
	grades := p.grades(2, words("test class --out grades"+quickly))
	wantReasons(t, grades, map[string]string{"java": reachedConfined, "cpp": reachedConfined, "Heir": "does not compile"})
	if g := grades["Parent"]; g.Points != 100 {
		t.Errorf("Parent: got %v points (%s)", g.Points, g.Reason)
	}
	p.wantFile("grades/feedback/includer.txt", "Permission denied")
	if left := p.remains(); left != nil {
		t.Errorf("%v is left", left)
	}
}

func TestLimitsCoverAllThatASubmissionCauses(t *testing.T) {
	p := confined(t)
	p.edit("mine.py", `timestamps="per-request"`, allTimestamps)
	want := map[string]string{}
	for student, c := range map[string][2]string{
		"detached": {"if os.fork() == 0: os.setsid(); time.sleep(600)\n        raise ValueError('x')", "ValueError: x"},
		"shared":   {"m = mmap.mmap(-1, 1300 << 20)\n        for i in range(0, len(m), 4096): m[i] = 1\n        1 / 0", "exhausted its 1.0 GB"},
		"forks":    {"os.fork(); os.fork(); m = b'x' * (300 << 20); time.sleep(600)", "exhausted its 1.0 GB"},
		"many":     {"for _ in range(7): os.fork()\n        time.sleep(600)", "more than 64 processes"},
	} {
		p.put("class/"+student+".py", strings.Replace("import mmap, os, time\n"+p.text("mine.py"), "        queue = self", "        "+c[0]+"\n        queue = self", 1))
		want[student] = c[1]
	}
	p.put("class/compiler.cpp", "#define A(x) x x x x x x x x x x\n#define B(x) A(A(A(A(x))))\nlong v = 0 B(B(+1));\nint main() {}",
		"class/daemon.cpp", "#include <cstdio>\n#include <unistd.h>\n"+`int main() { if (!fork()) { setsid(); sleep(600); } std::puts("error mine"); }`)
	want["compiler"], want["daemon"] = "does not compile", "mine"
	wantReasons(t, p.grades(1, words("test class --out grades"+quickly)), want)
	p.wantFile("grades/feedback/compiler.txt", "exhausted its 1.0 GB")
	eventually(t, "the end of all processes", func() bool { return p.remains() == nil })
}

// The simulator keeps a submission's pending messages and timers, which may take a quarter of its 1.0 GB. Each submission queues
// a little more in one call, and reports an error of its own if nothing has stopped it by then.
func TestPendingEventsExhaustASubmissionsMemory(t *testing.T) {
	p := confined(t)
	p.edit("mine.py", `timestamps="per-request"`, allTimestamps)
	p.put("class/sender.py", p.text("mine.py"), "class/timers.cpp", "#include <cstdio>\n"+`int main() {
		std::puts("interleave 1\ntimestamps per-attempt\nready");
		std::fflush(stdout);
		for (long i = 0; i < 990000; i++) std::printf("after %ld 1\n", i);
		std::puts("error nothing has stopped it");
	}`)
	p.edit("class/sender.py", "    def finish", "    def receive(self, shard, numbers): pass\n    def finish", "        queue = self", `        if self.shards > 1:
            [channel] = [o for o in __import__("gc").get_objects() if type(o).__name__ == "Channel"]
            for _ in range(3250): channel.write_to_pipe(b"send %d" % (not self.shard) + b" 1" * 9999 + b"\n")
            raise ValueError("nothing has stopped it")
        queue = self`)
	grades := p.grades(1, words("test class --schedules 20 --waive fuzz,random-runs"))
	for _, student := range words("sender timers") {
		if g := grades[student]; g.Status != grading.Failed || !strings.Contains(g.Reason, "pending messages and timers take more than 250 MB") {
			t.Errorf("%s: got %s (%s), want the limit of memory", student, g.Status, g.Reason)
		}
	}
}

// The submissions use no library, which would take seconds to compile.
func TestConfinementCostsNoPointsInCpp(t *testing.T) {
	p := confined(t)
	refused := `std::FILE* f = std::fopen("` + p.dir + `/log.txt", "w"); `
	cases := map[string]struct {
		code, reason string
		status       grading.Status
	}{
		"temporary": {`std::FILE* f = std::tmpfile(); std::fputs("7", f); std::rewind(f); std::printf("error read %c", std::fgetc(f));`, "read 7", grading.Failed},
		"crashes":   {refused + `std::fputs("7", f);`, "confinement has refused", grading.NotGraded},
		"exits":     {refused + `return !f;`, "confinement has refused", grading.NotGraded},
		"ownfault":  {`std::FILE* f = std::fopen("missing", "r"); std::fgetc(f);`, "segmentation fault", grading.Failed},
	}
	for student, c := range cases {
		p.put("class/"+student+".cpp", "#include <cstdio>\nint main() {"+c.code+"}")
	}
	grades := p.grades(2, words("test class --out grades"+quickly))
	for student, c := range cases {
		if g := grades[student]; g.Status != c.status || !strings.Contains(g.Reason, c.reason) {
			t.Errorf("%s: got %s (%s), want %s (%s)", student, g.Status, g.Reason, c.status, c.reason)
		}
	}
}

func TestKilledGradingLeavesNothing(t *testing.T) {
	p := confined(t)
	p.put("class/a.cpp", "#include <unistd.h>\n"+`int main() { if (!fork()) { setsid(); chdir(".."); } sleep(600); }`)
	for _, target := range words("command group worker") {
		c := p.command(words("test class"))
		c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		if err := c.Start(); err != nil {
			t.Fatal(err)
		}
		var sleepers []string
		eventually(t, "the fork", func() bool {
			sleepers = nil
			for _, dir := range p.processes() {
				if program, _ := os.Readlink(dir + "/exe"); filepath.Base(program) == "protocol.exe" {
					sleepers = append(sleepers, dir)
				}
			}
			return len(sleepers) == 2
		})
		victim := map[string]int{"command": c.Process.Pid, "group": -c.Process.Pid}[target]
		for _, dir := range sleepers {
			var pid, parent, group int
			stat, _ := os.ReadFile(dir + "/stat")
			if _, _ = fmt.Sscanf(string(stat), "%d (protocol.exe) S %d %d", &pid, &parent, &group); victim == 0 && pid == group {
				victim = parent
			}
		}
		if victim == 0 || victim == 1 {
			t.Fatal("found no worker")
		}
		if _ = syscall.Kill(victim, syscall.SIGKILL); target == "worker" { // The command would try again.
			_ = c.Process.Signal(os.Interrupt)
		}
		_ = c.Wait()
		eventually(t, "the end of the processes", func() bool { return p.processes() == nil })
		if target == "worker" { // The next command removes its files.
			p.run(0, words("test mine.py --out next"+quickly))
		}
		eventually(t, "the removal of the files", func() bool { return p.remains() == nil })
	}
}

func TestNeverSilentlyUnconfined(t *testing.T) {
	p := confined(t)
	p.put("class/a/protocol.py", "open('"+p.dir+"/mine.py')\n"+p.text("mine.py"), "class/b.py", p.text("mine.py"))
	t.Setenv(lackingVariable, "namespaces")
	p.run(2, words("test class"+quickly), "a not-graded", "confinement has refused", "b passed")
	for _, lacking := range words("landlock restricted seccomp") {
		t.Setenv(lackingVariable, lacking)
		p.run(2, words("test class --out grades"+quickly), "cannot confine", "a container for each, or --unconfined")
		if _, err := os.Stat(filepath.Join(p.dir, "grades")); err == nil {
			t.Error("a refused command has written grades")
		}
	}
	p.run(0, words("test class --unconfined"+quickly), "2 of 2")
	p.run(0, words("test class/a --format gradescope"+quickly), "the submission runs with your rights")

	// Submissions among the files of a runtime could read each other.
	t.Setenv(lackingVariable, "")
	if out, err := exec.Command("python3", "-m", "venv", "--without-pip", p.dir+"/venv").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	t.Setenv("PATH", p.dir+"/venv/bin:"+os.Getenv("PATH"))
	packages, _ := filepath.Glob(p.dir + "/venv/lib/*/site-packages")
	installed, _ := filepath.Rel(p.dir, packages[0])
	p.put(installed+"/provided.py", "", "class/a/protocol.py", "import provided\n"+p.text("mine.py"), "venv/lib/class/a.py", "", "venv/lib/class/b.py", "")
	p.run(0, words("test class"+quickly), "2 of 2")
	p.run(2, words("test venv/lib/class"), "which every submission must be able to read")
}

// Package sandbox tests the limits as an ordinary user.
func TestConfinementOfAnOrdinaryUser(t *testing.T) {
	if os.Getuid() != 0 {
		return // The other tests have run as one.
	}
	dir, _ := os.MkdirTemp("", "user")
	defer os.RemoveAll(dir)
	binary, err := os.ReadFile("/proc/self/exe")
	syscall.ForkLock.RLock() // A process that inherited the open file would keep it from being executed.
	err = errors.Join(err, os.Chmod(dir, fs.ModePerm), os.WriteFile(dir+"/tests", binary, 0o755))
	if syscall.ForkLock.RUnlock(); err != nil {
		t.Fatal(err)
	}
	c := exec.Command(dir+"/tests", "-test.run=PythonReaches|KilledGrading|NeverSilently")
	c.Dir, c.Env = dir, []string{"PATH=/usr/bin:/bin", "TMPDIR=" + dir, "HOME=" + dir}
	c.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	if out, err := c.CombinedOutput(); err != nil {
		t.Errorf("%v:\n%s", err, out)
	}
}
