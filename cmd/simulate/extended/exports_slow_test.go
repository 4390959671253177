//go:build slow

package extended_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"interleave/course/grading"
	"interleave/internal/base/memlimit"
	"interleave/internal/testutil/packed"
)

// oneSchedule gives its 100 points to wound-wait, and takes little time.
const oneSchedule = `
title: Homework 3
waive: [fuzz, random-runs, larger-schedules, recovery]
shards: 1
schedules:
  - {schedule: b1 b2 w2(x) w1(x) c1 c2, expect: T2 aborts}
`

type handIn struct {
	points string // of 20, or "" if it cannot be graded
	files  []string
}

// handIns has the submission of each student. Package grading tests which file of a submission is graded.
func handIns(p program) []handIn {
	right, starter := p.text(solutionPath("wound_wait.py")), p.text("mine.py")
	return []handIn{
		{"20", []string{"lösung (2).py.txt", right, "interleave-1.py", p.text("interleave.py"), "report.pdf", "%PDF"}},
		{"20", []string{"hw3.zip", packed.Zip("hw3/a.py", "import locks\n"+right, "hw3/locks.py", "", "__MACOSX/hw3/._a.py", "\x00")}},
		{"0", []string{"protocol.py", starter, "my_solution.py", strings.Replace(right, "class", "clas", 1)}},
		{"", []string{"hw3.rar", "Rar!"}},
		{"", []string{"first.py", right, "second.py", right + "# another"}},
	}
}

func TestFromAnExportToTheGradebook(t *testing.T) {
	for _, platform := range words("Canvas Moodle") {
		t.Run(platform, func(t *testing.T) {
			p := withStarter(t)
			kinds := handIns(p)
			students := len(kinds)
			table := "Student,ID,SIS User ID,SIS Login ID,Section,Homework 2 (8),Homework 3 (9)\n    Points Possible,,,,,10.00,20.00\n"
			row, idColumn, pointsColumn := "\"Zoë, %d\",%d,,,A,7.00,\n", 1, 5
			if platform == "Moodle" {
				table = "\ufeffIdentifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments\n"
				row, idColumn, pointsColumn = "Participant %[2]d,Zoë %[1]d,Submitted,,20.00,Yes,-,\n", 0, 3
			}
			var files []string
			count := map[string]int{} // by points
			for i := range students {
				id, kind := 1000+i, kinds[i]
				count[kind.points]++
				table += fmt.Sprintf(row, i/2, id) // Two students have each name.
				for j := 0; j < len(kind.files); j += 2 {
					name := fmt.Sprintf("zoë%d_%s%d_%d_", i/2, strings.Repeat("LATE_", i%2), id, 5000+len(files))
					if platform == "Moodle" {
						name = fmt.Sprintf("Zoë %d_%d_assignsubmission_file/", i/2, id)
					}
					files = append(files, name+kind.files[j], kind.files[j+1])
				}
				if platform == "Moodle" {
					files = append(files, fmt.Sprintf("Zoë %d_%d_assignsubmission_onlinetext/onlinetext.html", i/2, id), "<p>Attached.</p>")
				}
			}
			p.put("hw3.yaml", oneSchedule, "book.csv", table, "submissions.zip", packed.Zip(files...), "again.zip", packed.Zip(files...), "tmp/.keep", "")
			t.Setenv("TMPDIR", filepath.Join(p.dir, "tmp"))
			command := "test --assignment hw3.yaml --schedules 1 --gradebook book.csv --out grades "
			p.run(2, words(command+"submissions.zip"), fmt.Sprintf("%d of %d submissions passed", count["20"], students),
				fmt.Sprintf("%d submissions could not be graded", count[""]), "import.csv to "+platform)

			imported := p.text("grades/import.csv")
			rows, err := csv.NewReader(strings.NewReader(imported)).ReadAll()
			if err != nil {
				t.Fatal(err)
			}
			points := map[string]string{}
			for _, row := range rows {
				points[strings.TrimPrefix(row[idColumn], "Participant ")] = row[pointsColumn]
			}
			for i := range students {
				kind := kinds[i]
				if got, hasRow := points[fmt.Sprint(1000+i)]; got != kind.points || hasRow != (got != "") {
					t.Errorf("student %d, with %s: got %q points, want %q", i, kind.files[0], got, kind.points)
				}
			}
			p.run(2, words(command+"again.zip"), fmt.Sprintf("has the grades of %d of %d", students-count[""], students))
			if p.text("grades/import.csv") != imported {
				t.Error("stored grades give another file")
			}
			for _, name := range words("grades.json grades.html grades.csv") {
				if strings.Contains(p.text("grades/"+name), "simulate-temporary") {
					t.Errorf("%s names a temporary directory", name)
				}
			}
			if left, _ := filepath.Glob(filepath.Join(p.dir, "tmp/.simulate*")); left != nil {
				t.Errorf("%v is left", left)
			}
		})
	}
}

func TestGradescopeGetsOnlyGradesAsScores(t *testing.T) {
	p := withStarter(t)
	right := p.text(solutionPath("wound_wait.py"))
	p.put("hw3.yaml", oneSchedule, "packed/hw.zip", packed.Zip("a.py", right), "rar/hw.rar", "Rar!", "java/A.java", "",
		"large/a.py", "kept = b'x' * 600_000_000\n"+right)
	want := func(code int, arguments, output string) {
		t.Helper()
		var result grading.Gradescope
		err := json.Unmarshal([]byte(p.run(code, words("test --format gradescope --schedules 1 --assignment "+arguments))), &result)
		hasScore := result.Score != nil || result.Tests != nil
		if err != nil || hasScore != (code == 0) || hasScore && *result.Score != 100 || !strings.Contains(result.Output, output) || strings.Contains(result.Output, "NOT GRADED") != (code == 2) {
			t.Errorf("%s: got %+v (%v)", arguments, result, err)
		}
	}
	want(0, "hw3.yaml packed", "PASSED")
	want(0, "hw3.yaml packed/hw.zip", "PASSED")
	want(2, "hw3.yaml rar", "hw.rar cannot be unpacked")
	want(2, "missing.yaml packed", "does not exist")
	want(2, "hw3.yaml missing", "missing")
	if runtime.GOOS == "linux" {
		t.Setenv(memlimit.Variable, "768")
		want(2, "hw3.yaml large", "500 MB of memory that this container can spare")
	}
	t.Setenv("PATH", p.dir)
	want(2, "hw3.yaml java", "javac is not on the PATH")
}
