package grading

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/course/assignment"
	"interleave/internal/base/atomicfile"
	"interleave/sim/pool"
)

// enroll makes submissions without a protocol, which are graded without a worker process.
func enroll(t *testing.T, dirs ...string) {
	t.Helper()
	for _, dir := range dirs {
		writeFiles(t, map[string]string{dir + "/essay.txt": ""})
	}
}

func classOf(t *testing.T, title, folder, out string) *Class {
	t.Helper()
	a, err := assignment.Source{Name: "a.yaml", Text: []byte("title: " + title)}.Parse()
	if err != nil {
		t.Fatal(err)
	}
	c := &Class{Assignment: a, Folder: folder, Dir: out, Jobs: 2, Status: pool.NewStatus(io.Discard)}
	t.Cleanup(c.Status.Stop)
	if c.Submissions, _, err = staging(t).InFolder(folder, out); err != nil {
		t.Fatal(err)
	}
	return c
}

// wantGraded grades a class, and compares its rows with a list of NAME=ID.
func wantGraded(t *testing.T, c *Class, want string) {
	t.Helper()
	sheet, err := c.Grade(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, g := range sheet.Grades {
		got = append(got, g.Submission+"="+g.Protocol)
	}
	if strings.Join(got, " ") != want {
		t.Errorf("graded %v, want %s", got, want)
	}
}

func wantMatches(t *testing.T, pattern, want string) {
	t.Helper()
	if got, _ := fs.Glob(os.DirFS("."), pattern); strings.Join(got, " ") != want {
		t.Errorf("%s matches %v, want %s", pattern, got, want)
	}
}

func wantRefusal(t *testing.T, c *Class, want string) {
	t.Helper()
	table := filepath.Join(c.Dir, csvFile)
	before, _ := os.ReadFile(table)
	_, err := c.Grade(t.Context())
	if after, _ := os.ReadFile(table); !strings.Contains(fmt.Sprint(err), want) || string(before) != string(after) {
		t.Errorf("got %v and the table %q, want %q and no change", err, after, want)
	}
}

func remove(t *testing.T, path string) {
	t.Helper()
	if err := os.RemoveAll(path); err != nil {
		t.Fatal(err)
	}
}

func TestFeedbackKeepsItsOwner(t *testing.T) {
	for _, hasRoster := range []bool{true, false} {
		t.Chdir(t.TempDir())
		enroll(t, "class/ann", "class/zoë")
		wantGraded(t, classOf(t, "one", "class", "g"), "ann=ann zoë=zoë")
		if !hasRoster {
			remove(t, "g/"+rosterFile)
		}
		enroll(t, "class/Ann!") // It sorts first.
		wantGraded(t, classOf(t, "one", "class", "g"), "Ann!=ann-2 ann=ann zoë=zoë")
		if hasRoster {
			wantMatches(t, "g/previous", "")
		}
		remove(t, "g/previous")

		writeFiles(t, map[string]string{"g/feedback/notes.txt": "mine"})
		remove(t, "class/ann")
		wantGraded(t, classOf(t, "one", "class", "g"), "Ann!=ann-2 zoë=zoë")
		wantMatches(t, "g/feedback/*.txt", "g/feedback/ann-2.txt g/feedback/notes.txt g/feedback/zoë.txt")
		wantMatches(t, "g/previous/*/feedback/*", "g/previous/grades/feedback/ann.json g/previous/grades/feedback/ann.txt")
		wantMatches(t, "g/previous/*/*.csv", "g/previous/grades/grades.csv")
		enroll(t, "class/ann+")
		wantGraded(t, classOf(t, "one", "class", "g"), "Ann!=ann-2 ann+=ann-3 zoë=zoë")
	}
}

func TestEditedRosterNamesNoOtherFile(t *testing.T) {
	all := []Submission{{Name: "a", entry: "a.py"}, {Name: "b", entry: "b.py"}, {Name: "c", entry: "c.py"}}
	assignIDs(all, map[string]string{"a.py": "../x", "b.py": "same", "c.py": "same"})
	if got := all[0].ID + all[1].ID + all[2].ID; got != "abc" {
		t.Errorf("the IDs are %s", got)
	}
}

func TestOtherGradesMoveAside(t *testing.T) {
	t.Chdir(t.TempDir())
	enroll(t, "class/ann", "other/ann")
	for _, step := range [][3]string{
		{"one", "class", ""},
		{"one", "./other/../class", ""},
		{"two", "class", "g/previous/grades/feedback/ann.txt"},
		{"two", "other", "g/previous/grades/feedback/ann.txt g/previous/grades-2/feedback/ann.txt"},
	} {
		wantGraded(t, classOf(t, step[0], step[1], "g"), "ann=ann")
		wantMatches(t, "g/previous/*/feedback/*.txt", step[2])
		wantMatches(t, "g/previous/*/*.csv", strings.ReplaceAll(step[2], "feedback/ann.txt", csvFile))
	}
}

func TestPartOfAClassIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	enroll(t, "class/ann/hw", "class/bob")
	wantGraded(t, classOf(t, "one", "class", "g"), "ann=ann bob=bob")
	wantRefusal(t, classOf(t, "one", "class/ann", "g"), "grades of a whole class")
	single := classOf(t, "one", "class", "g")
	single.Folder, single.Submissions = "", single.Submissions[:1]
	wantRefusal(t, single, "grades of a whole class")
	remove(t, "g/"+rosterFile)
	wantRefusal(t, single, "grades of a whole class")
}

func TestSecondGraderIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	enroll(t, "class/ann")
	var running atomicfile.Claim
	if err := classOf(t, "one", "class", "g").openDir(&running); err != nil {
		t.Fatal(err)
	}
	wantRefusal(t, classOf(t, "one", "class", "g"), "a running command")
	running.Release()
	wantGraded(t, classOf(t, "one", "class", "g"), "ann=ann")
}

func TestGradesAreNoSubmission(t *testing.T) {
	for _, out := range []string{"class/grades", "class/results/first", "class"} {
		t.Chdir(t.TempDir())
		enroll(t, "class/ann")
		for _, step := range [][2]string{{"one", out}, {"two", out}, {"two", out}, {"two", ""}, {"two", "elsewhere"}} {
			wantGraded(t, classOf(t, step[0], "class", step[1]), "ann=ann")
		}
	}
	writeFiles(t, map[string]string{"class/bob/protocol.py": ""})
	for _, out := range []string{"class/bob", "class/bob/grades"} {
		if _, _, err := staging(t).InFolder("class", out); !strings.Contains(fmt.Sprint(err), "is part of the submission bob") {
			t.Errorf("%s: got %v", out, err)
		}
	}
}
