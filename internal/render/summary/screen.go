package summary

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/render/caveattext"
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
	// caveats are stated in the heading and the remarks. A layout removes the kinds that its body shows.
	caveats caveat.List
}

func newScreen(c *rank.Comparison, p prose.Printer) *screen {
	return &screen{c, p, &runtext.Writer{Set: c.Set, Printer: p}, ranktext.CaveatsOf(c.Applicable().Conclusion()).Distinct()}
}

// of returns a screen with the same caveats, for some of the runs or another printer.
func (s *screen) of(c *rank.Comparison, p prose.Printer) *screen {
	return &screen{c, p, &runtext.Writer{Set: c.Set, Printer: p}, s.caveats}
}

// heading returns the line of settings, followed by any limit of the harness, which the reader must know first.
func (s *screen) heading(elsewhere ...string) string {
	return s.settingsLine(elsewhere...) + s.Sentences(caveattext.Sentences(s.caveats.Only(caveat.ClientLimit), s.Wording))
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
	} else if n != "" {
		parts = append(parts, prose.Counted(n, "client"))
	}
	network := s.runs.SharedNetwork()
	if strings.ContainsAny(network, "0123456789") { // a latency, not the name of a network
		network = "network " + network
	}
	replication := get("replication")
	if replication == "none" {
		replication = "unreplicated"
	}
	for _, n := range runset.LibraryShare(s.Results) {
		replication = fmt.Sprintf("raft (exact model in %d of %d runs)", n.Args.Total-n.Args.Count, n.Args.Total)
	}
	parts = append(parts, s.runs.SharedLogic(), replication, network)
	parts = append(parts, s.runs.NonDefaultSettings(append(elsewhere, "workload", "clients", "subject-to", "replication", "regions", "network")...)...)
	parts = append(parts, s.seeds(), s.missing())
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

// missing states how many runs of the comparison are missing, or returns "".
func (s *screen) missing() string {
	n := s.Results[0].MissingRuns()
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n) + " of " + strconv.Itoa(n+len(s.Results)+len(s.Interrupted)) + " runs missing"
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
	return w.FailedRuns() + w.NoteLines(w.OptionalNotes())
}

// remarks returns the lines below the body. The caller passes notes as false if the description of the failures
// already includes the optional notes.
func (s *screen) remarks(notes bool) string {
	var b strings.Builder
	b.WriteString(s.Sentences(ranktext.SeedAdvice(s.Comparison, s.Wording)))
	b.WriteString(s.caveatLines(notes))
	if text := ranktext.Standard(s.Comparison); text != "" {
		b.WriteString(s.Wrap(text))
	}
	b.WriteString(s.starvation())
	b.WriteString(s.Sentences([]string{ranktext.LatencyBound(s.Comparison, s.Wording)}))
	if text := s.manyAttempts(); text != "" {
		b.WriteString(s.Wrap(text))
	}
	return b.String() + s.skippedChecks() + s.closingRemarks(notes)
}

// caveatLines states the caveats that are not in the heading, the failures or the closing remarks.
func (s *screen) caveatLines(notes bool) string {
	rest := s.caveats.Without(caveat.ClientLimit, caveat.Failed, caveat.Async)
	if all := s.optionalNotes(); notes && len(all) > 0 {
		rest = rest.Without(caveat.Unsteady) // see firstNote
		if isShortWindow(all[0]) {
			rest = rest.Without(caveat.ShortWindow)
		}
	}
	return s.Sentences(caveattext.Sentences(rest, s.Wording))
}

// optionalNotes leaves out what a caveat says: the state of runs in which a class never commits, and rejected arrivals.
func (s *screen) optionalNotes() []result.Note {
	rejected := slices.ContainsFunc(s.caveats, func(c caveat.Caveat) bool { return c.Rejected > 0 })
	return slices.DeleteFunc(s.runs.OptionalNotes(caveat.MissingClass), func(n result.Note) bool { return rejected && n.Kind == note.ArrivalsRejected })
}

func isShortWindow(n result.Note) bool {
	return n.Kind == note.WarmupTooShort || n.Kind == note.WindowTooShort
}

