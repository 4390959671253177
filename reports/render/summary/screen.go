package summary

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// screen builds the parts of a summary around its body: the heading, the failures and the remarks.
type screen struct {
	*rank.Comparison
	prose.Printer
	runs  *runtext.Writer
	found findings.List // stated in the heading and the remarks
}

// newScreen returns a screen without findings.
func newScreen(c *rank.Comparison, p prose.Printer) *screen {
	return &screen{Comparison: c, Printer: p, runs: &runtext.Writer{Set: c.Set, Printer: p}}
}

// find sets the findings, for a layout that describes the failed runs and sets the weaker rows apart.
func (s *screen) find(more ...finding.Caveat) *screen {
	s.found = findings.Writer{Wording: s.Wording}.Of(s.Comparison, more...).Beside(finding.Failed)
	if slices.ContainsFunc(s.Rows(), func(v rank.Variant) bool { return v.Serializable() }) { // Otherwise they compete with each other.
		s.found = s.found.Beside(finding.Weaker)
	}
	return s
}

// of returns a screen with the same findings, for some of the runs or another printer.
func (s *screen) of(c *rank.Comparison, p prose.Printer) *screen {
	return &screen{c, p, &runtext.Writer{Set: c.Set, Printer: p}, s.found}
}

// heading returns the line of settings, followed by the critical findings.
func (s *screen) heading(elsewhere ...string) string {
	critical, _ := s.found.Lines(finding.Warning)
	return s.settingsLine(elsewhere...) + s.Sentences(critical)
}

// settingsLine says which settings the runs share, and whether their checks passed. It
// leaves out the settings that are shown elsewhere.
func (s *screen) settingsLine(elsewhere ...string) string {
	get := func(name string) string { v, _ := s.Shared(name); return v }
	parts := []string{get("workload")}
	if d := runset.DistributionOf(s.Results[0]); !s.VariesKeys && d != (runset.Distribution{}) {
		parts = append(parts, label.Keys(d))
	}
	if n := get("clients"); n == result.PeakLoad {
		parts = append(parts, strings.TrimSuffix("peak load with "+get("subject-to"), " with "))
	} else if lowest, highest := runset.ClientRange(s.Results); n != "" && lowest < highest {
		parts = append(parts, fmt.Sprintf("%d to %d clients", lowest, highest))
	} else if n != "" {
		parts = append(parts, prose.Counted(runset.Clients(s.Results[0]), "client"))
	}
	network := s.runs.SharedNetwork()
	if strings.ContainsAny(network, "0123456789") { // a latency, not the name of a network
		network = "network " + network
	}
	replication := s.runs.Replication(get("replication"))
	if replication == "none" {
		replication = "unreplicated"
	}
	for _, n := range runset.LibraryShare(s.Results) {
		replication = fmt.Sprintf("raft (exact model in %d of %d runs)", n.Args.Total-n.Args.Count, n.Args.Total)
	}
	parts = append(parts, s.runs.SharedLogic(), replication, network)
	parts = append(parts, s.runs.NonDefaultSettings(append(elsewhere, "workload", "clients", "subject-to", "replication", "regions", "network")...)...)
	parts = append(parts, s.seeds())
	text := prose.Wrap(prose.DotList(parts), s.Width, "  ")
	if !s.Passed() {
		return text + "\n"
	}
	passed := s.Style.Good(ranktext.Passed(s.Comparison))
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := s.Width - layout.Width(last) - layout.Width(passed); room >= 3 {
		return text + strings.Repeat(" ", room) + passed + "\n"
	}
	return text + "\n" + passed + "\n"
}

// rankingHeading names a ranking that is not the default, and a fault plan that all ranked runs share.
func (s *screen) rankingHeading(ranked *rank.Comparison) string {
	if s.By.Default() {
		return ""
	}
	text := s.Wrap(ranktext.RankedBy(s.By))
	if plan, one := ranked.Shared("fault"); one && plan != "" && slices.Contains(s.Swept, "fault") {
		text += s.Wrap("Fault plan: " + breakable(plan))
	}
	if !s.By.Metric().Faults {
		text += s.Sentences(ranktext.Unavailability(ranked))
	}
	return text
}

