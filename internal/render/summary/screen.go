package summary

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// screen builds the parts of a summary around its body: the heading, the failures and the remarks.
type screen struct {
	*rank.Comparison
	prose.Printer
	runs *runtext.Writer
}

func newScreen(a *rank.Comparison, p prose.Printer) *screen {
	return &screen{a, p, &runtext.Writer{Set: a.Set, Printer: p}}
}

// heading says which settings the runs share, and whether their checks passed. It
// leaves out the settings that are shown elsewhere.
func (a *screen) heading(elsewhere ...string) string {
	get := func(name string) string { v, _ := a.Shared(name); return v }
	parts := []string{get("workload")}
	if d := runset.DistributionOf(a.Results[0]); !a.VariesKeys && d != (runset.Distribution{}) {
		parts = append(parts, label.Keys(d))
	}
	if n := get("clients"); n != "" && (get("rate") == "0" || get("rate") == "") {
		parts = append(parts, prose.Counted(n, "client"))
	}
	network := get("network")
	if strings.ContainsAny(network, "0123456789") { // a latency
		network = "network " + network
	}
	replication := get("replication")
	if replication == "none" {
		replication = "unreplicated"
	}
	parts = append(parts, a.runs.SharedLogic(), replication, network)
	parts = append(parts, a.runs.NonDefaultSettings(append(elsewhere, "workload", "clients", "replication", "network")...)...)
	parts = append(parts, a.seeds(), a.missing())
	text := prose.Wrap(prose.DotList(parts), a.Width, "  ")
	if !a.Passed() {
		return text + "\n"
	}
	passed := a.Style.Good(ranktext.Passed(a.Comparison))
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := a.Width - layout.Width(last) - layout.Width(passed); room >= 3 {
		return text + strings.Repeat(" ", room) + passed + "\n"
	}
	return text + "\n" + passed + "\n"
}

// rankingHeading names a ranking that is not the default, and a fault plan that all ranked runs share.
func (a *screen) rankingHeading(ranked *rank.Comparison) string {
	if a.By.Default() {
		return ""
	}
	text := a.Wrap(ranktext.RankedBy(a.By))
	if plan, one := ranked.Shared("fault"); one && plan != "" && slices.Contains(a.Swept, "fault") {
		text += a.Wrap("Fault plan: " + breakable(plan))
	}
	return text
}

// seeds says over how many seeds the figures are means, "" for one. Where runs are missing,
// some have fewer.
func (a *screen) seeds() string {
	least, most := len(a.Results), 0
	for _, g := range a.SeedGroups() {
		least, most = min(least, len(g.Seeds)), max(most, len(g.Seeds))
	}
	switch {
	case most < 2:
		return ""
	case least < most:
		return "mean of " + strconv.Itoa(least) + " to " + strconv.Itoa(most) + " seeds"
	default:
		return "mean of " + strconv.Itoa(most) + " seeds"
	}
}

// missing says how many runs of the comparison are not there, "" for none.
func (a *screen) missing() string {
	n := a.Results[0].MissingRuns()
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n) + " of " + strconv.Itoa(n+len(a.Results)+len(a.Interrupted)) + " runs missing"
}

// failures has every run that failed, in full: nothing else matters then.
func (a *screen) failures() string {
	var failed []*result.Result
	for _, r := range a.Results {
		if r.Verdict != result.VerdictOK {
			failed = append(failed, r)
		}
	}
	failed = append(failed, a.Interrupted...)
	if failed == nil {
		return ""
	}
	c := &runtext.Writer{Set: a.With(failed), Printer: a.Printer}
	return c.FailedRuns() + c.NoteLines(c.OptionalNotes())
}

// remarks are the lines below the comparison. Other notes are left out if the failures include theirs.
func (a *screen) remarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.Sentences(a.runs.Uncommitted()))
	if s := ranktext.Standard(a.Comparison); s != "" {
		b.WriteString(a.Wrap(s))
	}
	b.WriteString(a.starvation(level >= briefStarvation))
	if s := a.manyAttempts(); s != "" {
		b.WriteString(a.Wrap(s))
	}
	if level < briefChecks || a.Faulted() {
		b.WriteString(a.checkLines())
	}
	return b.String() + a.closingRemarks(notes, level)
}

// checkLines names the checks that passed and those that were skipped.
func (a *screen) checkLines() (text string) {
	for _, status := range []result.CheckStatus{result.CheckPassed, result.CheckSkipped} {
		if names := a.runs.Checks(status); names != "" {
			text += a.Wrap(names)
		}
	}
	return text
}

// closingRemarks are the caveats, the decisive notes, the first other note and the ways to see more.
func (a *screen) closingRemarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.Sentences(slices.Concat(a.runs.UpperBoundAnomalies(ranktext.BoundsSentence(&a.Bounds)), a.runs.Caveats(), note.Texts(a.runs.DecisiveNotes()), followerReadsNote(a.Results))))
	if all := a.runs.OptionalNotes(); len(all) > 0 && notes {
		b.WriteString(a.Wrap(a.firstNote(all, level == briefAll)))
	}
	b.WriteString(a.Style.Faint("All tables: --details    HTML report: --html FILE    JSON: --format json") + "\n")
	return b.String()
}

// firstNote shows the most important note, and explains the Doubt mark if any value has it.
func (a *screen) firstNote(all []result.Note, brief bool) string {
	const unsteady = prose.UnsteadyMark + " not in steady state"
	lead, text := "note: ", all[0].Text
	switch {
	case brief:
		lead, text = "", units.Quantity(uint64(len(all)), "note", "notes")+" on these results: see --details"
	case len(all) > 1:
		text += " " + prose.Unbroken("("+strconv.Itoa(len(all)-1)+" more in --details)")
	}
	switch {
	case !slices.ContainsFunc(a.Configurations, rank.Configuration.Unsteady):
		return lead + text
	case !brief && all[0].Kind == note.Unsteady:
		return unsteady + ": " + text
	default:
		return unsteady + "; " + lead + text
	}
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
