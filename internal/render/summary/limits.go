package summary

import (
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/steady"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// Limit is the highest load that a search reached before its stop condition became true, for one protocol and
// one combination of settings.
type Limit struct {
	Load string // the setting that was raised: clients or rate
	// Carried is the highest load at which the condition was false, and Passed the lowest at which it was true.
	// Each is 0 if no such load was found. At and Beyond are the runs at those two loads.
	Carried, Passed int
	At, Beyond      []*result.Result
}

// LoadSearch is the outcome of raising the load until a condition becomes true.
type LoadSearch struct {
	Condition string             // as the user gave it
	Until     metric.Conjunction // its comparisons
	Limits    []Limit
	Runs      []*result.Result // all runs of the search
}

// Text returns the shared settings, any failures and the table of limits.
func (s *LoadSearch) Text(p prose.Printer) string {
	if len(s.Runs) == 0 {
		return ""
	}
	sc := newScreen(rank.Compare(rank.By{}, s.Runs), p)
	notes := (&runtext.Writer{Set: sc.With(s.atLimits()), Printer: p}).DecisiveNotes()
	notes = slices.DeleteFunc(notes, func(n result.Note) bool { return n.Category == note.Replication })
	return prose.Sections(sc.settingsLine(), sc.failures(), s.Table(p.Width), ranktext.OwnSettingLines(sc.Comparison, p.Width),
		p.Sentences(append(sc.runs.UpperBoundAnomalies(""), note.Texts(append(notes, runset.LibraryShare(sc.Results)...))...)),
		p.Style.Faint("All runs: --details    JSON: --format json")+"\n")
}

// atLimits returns the runs that stand for the limits.
func (s *LoadSearch) atLimits() (runs []*result.Result) {
	for _, l := range s.Limits {
		runs = append(runs, l.nearest()...)
	}
	return runs
}

// nearest returns the runs at the limit or, if no load was carried, at the lowest load.
func (l *Limit) nearest() []*result.Result {
	if len(l.At) == 0 {
		return l.Beyond
	}
	return l.At
}

// Table has a row for each limit, and the caveats of the runs at these limits.
func (s *LoadSearch) Table(width int) string {
	title := "Highest load before " + s.Condition + "\n"
	limits := slices.DeleteFunc(slices.Clone(s.Limits), func(l Limit) bool { return len(l.At)+len(l.Beyond) == 0 })
	if len(limits) == 0 {
		return title + "No run of the search finished.\n"
	}
	all := runtext.Writer{Set: runset.New(s.Runs, "seed", limits[0].Load)}
	g := all.Table("highest load", "throughput", "next load", "result at next load")
	g.Prose = 1
	for i := range limits {
		l := &limits[i]
		g.Add(append(all.QualifiedLabel(l.nearest()[0]), limitCells(l, s.Until)...)...)
	}
	p, caveats := prose.Printer{Width: width}, ranktext.CaveatsOf(rank.AtOwnLoads(limits[0].Load, s.atLimits()).Conclusion())
	return p.Sentences(caveattext.Sentences(caveats.Only(caveat.ClientLimit), nil)) + title + g.Text(width) +
		p.Sentences(caveattext.Sentences(caveats.Without(caveat.ClientLimit, caveat.Failed), nil))
}

func limitCells(l *Limit, until metric.Conjunction) []string {
	cells := []string{"none", "–"}
	if l.Carried > 0 {
		rate := 0.0
		for _, r := range l.At {
			rate += r.Throughput / float64(len(l.At))
		}
		cells = []string{units.Quantity(uint64(l.Carried), "client", "clients"), units.Rate(rate) + "/s"}
		if l.Load == "rate" {
			cells[0] = units.Count(uint64(l.Carried)) + " arrivals/s"
		}
	}
	if l.Passed == 0 {
		return append(cells, "–", "not tried; at the highest load, "+describeLoad(until, l.At))
	}
	return append(cells, units.Count(uint64(l.Passed)), describeLoad(until, l.Beyond))
}

// describeLoad gives the value of the metric, or the reason why the load is not sustained.
func describeLoad(until metric.Conjunction, runs []*result.Result) string {
	switch state := steady.Of(runs...); {
	case state.Failure != nil:
		return "run failed: " + label.Verdict(state.Failure.Verdict)
	case state.Saturated != nil:
		return "saturated at " + units.Rate(steady.CompletionRate(state.Saturated)) + "/s"
	case state.Kind == steady.TooShort:
		return "too short to tell if stable"
	case state.Kind == steady.Unstable:
		return "unstable (growing backlog)"
	}
	var values []string
	for _, x := range until {
		if metric.HiddenByOverload(x.Metric, runs...) {
			return runtext.Overload(runs...)
		}
		text := x.Metric.FormatUndefined()
		if v, defined := metric.Mean(x.Metric, runs); defined {
			text = prose.Unbroken(x.Metric.Format(v))
		}
		values = append(values, strings.ReplaceAll(x.Name, "_", " ")+" is "+text)
	}
	return strings.Join(values, ", ")
}