// seeds states the number of seeds that the means cover, or returns "" for one. It states a range if
// some runs are missing.
func (s *screen) seeds() string {
	least, most := len(s.Results), 0
	for _, g := range s.SeedGroups() {
		least, most = min(least, len(g.Seeds)), max(most, len(g.Seeds))
	}
	unit := " seeds"
	if runset.IsRepeated(s.Results) {
		unit = " measurements"
	}
	switch {
	case most < 2:
		return ""
	case least < most:
		return "mean of " + strconv.Itoa(least) + " to " + strconv.Itoa(most) + unit
	default:
		return "mean of " + strconv.Itoa(most) + unit
	}
}

// failures describes every failed or interrupted run in full, regardless of the size of the screen.
func (s *screen) failures() string {
	var failed []*result.Result
	for _, r := range s.Results {
		if r.Verdict != result.VerdictOK {
			failed = append(failed, r)
		}
	}
	failed = append(failed, s.Interrupted...)
	if failed == nil {
		return ""
	}
	w := &runtext.Writer{Set: s.With(failed), Printer: s.Printer}
	return w.FailedRuns()
}

// remarks returns the lines below the body: further results, and then the closing remarks.
func (s *screen) remarks() string {
	return s.phaseTable() + s.classTables() + s.Sentences([]string{ranktext.Standard(s.Comparison)}) + s.victims() + s.Sentences([]string{s.manyAttempts()}) + s.closingRemarks()
}

// closingRemarks returns the findings that are not in the heading, and the flags that show more.
func (s *screen) closingRemarks() string {
	_, warnings := s.found.Lines(finding.Warning)
	text := s.Sentences(append(followerReadsNote(s.Results), warnings...))
	last := "JSON: --format json"
	if worst, in := s.WorstStarvation(); in != nil && worst.Run.Measured == nil && s.Suggest.Accepts("follow") {
		last = "Trace: --follow worst"
	}
	if slices.ContainsFunc(s.Configurations, rank.Configuration.Unsteady) && !s.JudgedByFaults() {
		last = prose.UnsteadyMark + " not in steady state"
	}
	text += s.Style.Faint("All tables: --details    HTML report: --html FILE    "+last) + "\n"
	// If the summary may suggest a setting, the reader of stored results needs the command that takes it.
	shown := s.found.From(finding.Warning)
	mayAdvise := func(f findings.Finding) bool {
		return f.Remedy != nil || f.Note.Category != note.Departure && f.Caveats == nil
	}
	if !s.Passed() || !s.By.Default() || s.Faulted() || slices.ContainsFunc(shown, mayAdvise) {
		text += s.RerunLine(shown.Remedies()...)
	}
	return text
}

// followerReadsNote is the summary's line on the follower reads of all results together, if any.
func followerReadsNote(results []*result.Result) []string {
	if !slices.ContainsFunc(results, func(r *result.Result) bool { return r.FollowerReads != nil }) {
		return nil
	}
	var all result.FollowerReads
	for _, r := range results {
		if f := r.FollowerReads; f != nil {
			all.AtFollowers, all.AtLeaders = all.AtFollowers+f.AtFollowers, all.AtLeaders+f.AtLeaders
			all.StalenessMaxNS = max(all.StalenessMaxNS, f.StalenessMaxNS)
		}
	}
	if all.Served() == 0 {
		return []string{"follower reads: none, since no transaction was declared read-only"}
	}
	stale := "none was stale"
	if all.StalenessMaxNS > 0 {
		stale = "up to " + units.Time(all.StalenessMaxNS) + " stale"
	}
	return []string{"follower reads: " + units.Share(all.FollowerShare()) + " served by followers; " + stale}
}
