//go:build slow

package extended_test

import (
	"io/fs"
	"os"
	"path/filepath"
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

// Grading a class again, into the directory that a release wrote, gives the same table.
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
	p.run(1, words("test --assignment inputs/homework.yaml 0.11.0/submissions --out grades"))
	got, err := os.ReadFile(filepath.Join(p.dir, "grades", "grades.csv"))
	if want := released.Text(t, "0.11.0", "grades/grades.csv"); err != nil || string(got) != want {
		t.Errorf("%v: the grades are\n%s\nwant\n%s", err, got, want)
	}
}
