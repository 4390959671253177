package nightly

import (
	"cmp"
	"fmt"
	"html/template"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/render/answer"
	"interleave/reports/render/frame"
)

// row is an entry of the trend page's table: an accepted baseline, or a night together with the following nights
// that repeat its results and its verdict.
type row struct {
	entry         // the first of these nights
	Nights int    // their number
	Until  string // the time of the last
	first  bool   // the only night is the first of the history
}

// rowsOf returns the rows of a history, the latest first.
func rowsOf(entries []entry) (rows []row) {
	for _, e := range entries {
		if len(rows) == 0 || !rows[len(rows)-1].repeatedBy(&e) {
			rows = append(rows, row{entry: e})
		}
		last := &rows[len(rows)-1]
		last.Nights++
		last.first = len(rows) == 1 && last.Nights == 1
		last.Until = minute(e.Time)
	}
	slices.Reverse(rows)
	return rows
}

func (r row) repeatedBy(e *entry) bool {
	sameRun := func(a, b summary) bool {
		if len(a.ProtocolMetrics)+len(b.ProtocolMetrics) == 0 { // an empty map is read back as nil
			a.ProtocolMetrics = b.ProtocolMetrics
		}
		return reflect.DeepEqual(a, b)
	}
	sameOutcome := r.Verdict == e.Verdict && r.Summary == e.Summary && len(e.Improved) == 0
	return r.Accepted == "" && e.Accepted == "" && sameOutcome && slices.EqualFunc(r.Runs, e.Runs, sameRun)
}

func minute(timestamp string) string {
	return strings.Replace(timestamp[:len("2026-12-01T02:00")], "T", " ", 1)
}

// period says when the last of the nights ran, and for how long the results have been the same.
func (r row) period() string {
	if r.Nights == 1 {
		return r.Until + " UTC"
	}
	return fmt.Sprintf("%s UTC; the same for %d nights, since %s", r.Until, r.Nights, minute(r.Time))
}

// failed reports whether the nights did not pass.
func (r row) failed() bool { return r.Verdict == worse || r.Verdict == inconclusive }

// heading returns the verdict in words.
func (r row) heading() string {
	switch {
	case r.Accepted != "":
		return "Accepted as the baseline"
	case r.Verdict == worse:
		return "Regression or failure"
	case r.Verdict == inconclusive:
		return "Inconclusive"
	case r.first:
		return baselineRecorded
	case r.Unstable != nil:
		return passedInPart
	default:
		return "No regressions"
	}
}

// reason returns the line that follows the heading, or "".
func (r row) reason() string {
	switch {
	case len(r.Improved) > 0:
		return units.Plural(len(r.Improved), "configuration") + " improved"
	case r.Summary != "":
		return r.Summary
	case len(r.Findings) > 0:
		return r.Findings[0]
	default:
		return r.Accepted
	}
}

// remarks returns the edit and the caveats of a night.
func (e *entry) remarks() (lines []string) {
	if e.Edit != "" {
		lines = append(lines, "Edit: "+e.Edit)
	}
	return append(lines, e.Caveats...)
}

// historyOf returns the table of the rows, followed by the findings of those that have any.
func historyOf(rows []row) template.HTML {
	t := answer.Table{Heads: []string{"date (UTC)", "nights", "verdict", "reasons", "build or new commits"}, Names: 1, Prose: 3}
	var findings template.HTML
	for _, r := range rows {
		build := cmp.Or(strings.Join(r.Commits, " · "), r.Simulator+" "+shortCommit(r.Commit))
		reasons := strings.TrimPrefix(strings.Join(append([]string{r.reason()}, r.remarks()...), " · "), " · ")
		cells := answer.Cells(minute(r.Time), strconv.Itoa(r.Nights), r.heading(), reasons, build)
		if r.failed() {
			cells[2].Mark = answer.Warning
			findings += frame.Folded("Findings of "+minute(r.Time), frame.Paragraphs(r.Findings...)+reportLink(&r.entry))
		}
		t.Rows = append(t.Rows, answer.Row{Cells: cells})
	}
	return frame.Table(t) + findings
}

func reportLink(night *entry) template.HTML {
	return frame.Link("Full report of "+night.day(), path.Join(nightsDir, night.ID, "report.txt"))
}
