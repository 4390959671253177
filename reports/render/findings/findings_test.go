package findings

import (
	"fmt"
	"testing"

	"interleave/internal/base/note"
	"interleave/reports/render/prose"
)

func TestLinesBySeverity(t *testing.T) {
	longer, remark := note.Changes{}.Set("extend", "both"), note.JobsPending.Note()
	all := List{
		{Kind: "too-short", Severity: note.SeverityWarning, Remedy: longer, Text: "Too short: `occ`."},
		{Kind: "library-runs", Severity: note.SeverityInfo, Text: "replication"},
		{Kind: "short-window", Severity: note.SeverityWarning, Remedy: longer, Scope: []string{"to", "si"}, Text: "Short window."},
		{Kind: "jobs-pending", Severity: note.SeverityWarning, Note: remark, Text: "seed 1"},
		{Kind: "jobs-pending", Severity: note.SeverityDetail, Note: remark, Text: "seed 2"},
		{Kind: "no-fault", Severity: note.SeverityCritical, Text: "No fault."},
	}
	const warnings = "Too short: occ. That also remedies: short window (to, si). seed 1 (1 more in --details)"
	for lowest, want := range map[note.Severity]string{
		note.SeverityCritical: "",
		note.SeverityWarning:  warnings,
		note.SeverityInfo:     warnings + " replication",
		note.SeverityDetail:   "Too short: occ. Short window. seed 1 replication seed 2",
	} {
		if got := prose.Breakable(fmt.Sprint(all.Lines(lowest))); got != "[No fault.] ["+want+"]" {
			t.Errorf("from %v: got %s, want %s", lowest, got, want)
		}
	}
}
