package summary

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// Limits returns the summary of a search for load limits: the shared settings, any failures and the table. The table is
// that of LimitsTable, or the one that an earlier release has stored.
func Limits(s *loadlimit.Report, table string, p prose.Printer) string {
	if len(s.Runs) == 0 {
		return ""
	}
	c := rank.Compare(rank.By{}, s.Runs)
	var d Document
	d.Facts, d.Passed = settingsLine(c, false)
	return prose.Sections(d.factsText(p), failures(c, p), table, ranktext.OwnSettings(c).Text(p),
		p.Style.Faint("All runs: --details    JSON: --format json")+"\n")
}

// LimitsTable has a row for each limit, and the findings of the runs at these limits.
func LimitsTable(s *loadlimit.Report, width int) string {
	title := "Highest load before " + s.Condition + "\n"
	limits := slices.DeleteFunc(slices.Clone(s.Limits), func(l loadlimit.Limit) bool { return len(l.At)+len(l.Beyond) == 0 })
	if len(limits) == 0 {
		return title + "No run of the search finished.\n"
	}
	limits = skewFirst(limits, func(l loadlimit.Limit) *result.Result { return l.Nearest()[0] })
	by := rank.By{}.For(s.Runs)
	all := runtext.Writer{Set: runset.New(s.Runs, "seed", limits[0].Load)}
	heads, method := []string{"highest load", by.Metric().Title(), "next load", "result at next load"}, []string(nil)
	var confirmed metric.Conjunction // the comparisons that have a column
	if at := slices.IndexFunc(limits, func(l loadlimit.Limit) bool { return l.Confirmed != nil }); at >= 0 {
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
		g.Add(slices.Concat(all.QualifiedLabel(l.Nearest()[0]), carriedCells(l, by), confirmedCells(l, confirmed), passedCells(l, s.Until))...)
	}
	p := prose.Printer{Width: width}
	critical, warnings := findings.Writer{}.Of(rank.AtOwnLoads(limits[0].Load, s.AtLimits())).Beside(finding.Failed).Lines(finding.Warning)
	return p.Sentences(critical) + title + g.Text(width) + p.Sentences(append(method, warnings...))
}

func carriedCells(l *loadlimit.Limit, by rank.By) []string {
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

func confirmedCells(l *loadlimit.Limit, until metric.Conjunction) (cells []string) {
	for i, x := range until {
		cell := "–"
		if l.Confirmed != nil && l.Confirmed[i].Known() {
			cell = prose.Unbroken(x.Metric.Format(l.Confirmed[i].Mean) + " ± " + x.Metric.Format(l.Confirmed[i].Half))
		}
		cells = append(cells, cell)
	}
	return cells
}

func passedCells(l *loadlimit.Limit, until metric.Conjunction) []string {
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