// skippedChecks qualifies the heading, which says that the checks passed.
func (s *screen) skippedChecks() string {
	return s.Sentences([]string{s.runs.Checks(result.CheckSkipped)})
}

// closingRemarks returns the caveats, the notes that are needed to interpret the results, the first optional
// note, and the flags that show more.
func (s *screen) closingRemarks(notes bool) string {
	var b strings.Builder
	shown := s.decisiveNotes("--details")
	b.WriteString(s.Sentences(slices.Concat(ranktext.WithoutDeadline(s.Comparison), s.runs.UpperBoundAnomalies(ranktext.BoundsSentence(&s.Bounds)), s.runs.Caveats(), note.Texts(shown), followerReadsNote(s.Results))))
	if all := s.optionalNotes(); len(all) > 0 && notes {
		b.WriteString(s.Wrap(s.firstNote(all)))
		shown = slices.Concat(all[:1], shown)
	}
	last := "JSON: --format json"
	if worst, in := s.WorstStarvation(); in != nil && worst.Run.Measured == nil && s.Suggest.Accepts("follow") {
		last = "Trace: --follow worst"
	}
	b.WriteString(s.Style.Faint("All tables: --details    HTML report: --html FILE    "+last) + "\n")
	if s.mayAdvise(shown) {
		b.WriteString(s.RerunLine(shown...))
	}
	return b.String()
}

// mayAdvise reports whether a summary with these notes may suggest a setting. The reader of stored results then needs the
// command that takes it.
func (s *screen) mayAdvise(shown []result.Note) bool {
	plain := s.Passed() && s.By.Default() && !s.Faulted() && s.undefinedStarvation() == nil
	return !plain || ranktext.LatencyBound(s.Comparison, nil) != "" ||
		slices.ContainsFunc(s.caveats, func(c caveat.Caveat) bool { return c.Advice != note.Changes{} }) ||
		slices.ContainsFunc(shown, func(n result.Note) bool { return n.Category != note.Departure })
}

// decisiveNotes returns the notes that are needed to interpret the results, without what the table already says.
// It keeps only the departures that can change the ranking. Several become one note, which names their protocols and
// says where the details are.
func (s *screen) decisiveNotes(details string) (shown []result.Note) {
	withoutPeak := func(r *result.Result) bool { return r.Peak == nil }
	hasLimitColumn := listsPeaks(s.Comparison) && !slices.ContainsFunc(s.Results, withoutPeak)
	var departures []result.Note
	var protocols []string
	for _, n := range s.runs.DecisiveNotes() {
		switch {
		case n.Kind == note.DesignDeparture && !s.DependsOn(n):
		case n.Kind == note.DesignDeparture:
			departures = append(departures, n)
			protocols = append(protocols, n.Args.Protocol)
		case n.Category == note.Bottleneck && hasLimitColumn:
		case n.Kind == note.AdmissionSaturated && slices.Contains(s.Swept, "mpl"): // the table shows what the limit costs
		case n.Kind == note.LibraryRuns: // the model gives the same results
		default:
			shown = append(shown, n)
		}
	}
	if len(departures) < 2 {
		return append(shown, departures...)
	}
	text := strconv.Itoa(len(departures)) + " departures from published designs (" + strings.Join(slices.Compact(protocols), ", ") + "): " + prose.Unbroken("see "+details)
	return append(shown, result.Note{Kind: note.Other, Category: note.Departure, Text: text})
}

// firstNote shows the most important note. If any value is marked as not in steady state, it also explains that
// mark.
func (s *screen) firstNote(all []result.Note) string {
	const unsteady = prose.UnsteadyMark + " not in steady state"
	lead, text := "note: ", all[0].Text
	if isShortWindow(all[0]) {
		lead = caveattext.Mark(caveat.ShortWindow) + ": "
	}
	if len(all) > 1 {
		text += " " + prose.Unbroken("("+strconv.Itoa(len(all)-1)+" more in --details)")
	}
	switch {
	case !slices.ContainsFunc(s.Configurations, rank.Configuration.Unsteady):
		return lead + text
	case all[0].Kind == note.Unsteady:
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
