package grading

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/layout"
	"interleave/internal/base/outdir"
	"interleave/reports/render/safecsv"
)

// The reports in Class.Dir.
const (
	csvFile    = "grades.csv"
	jsonFile   = "grades.json"
	htmlFile   = "grades.html"
	importFile = "import.csv"
)

// Saved says what Dir has after grading.
func (c *Class) Saved() string {
	var text layout.Text
	text.Wrap("", "Saved in "+c.Dir+": "+strings.Join([]string{htmlFile, csvFile, jsonFile, feedbackDir + "/"}, ", "))
	if c.Gradebook != nil {
		text.Wrap("", fmt.Sprintf("Upload %s to %s.", filepath.Join(c.Dir, importFile), c.platform()))
	}
	return text.String()
}

func (c *Class) writeReports(s *Sheet) error {
	if c.Dir == "" {
		return nil
	}
	writeJSON := func(w io.Writer) error {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		return encoder.Encode(s)
	}
	files := map[string]string{}
	for _, report := range []struct {
		name  string
		write func(io.Writer) error
	}{{jsonFile, writeJSON}, {htmlFile, s.writeHTML}, {csvFile, s.WriteCSV}} {
		var text strings.Builder
		if err := report.write(&text); err != nil {
			return fmt.Errorf("out: %w", err)
		}
		files[report.name] = text.String()
	}
	if c.Gradebook != nil {
		var text strings.Builder
		_ = c.Gradebook.write(&text, s.Grades) // A Builder returns no error.
		files[importFile] = text.String()
	} else if c.platform() != "" { // An earlier one would have stale grades.
		d := outdir.Open(c.Dir, c.Status)
		err := d.Remove(importFile)
		if d.Close(); err != nil {
			return fmt.Errorf("out: %w", err)
		}
	}
	return c.write(files)
}

// write writes files to Dir.
func (c *Class) write(files map[string]string) error {
	if err := outdir.Write(c.Dir, c.Status, files); err != nil {
		return fmt.Errorf("out: %w", err)
	}
	return nil
}

// WriteCSV writes a row for each submission.
func (s *Sheet) WriteCSV(w io.Writer) error {
	out := safecsv.NewWriter(w)
	heads := []string{"submission", "path", "status", "points", "max_points", "place", "metric", "value", "ci95", "failed", "reason"}
	if isExport := s.Grades[0].student.platform != ""; isExport {
		heads = append(heads, "student_id", "late")
	}
	out.Write(heads)
	for _, g := range s.Grades {
		var points, place, name, value, interval string
		if g.Status != NotGraded { // A 0 would pass for a grade.
			points = number(g.Points)
		}
		if e := g.Entry; e != nil && e.Place > 0 {
			place, name, value = strconv.Itoa(e.Place), e.Metric, number(e.Value)
			if e.CI95 != nil {
				interval = number(*e.CI95)
			}
		}
		var failed []string
		for _, r := range g.Properties {
			if r.Status == prototest.Failed && g.Status != NotGraded {
				failed = append(failed, r.Name)
			}
		}
		row := []string{
			g.Submission, g.Path, string(g.Status), points, number(g.MaxPoints), place, name, value, interval, strings.Join(failed, " "), g.Reason,
			g.StudentID, strconv.FormatBool(g.Late),
		}
		out.Write(row[:len(heads)])
	}
	return out.Flush()
}

// Gradescope is the file results.json of an autograder; see https://gradescope-autograders.readthedocs.io/en/latest/specs/.
type Gradescope struct {
	Score  *float64 `json:"score,omitempty"` // It overrides the sum of the tests, which are rounded.
	Output string   `json:"output"`
	// The formats are all "text". The default of OutputFormat would render a student's message as HTML.
	OutputFormat     string             `json:"output_format"`
	TestOutputFormat string             `json:"test_output_format"`
	TestNameFormat   string             `json:"test_name_format"`
	Tests            []gradescopeTest   `json:"tests,omitzero"`
	Leaderboard      []gradescopeColumn `json:"leaderboard,omitempty"`
}

type gradescopeTest struct {
	Name     string  `json:"name"`
	Score    float64 `json:"score"`
	MaxScore float64 `json:"max_score"`
	Status   Status  `json:"status"`
	Output   string  `json:"output"`
}

type gradescopeColumn struct {
	Name  string  `json:"name"`
	Value float64 `json:"value"`
	Order string  `json:"order"`
}

func newGradescope(output string) Gradescope {
	return Gradescope{Output: strings.TrimSpace(plain(output)), OutputFormat: "text", TestOutputFormat: "text", TestNameFormat: "text"}
}

// NotGradedOnGradescope has neither a score nor tests, one of which a valid result needs. Gradescope takes the lack of a valid result
// for a failure of the autograder, but gives an empty file the score 0.
func NotGradedOnGradescope(reason string) Gradescope {
	return newGradescope("NOT GRADED  " + reason + "\n\nSubmit again if you can remove the cause, and otherwise tell the course's staff.")
}

// Gradescope has a test for each item that earns points. REQUIRES: the submission was graded.
func (g *Grade) Gradescope() Gradescope {
	out := newGradescope(g.Conclusion())
	out.Score, out.Tests = new(g.Points), []gradescopeTest{}
	for _, item := range g.items {
		test := gradescopeTest{
			Name:  strings.TrimSuffix(item.Name+": "+item.Title, ": "),
			Score: assignment.Rounded(item.Points()), MaxScore: assignment.Rounded(item.Worth), Status: Failed, Output: plain(lines(item.Results)),
		}
		if len(item.Results) == 1 {
			test.Output = plain(strings.TrimSpace(item.Results[0].Detail + "\n\n" + item.Results[0].Replay))
		}
		if item.Passed {
			test.Status = Passed
		}
		out.Tests = append(out.Tests, test)
	}
	if e := g.Entry; e != nil && e.Place > 0 {
		column := gradescopeColumn{Name: e.Metric, Value: e.Value, Order: "desc"}
		if e.variant.By.Sign() < 0 {
			column.Order = "asc"
		}
		out.Leaderboard = []gradescopeColumn{column}
	}
	return out
}
