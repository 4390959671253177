package grading

import (
	"os"
	"testing"

	"interleave/internal/testutil/released"
)

// In the directory that a release wrote, each student keeps their ID, and a namesake gets another.
func TestReleasedRoster(t *testing.T) {
	stored, table := released.Sub(t, "0.12.0", "canvas-grades"), released.Text(t, "0.12.0", "canvas-grades/"+importFile)
	t.Chdir(t.TempDir())
	if err := os.CopyFS("grades", stored); err != nil {
		t.Fatal(err)
	}
	writeFiles(t, map[string]string{"canvas/first_100_1_essay.txt": "", "canvas/second_102_2_essay.txt": ""})
	c := classOf(t, "Another assignment", "canvas", "grades")
	if r := c.readRecord("first"); r == nil || len(r.Report.Properties) == 0 || len(r.Runs) != 2 {
		t.Errorf("the stored feedback is %+v, want its properties and two runs", r)
	}
	wantGraded(t, c, "first=first-2 second=second")
	if kept, err := os.ReadFile("grades/previous/grades/" + importFile); string(kept) != table {
		t.Errorf("%v: the former file to import is %q, want %q", err, kept, table)
	}
}
