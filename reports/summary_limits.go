package reports

import (
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/units"
)

// Limit is the highest load at which a condition does not hold, for one protocol and one
// combination of settings.
type Limit struct {
	Load            string // the setting that is the load: clients or rate
	Carried, Passed int    // the highest load found without the condition, the lowest with it; 0: none
	At, Beyond      []*Result
}

// loadSearch is the outcome of a search for the highest load before a condition holds.
type loadSearch struct {
	condition string             // as the user gave it
	until     metric.Conjunction // its comparisons
	limits    []Limit
	runs      []*Result // all runs of the search
}

// text returns the shared settings, any failures and the table of limits.
func (s *loadSearch) text(p printer) string {
	if len(s.runs) == 0 {
		return ""
	}
	a := newScreen(newAnswer(rankBy{}, s.runs), p)
	return sections(a.heading(), a.failures(), s.table(p.width), ownSettingLines(a.answer, p.width), p.prose(a.runs.upperBoundAnomalies("")),
		p.style.Faint("All runs: --details    JSON: --format json")+"\n")
}

// table has a row for each limit.
func (s *loadSearch) table(width int) string {
	title := "Highest load before " + s.condition + "\n"
	limits := slices.DeleteFunc(slices.Clone(s.limits), func(l Limit) bool { return len(l.At)+len(l.Beyond) == 0 })
	if len(limits) == 0 {
		return title + "No run of the search finished.\n"
	}
	all := runWriter{comparison: newComparison(s.runs)}
	all.vary = slices.DeleteFunc(all.vary, func(n string) bool { return n == "seed" || n == limits[0].Load })
	g := all.grid("highest load", "throughput", "next load", "result at next load")
	g.Prose = 1
	for i := range limits {
		l := &limits[i]
		g.Add(append(all.qualifiedLabel(slices.Concat(l.At, l.Beyond)[0]), limitCells(l, s.until)...)...)
	}
	return title + g.Text(width)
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
func describeLoad(until metric.Conjunction, runs []*Result) string {
	for _, r := range runs {
		switch overloadOf(r) {
		case runFailed:
			return "run failed: " + verdictLabel(r.Verdict)
		case saturated:
			return "saturated at " + units.Rate(completionRate(r)) + "/s"
		case growingBacklog:
			return "unstable (growing backlog)"
		case sustained:
		}
	}
	var values []string
	for _, x := range until {
		text := "undefined"
		if v, defined := metric.Mean(x.Metric, runs); defined {
			text = unbroken(x.Metric.Format(v))
		}
		values = append(values, strings.ReplaceAll(x.Name, "_", " ")+" is "+text)
	}
	return strings.Join(values, ", ")
}
