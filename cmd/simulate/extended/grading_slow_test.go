//go:build slow

package extended_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/course/grading"
)

const quickAssignment = `
waive: [fuzz, random-runs, larger-schedules, recovery]
shards: 1
schedules:
  - {schedule: b1 b2 w2(x) w1(x) c1 c2, expect: T2 aborts}
run: {distribution: zipfian, theta: 0.5, clients: 8, requests: 200, warmup: 50ms, seed: 1..3}
goal: throughput > 100
`

func TestBrokenSubmissionsFailAlone(t *testing.T) {
	p := withStarter(t)
	const access = "        held = self.held"
	for student, code := range map[string]string{
		"a": "pass", "slower": "self.count(checks=100)", "syntax": "if", "crash": "__import__('os')._exit(3)",
		"loop": pythonHang(100), "memory": "[bytearray(10**7) for _ in range(200)]",
	} {
		if student != "memory" || runtime.GOOS == "linux" {
			p.submit(student, solutionPath("wound_wait.py"), access, "        "+code+"\n"+access)
		}
	}
	p.submit("starter", filepath.Join(p.dir, "mine.py"))
	p.write("a.yaml", quickAssignment)
	command := words("test --assignment a.yaml class --schedules 1 --out grades")
	grades := p.grades(1, command)
	for student, reason := range map[string]string{
		"syntax": "load: SyntaxError", "crash": "exit status 3", "loop": "endless", "memory": "exhausted its 1.0 GB",
		"starter": "schedule-1: T2 commits",
	} {
		if g := grades[student]; g != nil && (g.Status != grading.Failed || g.Entry != nil || !strings.Contains(g.Reason, reason)) {
			t.Errorf("%s: got %s, %q", student, g.Status, g.Reason)
		}
	}
	for student, place := range map[string]int{"a": 1, "slower": 2} {
		if g := grades[student]; g.Points != 100 || g.Entry == nil || g.Entry.Place != place {
			t.Errorf("%s: got %v points, %q and %+v, want the place %d", student, g.Points, g.Reason, g.Entry, place)
		}
	}
	p.wantFile("grades/grades.html", "2 of ")
	p.wantFile("grades/feedback/starter.txt", "expected: T2 aborts")

	// Only what has changed is graded again.
	before, _ := os.Stat(filepath.Join(p.dir, "grades/feedback/a.json"))
	p.submit("syntax", solutionPath("wound_wait.py"))
	p.run(1, command, "syntax passed 100", "3 of")
	if after, _ := os.Stat(filepath.Join(p.dir, "grades/feedback/a.json")); !os.SameFile(before, after) {
		t.Error("an unchanged submission was graded again")
	}
	p.run(1, words("test --assignment a.yaml class/starter --schedules 1 --format gradescope"), `"score": 0,`, `"status": "failed"`)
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
