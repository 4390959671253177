package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/shell"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// This file has the last lines of a terminal's document, which say how to learn more.

// flagsForMore returns the line with the flags that show more.
func (b *builder) flagsForMore(c *rank.Comparison) string {
	last := "JSON: --format json"
	if worst, in := c.WorstStarvation(); in != nil && worst.Run.Measured == nil && b.Suggest.Accepts("follow") {
		last = "Trace: --follow worst"
	}
	if slices.ContainsFunc(c.Configurations, rank.Configuration.Unsteady) && !c.JudgedByFaults() {
		last = prose.UnsteadyMark + " not in steady state"
	}
	return b.Style.Faint("All tables: --details    HTML report: --html FILE    "+last) + "\n"
}

// rerunAdvice returns the command to which the reader of stored results can add a setting, if the document may suggest one.
func (b *builder) rerunAdvice(found findings.List) string {
	shown := found.From(finding.Warning)
	mayAdvise := func(f findings.Finding) bool {
		return f.Remedy != nil || f.Note.Category != note.Departure && f.Caveats == nil
	}
	if c := b.judged; c.Passed() && c.By.Default() && !c.Faulted() && !slices.ContainsFunc(shown, mayAdvise) {
		return ""
	}
	return b.RerunLine(shown.Remedies()...)
}

// baselineAdvice names the flags that add a run without faults, if the table of faults lacks one. If they would replace the
// plans of a spec file, they repeat those.
func (b *builder) baselineAdvice() string {
	needsNoAdvice := func(r *result.Result) bool {
		return r.Availability == nil || hasBaseline(r) || r.Availability.SurgesOnly || r.Settings().Crash != ""
	}
	if !b.hasFaultTable() || slices.ContainsFunc(b.all.Results, needsNoAdvice) {
		return ""
	}
	flags := []string{"--fault none"}
	if !slices.Contains(b.Suggest.Overridden, "fault") {
		return b.Style.Faint("To see the throughput lost, add " + flags[0] + ".\n")
	}
	for _, r := range b.all.Results {
		if flag := shell.Portable("--fault", r.Settings().Fault); !slices.Contains(flags, flag) {
			flags = append(flags, flag)
		}
	}
	return b.Style.Faint(b.Offer("To see the throughput lost, add", strings.Join(flags, " ")))
}
