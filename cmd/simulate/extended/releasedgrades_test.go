//go:build slow

package extended_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/course/assignment"
	"interleave/internal/testutil/released"
)

func TestReleasedAssignments(t *testing.T) {
	files := released.Sub(t, "0.11.0", "assignments")
	names, _ := fs.Glob(files, "*.yaml")
	if len(names) != 4 {
		t.Fatalf("the release has the assignments %q, want four", names)
	}
	for _, name := range names {
		text := released.Text(t, "0.11.0", "assignments/"+name)
		if a, err := (assignment.Source{Name: name, Text: []byte(text)}).Parse(); err != nil || len(a.Cases) == 0 {
			t.Errorf("%s: %v, or it has lost its schedules", name, err)
		}
	}
}

// Grading a class again, into the directory that a release wrote, keeps its table, and gives the same one after the upgrade step.
func TestReleasedGrades(t *testing.T) {
	needs(t, "python3")
	p := program{t, t.TempDir(), ""}
	for dir, files := range map[string]fs.FS{
		"inputs":             released.Inputs(t),
		"0.11.0/submissions": released.Sub(t, "0.11.0", "submissions"),
		"grades":             released.Sub(t, "0.11.0", "grades"),
	} { // order: each has its own directory
		if err := os.CopyFS(filepath.Join(p.dir, dir), files); err != nil {
			t.Fatal(err)
		}
	}
	p.edit("inputs/homework.yaml", "\nschedules:", "\ncredit: all\nschedules:")
	p.run(1, words("test --assignment inputs/homework.yaml 0.11.0/submissions --out grades --schedules 200"))
	stored := released.Text(t, "0.11.0", "grades/grades.csv")
	for pattern, want := range map[string]string{
		"grades/previous/*/grades.csv": stored,
		"grades/grades.csv":            strings.Replace(stored, "T2 does not wait", "T2 aborts (wait-die) without waiting", 1),
	} {
		files, _ := filepath.Glob(filepath.Join(p.dir, pattern))
		if len(files) != 1 {
			t.Fatalf("%s matches %q", pattern, files)
		}
		if got, err := os.ReadFile(files[0]); err != nil || string(got) != want {
			t.Errorf("%v: %s has\n%s\nwant\n%s", err, pattern, got, want)
		}
	}
}
