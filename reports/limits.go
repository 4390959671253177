package reports

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
)

// Limit is the highest load at which a condition does not hold, for one protocol and one
// combination of settings.
type Limit struct {
	Load            string // the setting that is the load: clients or rate
	Carried, Passed int    // the highest load found without the condition, the lowest with it; 0: none
	At, Beyond      []*Result
}

// WriteLimits writes LimitsText to w.
func WriteLimits(w io.Writer, c *Condition, limits []Limit, results []*Result, width int) error {
	_, err := io.WriteString(w, limitsText(layout.StylerFor(w), c, limits, results, width))
	return err
}

// LimitsText returns the shared settings, any failures and the table of limits. results are all
// runs of the search.
func LimitsText(c *Condition, limits []Limit, results []*Result, width int) string {
	return limitsText(layout.Styler{}, c, limits, results, width)
}

func limitsText(style layout.Styler, c *Condition, limits []Limit, results []*Result, width int) string {
	if len(results) == 0 {
		return ""
	}
	a := Ranking{}.newAnswer(results)
	a.width, a.style = width, style
	return sections(a.heading(), a.failures(), LimitLines(c, limits, results, width), a.ownSettingLines(), a.prose(a.upperBoundAnomalies("")), style.Faint("All runs: --details    JSON: --format json")+"\n")
}

// LimitLines returns a table with a row for each limit.
func LimitLines(c *Condition, limits []Limit, results []*Result, width int) string {
	title := "Highest load before " + c.Text + "\n"
	limits = slices.DeleteFunc(slices.Clone(limits), func(l Limit) bool { return len(l.At)+len(l.Beyond) == 0 })
	if len(limits) == 0 {
		return title + "No run of the search finished.\n"
	}
	all := newComparison(results)
	all.vary = slices.DeleteFunc(all.vary, func(n string) bool { return n == "seed" || n == limits[0].Load })
	g := all.grid("highest load", "throughput", "next load", "result at next load")
	g.Prose = 1
	for i := range limits {
		l := &limits[i]
		g.Add(append(all.qualifiedLabel(slices.Concat(l.At, l.Beyond)[0]), l.cells(c)...)...)
	}
	return title + g.Text(width)
}

func (l *Limit) cells(c *Condition) []string {
	cells := []string{"none", "–"}
	if l.Carried > 0 {
		rate := 0.0
		for _, r := range l.At {
			rate += r.Throughput / float64(len(l.At))
		}
		cells = []string{plural(uint64(l.Carried), "client", "clients"), formatRate(rate) + "/s"}
		if l.Load == "rate" {
			cells[0] = formatCount(uint64(l.Carried)) + " arrivals/s"
		}
	}
	if l.Passed == 0 {
		return append(cells, "–", "not tried; at the highest load, "+c.describe(l.At))
	}
	return append(cells, formatCount(uint64(l.Passed)), c.describe(l.Beyond))
}

// describe gives the value of the metric, or the reason why the load is not sustained.
func (c *Condition) describe(runs []*Result) string {
	for _, r := range runs {
		if why := notCarried(r); why != "" {
			return why
		}
	}
	var values []string
	for _, x := range c.comparisons() {
		text := "undefined"
		if v, defined := metric.Mean(x.Metric, runs); defined {
			text = unbroken(x.Metric.Format(v))
		}
		values = append(values, strings.ReplaceAll(x.Name, "_", " ")+" is "+text)
	}
	return strings.Join(values, ", ")
}
