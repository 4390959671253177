package findings

import (
	"fmt"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/result/note"
)

func TestLinesBySeverity(t *testing.T) {
	longer, remark := note.Changes{}.Set("extend", "both"), finding.Note(finding.JobsPending, note.Args{})
	all := List{
		{Kind: "too-short", Severity: finding.Warning, Remedy: longer, Text: "Too short: `occ`."},
		{Kind: "library-runs", Severity: finding.Info, Text: "replication"},
		{Kind: "short-window", Severity: finding.Warning, Remedy: longer, Scope: []string{"to", "si"}, Text: "Short window."},
		{Kind: "jobs-pending", Severity: finding.Warning, Note: remark, Text: "seed 1"},
		{Kind: "jobs-pending", Severity: finding.Detail, Note: remark, Text: "seed 2"},
		{Kind: "no-fault", Severity: finding.Critical, Text: "No fault."},
	}
	const warnings = "Too short: occ. That also remedies: short window (to, si). seed 1 (1 more in --details)"
	for lowest, want := range map[finding.Severity]string{
		finding.Critical: "",
		finding.Warning:  warnings,
		finding.Info:     warnings + " replication",
		finding.Detail:   "Too short: occ. Short window. seed 1 replication seed 2",
	} {
		if got := prose.Breakable(fmt.Sprint(all.Lines(lowest))); got != "[No fault.] ["+want+"]" {
			t.Errorf("from %v: got %s, want %s", lowest, got, want)
		}
	}
}
