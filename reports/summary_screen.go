package reports

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
)

// screen builds the parts of a summary around its body: the heading, the failures and the remarks.
type screen struct {
	*answer
	printer
	runs *runWriter
}

func newScreen(a *answer, p printer) *screen { return &screen{a, p, &runWriter{a.comparison, p}} }

// heading says which settings the runs share, and whether their checks passed. It
// leaves out the settings that are shown elsewhere.
func (a *screen) heading(elsewhere ...string) string {
	get := func(name string) string { v, _ := a.shared(name); return v }
	parts := []string{get("workload")}
	if d := distributionOf(a.results[0]); !a.skews && d != (keyDistribution{}) {
		parts = append(parts, keysLabel(d))
	}
	if n := get("clients"); n != "" && (get("rate") == "0" || get("rate") == "") {
		parts = append(parts, counted(n, "client"))
	}
	network := get("network")
	if strings.ContainsAny(network, "0123456789") { // a latency
		network = "network " + network
	}
	replication := get("replication")
	if replication == "none" {
		replication = "unreplicated"
	}
	parts = append(parts, a.runs.sharedLogic(), replication, network)
	parts = append(parts, a.runs.changed(append(elsewhere, "workload", "clients", "replication", "network")...)...)
	parts = append(parts, a.seeds(), a.missing())
	text := wrap(listed(parts), a.width, "  ")
	if !a.kept() {
		return text + "\n"
	}
	passed := a.style.Good(passedText(a.answer))
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := a.width - layout.Width(last) - layout.Width(passed); room >= 3 {
		return text + strings.Repeat(" ", room) + passed + "\n"
	}
	return text + "\n" + passed + "\n"
}

// rankingHeading names a ranking that is not the default, and a fault plan that all ranked runs share.
func (a *screen) rankingHeading(ranked *answer) string {
	if a.by.Default() {
		return ""
	}
	text := a.wrap(rankedByText(a.by))
	if plan, one := ranked.shared("fault"); one && plan != "" && slices.Contains(a.heads, "fault") {
		text += a.wrap("Fault plan: " + breakable(plan))
	}
	return text
}

// seeds says over how many seeds the figures are means, "" for one. Where runs are missing,
// some have fewer.
func (a *screen) seeds() string {
	least, most := len(a.results), 0
	for _, g := range a.seedGroups() {
		least, most = min(least, len(g.seeds)), max(most, len(g.seeds))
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
	n := a.results[0].missingRuns()
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n) + " of " + strconv.Itoa(n+len(a.results)+len(a.cut)) + " runs missing"
}

// failures has every run that failed, in full: nothing else matters then.
func (a *screen) failures() string {
	var failed []*Result
	for _, r := range a.results {
		if r.Verdict != VerdictOK {
			failed = append(failed, r)
		}
	}
	failed = append(failed, a.cut...)
	if failed == nil {
		return ""
	}
	c := &runWriter{a.with(failed), a.printer}
	return c.failedRuns() + c.noteLines(c.optionalNotes())
}

// remarks are the lines below the comparison. Other notes are left out if the failures include theirs.
func (a *screen) remarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.prose(a.runs.uncommitted()))
	if s := standardText(a.answer); s != "" {
		b.WriteString(a.wrap(s))
	}
	b.WriteString(a.starvation(level >= briefStarvation))
	if s := a.manyAttempts(); s != "" {
		b.WriteString(a.wrap(s))
	}
	if level < briefChecks || a.faulted() {
		b.WriteString(a.checkLines())
	}
	return b.String() + a.closingRemarks(notes, level)
}

// checkLines names the checks that passed and those that were skipped.
func (a *screen) checkLines() (text string) {
	for _, status := range []CheckStatus{CheckPassed, CheckSkipped} {
		if names := a.runs.checks(status); names != "" {
			text += a.wrap(names)
		}
	}
	return text
}

// closingRemarks are the caveats, the decisive notes, the first other note and the ways to see more.
func (a *screen) closingRemarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.prose(slices.Concat(a.runs.upperBoundAnomalies(boundsSentence(&a.bounds)), a.runs.caveats(), note.Texts(a.runs.decisiveNotes()), followerReadsNote(a.results))))
	if all := a.runs.optionalNotes(); len(all) > 0 && notes {
		b.WriteString(a.wrap(a.firstNote(all, level == briefAll)))
	}
	b.WriteString(a.style.Faint("All tables: --details    HTML report: --html FILE    JSON: --format json") + "\n")
	return b.String()
}

// firstNote shows the most important note, and explains the Doubt mark if any value has it.
func (a *screen) firstNote(all []Note, brief bool) string {
	const unsteady = unsteadyMark + " not in steady state"
	lead, text := "note: ", all[0].Text
	switch {
	case brief:
		lead, text = "", units.Quantity(uint64(len(all)), "note", "notes")+" on these results: see --details"
	case len(all) > 1:
		text += " " + unbroken("("+strconv.Itoa(len(all)-1)+" more in --details)")
	}
	switch {
	case !slices.ContainsFunc(a.scenes, scene.unsteady):
		return lead + text
	case !brief && all[0].Kind == note.Unsteady:
		return unsteady + ": " + text
	default:
		return unsteady + "; " + lead + text
	}
}

// followerReadsNote is the summary's line on the follower reads of all results together, if any.
func followerReadsNote(results []*Result) []string {
	if !slices.ContainsFunc(results, func(r *Result) bool { return r.FollowerReads != nil }) {
		return nil
	}
	var all FollowerReads
	for _, r := range results {
		if f := r.FollowerReads; f != nil {
			all.AtFollowers, all.AtLeaders = all.AtFollowers+f.AtFollowers, all.AtLeaders+f.AtLeaders
			all.StalenessMaxNS = max(all.StalenessMaxNS, f.StalenessMaxNS)
		}
	}
	if all.served() == 0 {
		return []string{"follower reads: none, since no transaction was declared read-only"}
	}
	stale := "none was stale"
	if all.StalenessMaxNS > 0 {
		stale = "up to " + units.Time(all.StalenessMaxNS) + " stale"
	}
	return []string{"follower reads: " + units.Share(all.followerShare()) + " served by followers; " + stale}
}
