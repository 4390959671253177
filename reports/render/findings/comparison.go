package findings

import (
	"reflect"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/caveattext"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// The kinds of finding that are neither caveats nor notes of a run.
const (
	incomplete          = gate.Incomplete        // runs are missing
	skippedChecks       = "skipped-checks"       // a run skipped a check
	isolationNote       = "isolation-check"      // the isolation check has a gap
	allowedAnomaly      = "allowed-anomaly"      // SQL transactions had an anomaly that their level allows
	noInterval          = "no-interval"          // a single run has no confidence interval for the ranked metric
	openWinner          = "open-winner"          // a map has cells that more seeds could decide
	undefinedStarvation = "undefined-starvation" // a starved share is undefined, or follows another rule than the others
	unequalThresholds   = "unequal-thresholds"   // the runs have very different starvation thresholds
	latencyBound        = "latency-bound"        // the load is so light that throughput reflects only latency
	noDeadline          = "no-deadline"          // goodput is ranked, and some runs have no deadline
	noIsolation         = "no-isolation"         // a protocol guarantees no isolation
	noEffect            = "no-effect"            // all values of a swept setting give the same runs
	baselineNotes       = "baseline-notes"       // the runs without faults have findings of their own
)

// Kinds lists these kinds.
var Kinds = []string{
	incomplete, skippedChecks, isolationNote, allowedAnomaly, noInterval, openWinner, undefinedStarvation, unequalThresholds,
	latencyBound, noDeadline, noIsolation, noEffect, baselineNotes,
}

// A Writer words findings. Its zero value does so for simulate run.
type Writer struct {
	Wording message.Renderer
	// Advise returns the end of a caveat's sentence for its remedy. If it is nil, that tells the reader to use the settings.
	Advise func(note.Changes) string
}

// Of returns the findings of a comparison. more has the caveats of any further rankings that the output shows.
func (w Writer) Of(c *rank.Comparison, more ...caveat.Caveat) List {
	if len(c.Configurations) == 0 {
		return nil
	}
	if measured, predicted := runset.Paired(c.Results); measured != nil { // A protocol does not compete with a prediction.
		more = append(more, caveat.ForMeasurement(caveatsOf(rank.Arrange(c.By, predicted)), predicted)...)
		c = rank.Arrange(c.By, append(measured, c.Interrupted...))
	}
	planned := c.OnlyFaulted().Results
	if !c.JudgedByFaults() || len(planned) == len(c.Results) {
		return append(w.ofRanked(c, more), w.OfRanking(c)...)
	}
	// Advice on a baseline, such as a longer warm-up, does not apply to the runs with faults.
	all, own := w.ofRanked(rank.Arrange(c.By, planned), more), 0
	for _, f := range w.ofRanked(c, nil) {
		if slices.ContainsFunc(all, func(o Finding) bool {
			return o.Kind == f.Kind && (reflect.DeepEqual(o.Note.Args, f.Note.Args) || o.Text == f.Text)
		}) {
			continue
		}
		if f.Severity == note.SeverityWarning {
			f.Severity = note.SeverityInfo
			own++
		}
		all = append(all, f)
	}
	if own > 0 {
		all.add(baselineNotes, note.SeverityWarning, w.Wording.Sprintf("%s on the runs without faults%v", units.Plural(own, "note"), message.CommandLineOnly(": see --details")))
	}
	return append(all, w.OfRanking(c)...)
}

func caveatsOf(c *rank.Comparison) caveat.List {
	return ranktext.CaveatsOf(c.Applicable().Conclusion())
}

// ofRanked is OfRuns with the severities that the notes have in a ranking.
func (w Writer) ofRanked(c *rank.Comparison, more caveat.List) List {
	all := w.OfRuns(c.Set, append(caveatsOf(c), more...))
	for i := range all {
		if f := &all[i]; f.Note.Kind != "" && f.Severity > note.SeverityDetail {
			f.Severity = c.SeverityOf(f.Note)
		}
	}
	return all
}

// OfRanking returns the findings that are about no single row.
func (w Writer) OfRanking(c *rank.Comparison) (all List) {
	if missing := ranktext.Missing(c); missing != "" {
		all.add(incomplete, note.SeverityCritical, "Incomplete: "+missing)
	}
	for _, text := range ranktext.SeedAdvice(c.Applicable(), w.Wording) {
		all = append(all, Finding{Kind: noInterval, Severity: note.SeverityWarning, Text: text, Remedy: note.Changes{}.Set("seed", "1..5")})
	}
	if n := c.OpenCells(); n > 0 {
		remedy := note.Changes{}.Set("seed", "auto")
		if !c.By.Default() { // A report may rank by another metric than its spec does.
			remedy = remedy.Set("metric", c.By.Metric().String())
		}
		text := w.Wording.Sprintf("Too little data at %s: %v adds seeds where needed", units.Plural(n, "point"), remedy.Message())
		all = append(all, Finding{Kind: openWinner, Severity: note.SeverityWarning, Text: text, Remedy: remedy})
	}
	class, undefined, unequal := metric.All, note.SeverityWarning, note.SeverityInfo
	if m := c.By.Metric(); m.CountsStarved() || m.CountsLate() {
		class, unequal = m.Class, note.SeverityWarning
	} else if result.HasDeadlines(c.Results...) { // The missed share takes the place of the starved share.
		undefined = note.SeverityInfo
	}
	all.add(undefinedStarvation, undefined, runtext.UndefinedStarvation(class, c.Results)...)
	if low, high, found := runset.UnequalThresholds(class, c.Results); found {
		all.add(unequalThresholds, unequal, w.Wording.Sprintf("Unequal thresholds: a request is late after %s in some runs, but after %s in others; to compare starvation, set %v and %v",
			units.Time(low), units.Time(high), message.Setting("starvation-after"), message.SettingValue("starvation-rule", result.RuleOvertaken)))
	}
	if names := c.WithoutEffect(); names != nil {
		all.add(noEffect, note.SeverityWarning, "No effect: all values of "+prose.JoinAnd(names)+" give identical runs")
	}
	all.add(latencyBound, note.SeverityWarning, ranktext.LatencyBound(c, w.Wording))
	all.add(noDeadline, note.SeverityWarning, ranktext.WithoutDeadline(c)...)
	all.add(noIsolation, note.SeverityWarning, w.runs(c.Set).UpperBoundAnomalies(ranktext.BoundsSentence(&c.Bounds))...)
	return all
}

// OfRuns returns the findings of runs that have the given caveats, and are not ranked.
func (w Writer) OfRuns(set *runset.Set, caveats caveat.List) List {
	notes := ofNotes(w.runs(set), caveats)
	all := w.OfCaveats(caveats, notes.Notes()...)
	all.add(skippedChecks, note.SeverityWarning, w.runs(set).Checks(result.CheckSkipped))
	return append(all, notes...)
}

// OfCaveats returns a finding for each kind of caveat, unless one of the notes supersedes it. The report of a search stores
// only caveats.
func (w Writer) OfCaveats(caveats caveat.List, notes ...note.Note) (all List) {
	for _, same := range caveattext.Stated(caveats, notes...) {
		c, advice := same[0], ""
		switch {
		case c.Advice == nil:
		case w.Advise != nil:
			advice = w.Advise(c.Advice)
		default:
			advice = "; " + w.Wording.Render(c.Advice.Advise("use"))
		}
		f := Finding{Kind: string(c.Kind), Severity: caveattext.Severity(same), Scope: caveattext.Scope(same), Remedy: c.Advice, Text: caveattext.Sentence(same, w.Wording, advice)}
		if c.Scope != "" {
			f.advice = input.Printable(advice)
		}
		all = append(all, f)
	}
	return all
}

func (w Writer) runs(set *runset.Set) *runtext.Writer {
	return &runtext.Writer{Set: set, Printer: prose.Printer{Wording: w.Wording}}
}

// add appends a finding for each text that is not empty.
func (l *List) add(kind string, severity note.Severity, texts ...string) {
	for _, text := range texts {
		if text != "" {
			*l = append(*l, Finding{Kind: kind, Severity: severity, Text: text})
		}
	}
}
