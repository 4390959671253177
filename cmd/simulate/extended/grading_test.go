//go:build slow || long

package extended_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/course/grading"
	"interleave/internal/testutil/suite"
)

func solutionPath(name string) string {
	path, _ := filepath.Abs(filepath.Join("testdata/solutions", name))
	return path
}

// submit copies a file to a directory of the folder class, and replaces each old text by the next.
func (p program) submit(student, file string, edits ...string) {
	p.t.Helper()
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.MkdirAll(filepath.Join(p.dir, "class", student), 0o777)
	}
	if err != nil {
		p.t.Fatal(err)
	}
	name := filepath.Join("class", student, filepath.Base(file))
	p.write(name, string(text))
	p.edit(name, edits...)
}

func (p program) grades(code int, args []string) map[string]*grading.Grade {
	p.t.Helper()
	var sheet grading.Sheet
	if err := json.Unmarshal([]byte(p.run(code, append(args, "--format", "json"))), &sheet); err != nil {
		p.t.Fatal(err)
	}
	byName := map[string]*grading.Grade{}
	for _, g := range sheet.Grades {
		byName[g.Submission] = g
	}
	return byName
}

const quickAssignment = `
waive: [fuzz, random-runs]
shards: 1
schedules:
  - {schedule: b1 b2 w2(x) w1(x) c1 c2, expect: T2 aborts}
run: {distribution: zipfian, theta: 0.5, clients: 8, requests: 400, warmup: 50ms, seed: 1..3}
goal: throughput > 100
`

func TestBrokenSubmissionsFailAlone(t *testing.T) {
	needs(t, "javac", "c++")
	p := withStarter(t)
	const access = "        held = self.held"
	for student, code := range map[string]string{
		"a": "pass", "b": "pass", "slower": "self.count(checks=100)", "syntax": "if", "crash": "__import__('os')._exit(3)",
		"loop": pythonHang(100), "memory": "[bytearray(10**7) for _ in range(200)]",
	} {
		if student != "memory" || runtime.GOOS == "linux" {
			p.submit(student, solutionPath("wound_wait.py"), access, "        "+code+"\n"+access)
		}
	}
	p.submit("starter", filepath.Join(p.dir, "mine.py"))
	p.submit("cpp", solutionPath("wound_wait.cpp"), "#include", "#error unfinished\n#include")
	p.submit("java", solutionPath("PageLocks.java"), "extends", "extend")
	p.write("a.yaml", quickAssignment)
	command := words("test --assignment a.yaml class --schedules 40 --out grades")
	grades := p.grades(1, command)
	for student, reason := range map[string]string{
		"syntax": "load: SyntaxError", "crash": "exit status 3", "loop": "endless", "memory": "exhausted its 1.0 GB",
		"starter": "schedule-1: T2 commits", "cpp": "does not compile", "java": "does not compile",
	} {
		if g := grades[student]; g != nil && (g.Status != grading.Failed || g.Entry != nil || !strings.Contains(g.Reason, reason)) {
			t.Errorf("%s: got %s, %q", student, g.Status, g.Reason)
		}
	}
	for student, place := range map[string]int{"a": 1, "b": 1, "slower": 3} {
		if g := grades[student]; g.Points != 100 || g.Entry == nil || g.Entry.Place != place {
			t.Errorf("%s: got %v points, %q and %+v, want the place %d", student, g.Points, g.Reason, g.Entry, place)
		}
	}
	p.wantFile("grades/grades.html", "3 of ")
	p.wantFile("grades/feedback/starter.txt", "expected: T2 aborts")

	// Only what has changed is graded again.
	before, _ := os.Stat(filepath.Join(p.dir, "grades/feedback/a.json"))
	p.submit("syntax", solutionPath("wound_wait.py"))
	p.run(1, command, "syntax passed 100", "4 of")
	if after, _ := os.Stat(filepath.Join(p.dir, "grades/feedback/a.json")); !os.SameFile(before, after) {
		t.Error("an unchanged submission was graded again")
	}
	p.run(1, words("test --assignment a.yaml class/starter --schedules 40 --format gradescope"), `"score": 0,`, `"status": "failed"`)
}

func TestProtocolsOfRealAssignments(t *testing.T) {
	suite.SkipInSample(t)
	needs(t, "python3", "javac")
	p := program{t, t.TempDir(), ""}
	p.run(1, words("test --only dirty-write", solutionPath("one_node.py")), "blocked indefinitely")
	p.run(1, words("test --only no-false-conflicts", solutionPath("PageLocks.java")), "false conflict")
	p.run(0, words("test --schedules 200 --waive no-false-conflicts", solutionPath("PageLocks.java")), "with no-false-conflicts waived")
	p.submit("canvas", solutionPath("PageLocks.java"), "class PageLocks", "class Renamed", "PageLocks()", "Renamed()")
	p.write("scans.yaml", "{waive: [fuzz, no-false-conflicts], run: {workload: tpcc}}")
	p.run(1, words("test --schedules 1 --assignment scans.yaml class/canvas/PageLocks.java"), "ok lost-update", "FAILED run", "has no method scan")
	p.run(0, words("test --schedules 200 --shards 1", solutionPath("one_node.py")), "on one shard")

	// A detector of deadlocks between pages finds cycles that the keys do not have.
	p.submit("pages", solutionPath("one_node.py"), "        held = self.holders", "        op = type(op)(op.kind, op.key // 2)\n        held = self.holders",
		"for key in tx.keys", "for key in {key // 2 for key in tx.keys}")
	p.run(1, words("test --shards 1 --only larger-schedules class/pages/one_node.py"), "false deadlock")
	p.run(0, words("test --shards 1 --schedules 1000 --waive no-false-conflicts class/pages/one_node.py"))
}

func TestInterruptedGradingLosesNothing(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot send an interrupt to one process")
	}
	p := withStarter(t)
	p.submit("a", solutionPath("wound_wait.py"), "class", "clas")
	p.submit("b", solutionPath("wound_wait.py"), "class", "__import__('time').sleep(1e6)\nclass")
	command := words("test class --jobs 1 --out grades")
	r := p.start(p.command(command))
	r.await("the first grade", func() bool { return exists(p.dir, "grades/feedback/a.json") })
	_ = r.Process.Signal(os.Interrupt)
	r.wantEnd(130)
	if exists(p.dir, "grades/feedback/b.json") {
		t.Error("the interrupted submission has a grade")
	}
	r = p.start(p.command(append(command, "--time-limit", "1s")))
	r.advance(commandClock, time.Hour)
	r.wantEnd(1, "has the grades of 1 of 2", "b failed 0 time-limit: it has taken more than 1s")
}
