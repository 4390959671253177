//go:build long

package extended_test

import (
	"path/filepath"
	"testing"
)

func TestProtocolsOfRealAssignments(t *testing.T) {
	needs(t, "python3", "javac")
	p := program{t, t.TempDir(), ""}
	p.run(1, words("test --only dirty-write", solutionPath("one_node.py")), "blocked indefinitely")
	p.run(1, words("test --only no-false-conflicts", solutionPath("PageLocks.java")), "false conflict")
	p.run(0, words("test --schedules 200 --waive no-false-conflicts", solutionPath("PageLocks.java")), "with no-false-conflicts waived")
	p.submit("canvas", solutionPath("PageLocks.java"), "class PageLocks", "class Renamed", "PageLocks()", "Renamed()")
	p.write("scans.yaml", "{waive: [fuzz, no-false-conflicts], run: {workload: tpcc}}")
	p.run(1, words("test --schedules 1 --assignment scans.yaml class/canvas/PageLocks.java"), "ok lost-update", "FAILED run", "has no method scan")
	p.run(0, words("test --schedules 1 --shards 1 --waive fuzz", solutionPath("one_node.py")), "on one shard")

	// A detector of deadlocks between pages finds cycles that the keys do not have.
	p.submit("pages", solutionPath("one_node.py"), "        held = self.holders", "        op = type(op)(op.kind, op.key // 2)\n        held = self.holders",
		"for key in tx.keys", "for key in {key // 2 for key in tx.keys}")
	p.run(1, words("test --shards 1 --only larger-schedules class/pages/one_node.py"), "false deadlock")
	p.run(0, words("test --shards 1 --schedules 1000 --waive no-false-conflicts class/pages/one_node.py"))
}

func TestJavaInAPackage(t *testing.T) {
	needs(t, "javac")
	p := program{t, t.TempDir(), ""}
	p.put("class/doe_101_7_PageLocks-1.java", "\ufeffpackage hw3;\n"+p.text(solutionPath("PageLocks.java"))+"class User { Helper h; }",
		"class/doe_101_8_Helper-1.java", "package hw3; class Helper {}")
	p.run(0, words("test class --schedules 1 --shards 1 --waive fuzz,random-runs,larger-schedules,no-false-conflicts"), "doe passed")
}

// The solutions of one assignment have different authors. Package assignment tests that its schedules reject the other designs.
func TestShippedAssignmentsAcceptTheirSolutions(t *testing.T) {
	needs(t, "javac", "c++")
	for name, files := range map[string][2]string{
		"deadlocks":    {solutionPath("one_node.py"), solutionPath("DeadlockDetection.java")},
		"wound-wait":   {solutionPath("wound_wait.py"), solutionPath("wound_wait.cpp")},
		"optimistic":   {examplePath("optimistic"), solutionPath("Optimistic.java")},
		"multiversion": {examplePath("multiversion"), solutionPath("multiversion.cpp")},
	} {
		t.Run(name, func(t *testing.T) {
			p := withStarter(t)
			p.submit("starter", filepath.Join(p.dir, "mine.py"))
			p.submit("first", files[0])
			p.submit("second", files[1])
			grades := p.grades(1, words("test class --schedules 200 --assignment "+name))
			for student, points := range map[string]float64{"starter": 0, "first": 100, "second": 100} {
				if g := grades[student]; g.Points != points || g.Passed != (points > 0) {
					t.Errorf("%s is %s with %v points: %s", student, g.Status, g.Points, g.Reason)
				}
			}
		})
	}
}
