//go:build long

package extended_test

import (
	"math"
	"path/filepath"
	"strings"
	"testing"
)

// The examples and the starter predict what the built-in protocols do. TestEditorGivesTheNativeResults runs their whole test.
func TestExamplesMatchTheBuiltIns(t *testing.T) {
	p := withStarter(t)
	files := map[string]string{"./mine.py": "2pl-waitdie"}
	for name, builtIn := range examples {
		files[examplePath(name)] = builtIn
	}
	for file, builtIn := range files {
		if builtIn == "" {
			continue
		}
		var own, theirs float64
		for _, r := range p.results("run --distribution zipfian --replication quorum --requests 5000 --seed 1..3 --protocol " + file + "," + builtIn) {
			if r.ProtocolFile != nil {
				own += r.Throughput
			} else {
				theirs += r.Throughput
			}
		}
		if t.Logf("%s has %.3f times the throughput of %s", file, own/theirs, builtIn); !(math.Abs(own/theirs-1) <= 0.05) {
			t.Error("want a difference of at most 5%")
		}
	}
}

// The solutions of one assignment have different authors.
func TestShippedAssignmentsAcceptOnlyTheirSolutions(t *testing.T) {
	needs(t, "javac", "c++")
	p := withStarter(t)
	p.submit("starter", filepath.Join(p.dir, "mine.py"))
	solutions := map[string][2]string{
		"deadlocks":    {solutionPath("one_node.py"), solutionPath("DeadlockDetection.java")},
		"wound-wait":   {solutionPath("wound_wait.py"), solutionPath("wound_wait.cpp")},
		"optimistic":   {examplePath("optimistic"), solutionPath("Optimistic.java")},
		"multiversion": {examplePath("multiversion"), solutionPath("multiversion.cpp")},
	}
	for name, files := range solutions {
		for _, file := range files {
			p.submit(name+filepath.Ext(file), file)
		}
	}
	for name, files := range solutions {
		for _, file := range files {
			p.run(0, words("test --time-limit 30m --assignment "+name, file))
		}
		// A shorter test suffices to reject the others.
		for student, g := range p.grades(1, words("test class --schedules 1 --waive fuzz,random-runs,recovery --assignment "+name)) {
			if t.Logf("%s: %s has %v points", name, student, g.Points); g.Passed != strings.HasPrefix(student, name) {
				t.Errorf("%s: %s is %s: %s", name, student, g.Status, g.Reason)
			}
		}
	}
}
