package grading

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/outdir"
	"interleave/reports/result/fake"
)

func writeFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func staging(t *testing.T) *Staging {
	st := new(Staging)
	t.Cleanup(st.Close)
	return st
}

func TestSubmissionsOfAFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	const controller = "class A(Controller)"
	writeFiles(t, map[string]string{
		"a/protocol.py": "", "a/starter.py": controller, "A!/hw/Protocol.java": "", "A!/hw/Controller.java": "",
		"b/mine.py": controller + " import locks", "b/locks.py": "", "b/interleave.py": controller, "b/.old/x.py": controller,
		"base/base.py": controller, "base/mine.py": "from base import A",
		"c/notes.pdf": "", "d.py": "", "d.java": "", "e.cpp": "", "e.exe": "", "f.zip": "", "b.zip": "", "g.pdf": "", "interleave.py": "",
		"__MACOSX/a.py": "", ".DS_Store": "", "grades/grades.csv": "",
	})
	all, ignored, err := staging(t).InFolder(".", "grades")
	var got []string
	for _, s := range all {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s %s %s %.14s", s.Name, s.ID, filepath.ToSlash(s.Path), s.Problem)))
	}
	want := []string{
		"A! a A!/hw/Protocol.java", "a a-2 a/protocol.py", "b b b/mine.py", "base base base it has 2 candi", "c c c it has no .py,",
		"d.java d-java d.java", "d.py d-py d.py", "e e e.cpp", "f f f.zip it has no .py,",
	}
	if err != nil || !slices.Equal(got, want) || !slices.Equal(ignored, []string{"b.zip", "g.pdf"}) {
		t.Errorf("got %q, and ignored %q (%v)", got, ignored, err)
	}
}

func TestDigestCoversWhatAFileNames(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{
		"mine.py": "import locks, rival, notes", "locks.py": "import queues", "queues/q.py": "", "other.py": "",
		"rival.py": "class P(Controller)", "notes.txt": "",
	})
	digest := func() outdir.Sum { s, _ := staging(t).Single("mine.py"); return s.digest() }
	for file, matters := range map[string]bool{"mine.py": true, "locks.py": true, "queues/q.py": true, "other.py": false, "rival.py": false, "notes.txt": false} {
		before := digest()
		old, _ := os.ReadFile(file)
		if writeFiles(t, map[string]string{file: string(old) + " # edited"}); (digest() != before) != matters {
			t.Errorf("an edit of %s: want a change to be %t", file, matters)
		}
	}
}

// sheetOf grades submissions that have passed with these throughputs, each with a confidence interval of ±10.
func sheetOf(throughputs []float64, more ...*Grade) *Sheet {
	a, _ := assignment.Source{}.Parse()
	var grades []*Grade
	for i, x := range throughputs {
		name := fmt.Sprint("s", i)
		o := &outcome{Report: &prototest.Report{Passed: true, Isolation: "serializable", Properties: []prototest.Result{{Status: prototest.Passed}}}}
		o.Runs = append(o.Runs, fake.Point(name, "", 1, x, 10))
		grades = append(grades, newGrade(a, &Submission{Name: name}, o))
	}
	return newSheet(a, append(grades, more...))
}

func TestPlaces(t *testing.T) {
	for want, throughputs := range map[string][]float64{
		"[3 1 2]":     {500, 900, 700},
		"[1 3 1 3 5]": {900, 700, 905, 700, 100},
		"[1 1]":       {5000, 5060},    // The lead is significant, but negligible.
		"[1 1 3]":     {130, 115, 100}, // Only the first and the last have disjoint intervals.
	} {
		var places []int
		for _, g := range sheetOf(throughputs).Grades {
			places = append(places, g.Entry.Place)
		}
		if fmt.Sprint(places) != want {
			t.Errorf("%v: the places are %v, want %s", throughputs, places, want)
		}
	}
}

func TestNamesAndMessagesStayText(t *testing.T) {
	a, _ := assignment.Source{}.Parse()
	s := &Submission{Name: printable("=1+1<i>\n")}
	failed := newGrade(a, s, notTested(s, "load", "<script>\x1b[31m"))
	sheet := sheetOf([]float64{900}, failed)
	var page, table strings.Builder
	if sheet.writeHTML(&page) != nil || sheet.WriteCSV(&table) != nil {
		t.Fatal("not written")
	}
	if html := page.String(); strings.Contains(html, "<i>") || strings.Count(html, "<script>") != 1 || !strings.Contains(html, "&lt;script&gt;") {
		t.Error(html)
	}
	if want := `'=1+1<i>\n,,failed,0,100,,,,,load,load: <script>\x1b[31m`; !strings.Contains(table.String(), want) {
		t.Errorf("want %s in\n%s", want, &table)
	}
	if strings.Contains(sheet.Text(80)+failed.feedback()+failed.Gradescope().Output, "\x1b") {
		t.Error("an escape code is printed")
	}
}

// The fields are those of Gradescope's autograder specification.
func TestGradescope(t *testing.T) {
	text, _ := json.Marshal(sheetOf([]float64{900}).Grades[0].Gradescope())
	for _, want := range []string{
		`{"score":100,`, `"output_format":"text"`, `"tests":[{"name":"properties","score":100,"max_score":100,"status":"passed"`,
		`"leaderboard":[{"name":"throughput","value":900,"order":"desc"}]`,
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("want %s in %s", want, text)
		}
	}
}

// BenchmarkLeaderboard ranks submissions that all tie, which takes the most comparisons.
func BenchmarkLeaderboard(b *testing.B) {
	for _, n := range []int{60, 600} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for b.Loop() {
				sheetOf(slices.Repeat([]float64{1000}, n)).Text(80)
			}
		})
	}
}
