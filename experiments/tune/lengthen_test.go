package tune

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/spec"
)

// With mpl=4, throughput doubles, but the runs on some seeds are too short to show that they are stable unless they
// have 6,000 requests.
func TestWinnerSurvivesShortRuns(t *testing.T) {
	one, all := func(r *spec.Run) bool { return r.Seed == 1003 }, func(*spec.Run) bool { return true }
	for _, c := range []struct {
		flags    string
		affected func(*spec.Run) bool
		tuned    string
		status   tunereport.Status
		want     string
	}{
		{"", one, "mpl=4", tunereport.Improved, "--requests 6000"},
		{"", all, "mpl=4", tunereport.Improved, "--requests 6000"},
		{" --requests 2000", one, "mpl=4", tunereport.NotSignificant, "tune with --requests 7000"},
		{" --requests 2000", all, "", tunereport.Unchanged, "mpl=4 may be better, but its runs are too short to show whether it is stable; repeat simulate tune with --requests 7000"},
		{" --version 0.8.0", one, "mpl=4", tunereport.Improved, "--requests 6000"},
	} {
		report, _ := tuned(t, "--protocol occ"+c.flags, Options{Budget: 60, Vary: []string{"mpl=4"}}, func(r *spec.Run, result *reports.Result) {
			if r.MPL == 0 {
				return
			}
			result.Committed *= 2
			if c.affected(r) && r.Requests < 6000 && !r.Length().ExtendsRequests() {
				result.Evidence().Backlog.Grows, result.OldestNS = true, result.WindowNS
				result.AddNotes(finding.Note(finding.Unsteady, note.Args{Detail: "too short", Changes: note.Changes{}.Set("requests", "7000")}))
			}
		})
		if b, text := report.Best[0], textOf(report); b.Tuned.Settings != c.tuned || b.Status != c.status || !strings.Contains(text, c.want) {
			t.Errorf("%q: %q is %s; want %q, %s and %q in: %s", c.flags, b.Tuned.Settings, b.Status, c.tuned, c.status, c.want, text)
		}
	}
}
