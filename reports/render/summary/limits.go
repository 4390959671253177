package summary

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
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
	// Confirmed is nil unless the runs of At have fresh seeds, which the search for the boundary did not use. It then
	// has the 95% confidence interval of each metric of the condition in these runs.
	Confirmed []result.Interval
	// Provisional says that the search was interrupted before it had established Carried.
	Provisional bool
}

// Undecided reports whether the search ended without confirming any load, although the condition was false at some.
func (l Limit) Undecided() bool { return l.Carried == 0 && l.Passed > 1 && !l.Provisional }

// LoadSearch is the outcome of raising the load until a condition becomes true.
type LoadSearch struct {
	Condition string             // as the user gave it
	Until     metric.Conjunction // its comparisons
	Limits    []Limit
	Runs      []*result.Result // those on the given seeds, and any others that failed
}

// Text returns the shared settings, any failures and the table of limits.
func (s *LoadSearch) Text(p prose.Printer) string { return s.TextAround(s.Table(p.Width), p) }

// TextAround is like Text, with the given table.
func (s *LoadSearch) TextAround(table string, p prose.Printer) string {
	if len(s.Runs) == 0 {
		return ""
	}
	sc := newScreen(rank.Compare(rank.By{}, s.Runs), p)
	return prose.Sections(sc.settingsLine(), sc.failures(), table, ranktext.OwnSettingLines(sc.Comparison, p.Width),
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

// Table has a row for each limit, and the findings of the runs at these limits.
func (s *LoadSearch) Table(width int) string {
	title := "Highest load before " + s.Condition + "\n"
	limits := slices.DeleteFunc(slices.Clone(s.Limits), func(l Limit) bool { return len(l.At)+len(l.Beyond) == 0 })
	if len(limits) == 0 {
		return title + "No run of the search finished.\n"
	}
	limits = skewFirst(limits, func(l Limit) *result.Result { return l.nearest()[0] })
	by := rank.By{}.For(s.Runs)
	all := runtext.Writer{Set: runset.New(s.Runs, "seed", limits[0].Load)}
	heads, method := []string{"highest load", by.Metric().Title(), "next load", "result at next load"}, []string(nil)
	var confirmed metric.Conjunction // the comparisons that have a column
	if at := slices.IndexFunc(limits, func(l Limit) bool { return l.Confirmed != nil }); at >= 0 {
		confirmed, heads = s.Until, heads[:2]
		for _, x := range confirmed {
			heads = append(heads, nameOf(x))
		}
		heads = append(heads, "too high", "result there")
		method = []string{"Each highest load is confirmed on " + units.Plural(len(limits[at].At), "fresh seed") +
			", with 95% confidence intervals. Any load between it and the one that is too high is undecided."}
	}
	g := all.Table(heads...)
	g.Prose = 1
	for i := range limits {
		l := &limits[i]
		g.Add(slices.Concat(all.QualifiedLabel(l.nearest()[0]), l.carriedCells(by), l.confirmedCells(confirmed), l.passedCells(s.Until))...)
	}
	p := prose.Printer{Width: width}
	critical, warnings := findings.Writer{}.Of(rank.AtOwnLoads(limits[0].Load, s.atLimits())).Beside(caveat.Failed).Lines(note.SeverityWarning)
	return p.Sentences(critical) + title + g.Text(width) + p.Sentences(append(method, warnings...))
}

// Records returns the limits as a result file has them.
func (s *LoadSearch) Records() (records []result.LoadLimit) {
	for _, l := range s.Limits {
		if len(l.nearest()) == 0 {
			continue
		}
		run := l.nearest()[0]
		record := result.LoadLimit{
			Protocol: run.Settings().ProtocolLabel, Row: run.Row, Settings: map[string]string{},
			Setting: l.Load, Load: l.Carried, TooHigh: l.Passed, Confirmed: l.Confirmed != nil,
		}
		for _, name := range runset.New(s.Runs, "seed", l.Load).Columns() {
			if value := run.Setting(name); value != "" && name != "protocol" && name != "seed" {
				record.Settings[name] = value
			}
		}
		for _, r := range l.At {
			record.Commands = append(record.Commands, r.Command)
		}
		for _, r := range l.Beyond {
			record.TooHighCommands = append(record.TooHighCommands, r.Command)
		}
		for i, value := range l.Confirmed {
			if value.Known() {
				m := s.Until[i].Metric
				record.Figures = append(record.Figures, result.SeedFigure{Class: m.Class, Metric: m.Name, Mean: value})
			}
		}
		records = append(records, record)
	}
	return records
}

func (l *Limit) carriedCells(by rank.By) []string {
	if l.Carried == 0 && l.Provisional {
		return []string{"not yet known", "–"}
	}
	if l.Undecided() {
		return []string{"inconclusive", "–"}
	}
	if l.Carried == 0 {
		return []string{"none", "–"}
	}
	load := units.Plural(l.Carried, "client")
	if l.Load == "rate" {
		load = strconv.Itoa(l.Carried) + " arrivals/s"
	}
	if l.Provisional {
		load += " (unconfirmed)"
	}
	rate, _ := metric.Mean(by.Metric(), l.At) // every run has a throughput and a goodput
	return []string{load, units.Rate(rate) + "/s"}
}

func (l *Limit) confirmedCells(until metric.Conjunction) (cells []string) {
	for i, x := range until {
		cell := "–"
		if l.Confirmed != nil && l.Confirmed[i].Known() {
			cell = prose.Unbroken(x.Metric.Format(l.Confirmed[i].Mean) + " ± " + x.Metric.Format(l.Confirmed[i].Half))
		}
		cells = append(cells, cell)
	}
	return cells
}

func (l *Limit) passedCells(until metric.Conjunction) []string {
	if l.Passed == 0 {
		return []string{"–", "not tried; at the highest load, " + describeLoad(until, l.At)}
	}
	return []string{strconv.Itoa(l.Passed), describeLoad(until, l.Beyond)}
}

func nameOf(x metric.Comparison) string { return strings.ReplaceAll(x.Name, "_", " ") }

// describeLoad gives the value of the metric, or the reason why the load is not sustained.
func describeLoad(until metric.Conjunction, runs []*result.Result) string {
	switch state := steady.Under(until, runs...); {
	case state.Failure != nil:
		return "run failed: " + label.Verdict(state.Failure.Verdict)
	case state.Has(outcome.Collapse | outcome.OverCapacity):
		return state.Kind()
	case state.Saturated != nil:
		return "saturated at " + units.Rate(steady.CompletionRate(state.Saturated)) + "/s"
	case state.Has(outcome.TooShort):
		return "too short to tell if stable"
	case state.Has(outcome.Unstable):
		return "unstable (growing backlog)"
	}
	var values []string
	for _, x := range until {
		for _, r := range runs {
			if why := gate.Against(x.Negated(), r); why.LastingBias() {
				return runtext.Biased(x.Metric, r, why.Bias)
			}
		}
		text := x.Metric.FormatUndefined()
		if v, defined := metric.Mean(x.Metric, runs); defined {
			text = prose.Unbroken(x.Metric.Format(v))
		}
		values = append(values, nameOf(x)+" is "+text)
	}
	return strings.Join(values, ", ")
}
