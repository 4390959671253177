package grading

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/outdir"
	"interleave/reports/render/safecsv"
)

// The reports in Class.Dir.
const (
	csvFile  = "grades.csv"
	jsonFile = "grades.json"
	htmlFile = "grades.html"
)

// Files names what Class.Dir has after grading.
var Files = []string{htmlFile, csvFile, jsonFile, feedbackDir + "/"}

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
	out.Write([]string{"submission", "path", "status", "points", "max_points", "place", "metric", "value", "ci95", "failed", "reason"})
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
		out.Write([]string{g.Submission, g.Path, string(g.Status), points, number(g.MaxPoints), place, name, value, interval, strings.Join(failed, " "), g.Reason})
	}
	return out.Flush()
}

// Gradescope is the file results.json of an autograder; see https://gradescope-autograders.readthedocs.io/en/latest/specs/.
type Gradescope struct {
	Score  float64 `json:"score"` // It overrides the sum of the tests, which are rounded.
	Output string  `json:"output"`
	// The formats are all "text". The default of OutputFormat would render a student's message as HTML.
	OutputFormat     string             `json:"output_format"`
	TestOutputFormat string             `json:"test_output_format"`
	TestNameFormat   string             `json:"test_name_format"`
	Tests            []gradescopeTest   `json:"tests"`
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

// Gradescope has a test for each item that earns points.
func (g *Grade) Gradescope() Gradescope {
	out := Gradescope{Score: g.Points, Output: strings.TrimSpace(plain(g.Conclusion())), OutputFormat: "text", TestOutputFormat: "text", TestNameFormat: "text"}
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
