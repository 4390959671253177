package nightly

import (
	"reflect"
	"slices"
	"strings"

	"interleave/internal/base/units"
)

// row is an entry of the trend page's table: an accepted baseline, or a night together with the following nights
// that repeat its results and its verdict.
type row struct {
	entry         // the first of these nights
	Nights int    // their number
	Until  string // the time of the last
}

// rowsOf returns the rows of a history, the latest first.
func rowsOf(entries []entry) (rows []row) {
	for _, e := range entries {
		if len(rows) == 0 || !rows[len(rows)-1].repeatedBy(&e) {
			rows = append(rows, row{entry: e})
		}
		last := &rows[len(rows)-1]
		last.Nights++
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

// From returns the time of the first night.
func (r row) From() string { return minute(r.Time) }

// Build names the executable of the first night.
func (r row) Build() string { return strings.TrimSpace(r.Simulator + " " + shortCommit(r.Commit)) }

// Failed reports whether the nights did not pass.
func (r row) Failed() bool { return r.Verdict == worse || r.Verdict == inconclusive }

// Heading returns the verdict in words.
func (r row) Heading() string {
	switch {
	case r.Accepted != "":
		return "Accepted as the baseline"
	case r.Verdict == worse:
		return "Regression or failure"
	case r.Verdict == inconclusive:
		return "Inconclusive"
	default:
		return "No regressions"
	}
}

// Reason returns the line that follows the heading, or "".
func (r row) Reason() string {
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
