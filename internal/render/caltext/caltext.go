// Package caltext words a calreport.Report for the terminal.
package caltext

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/calreport"
	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/result"
)

// Detail says how much of a report Text shows.
type Detail bool

// The levels of detail.
const (
	Brief Detail = false // one screen
	Full  Detail = true  // every metric and every row
)

// These limit a brief report.
const (
	briefMetrics  = 4
	briefFailures = 3
	// listedCosts is the most costs that get a line each. More share a paragraph for each status.
	listedCosts = 3
)

// page is a report that is being written as text.
type page struct {
	*calreport.Report
	layout.Text
	style  layout.Styler
	width  int
	detail Detail
}

// Text returns the report for a terminal of the given width.
func Text(r *calreport.Report, style layout.Styler, width int, detail Detail) string {
	p := &page{Report: r, style: style, width: width, detail: detail}
	p.heading()
	p.costs()
	p.Line("")
	switch {
	case len(r.Accuracy) > 0:
		p.errors()
		p.leads()
	case p.count(func(row *calreport.Row) bool { return !row.UsedForFit }) == 0:
		p.Wrap("", "There is no accuracy to report, because every row was used for the fit. Use --on to fit on some rows and predict the others.")
	default:
		p.Wrap("", "There is no accuracy to report, because no row has a prediction that can be compared with its measurement.")
	}
	if detail == Full {
		p.allRows()
	} else {
		p.worstRows()
	}
	p.caveats()
	return p.String()
}

func (p *page) count(selected func(*calreport.Row) bool) (n int) {
	for i := range p.Rows {
		if selected(&p.Rows[i]) {
			n++
		}
	}
	return n
}

func (p *page) table(t *layout.Table) {
	text := t.Text(p.width)
	if title := t.Heads[0]; !strings.Contains(text, title) { // a table that is too wide omits the heading of its names
		p.Line(title)
	}
	for line := range strings.Lines(text) {
		p.Line(strings.TrimSuffix(line, "\n"))
	}
}

func (p *page) heading() {
	measurements, fitted := 0, p.count(func(r *calreport.Row) bool { return r.UsedForFit })
	for i := range p.Rows {
		measurements += len(p.Rows[i].FileRows)
	}
	text := fmt.Sprintf("Fitted on %s, predicted %d", units.Plural(fitted, "row"), len(p.Rows)-fitted)
	if len(p.Costs) == 0 {
		text = fmt.Sprintf("Predicted %s without fitting", units.Plural(len(p.Rows), "row"))
	}
	if measurements > len(p.Rows) {
		text += fmt.Sprintf(" (means of %d measurements)", measurements)
	}
	p.Line(text)
}

// costs lists the determined costs first. It never shows an undetermined cost without its reason.
func (p *page) costs() {
	separately := len(p.Costs) <= listedCosts || p.detail == Full
	for _, status := range []calreport.Status{calreport.Determined, calreport.NoInterval, calreport.Imprecise, calreport.Collinear, calreport.TooFewRows, calreport.NotConverged, calreport.AtBound, calreport.NoEffect} {
		var texts []string
		for _, c := range p.Costs {
			if c.Status == status {
				texts = append(texts, costText(&c, separately))
			}
		}
		switch {
		case texts == nil:
		case status != calreport.Determined:
			p.Wrap(p.style.Wait("Uncertain")+"  ", strings.Join(texts, ", ")+": "+reasons[status])
		case separately:
			for _, text := range texts {
				p.Wrap(p.style.Good("Fitted")+"  ", text)
			}
		default:
			p.Wrap(p.style.Good("Fitted")+"  ", strings.Join(texts, ", "))
		}
	}
	if p.MoreMetricsMayHelp() {
		var names []string
		for _, m := range p.Unused {
			names = append(names, m.String())
		}
		p.Wrap("", "The fit did not use "+units.Values(names)+". --metric selects the metrics to fit on.")
	}
}

// reasons explains each status, and says what the predictions use.
var reasons = map[calreport.Status]string{
	calreport.NoInterval:   "no confidence interval, so the error may exceed 10%; add or repeat rows",
	calreport.NoEffect:     "no effect on the rows of the fit, so left unchanged",
	calreport.AtBound:      "no value matches the measurements; the predictions use the closest",
	calreport.NotConverged: "the fit did not converge; the predictions use its last estimate",
	calreport.TooFewRows:   "too few rows to determine it; the predictions use this estimate",
	calreport.Collinear:    "the rows cannot tell these costs apart; the predictions use one of many equally good values",
	calreport.Imprecise:    "the 95% confidence interval exceeds ±10%; the predictions use this estimate",
}

func costText(c *calreport.Cost, withSettings bool) string {
	if c.Status == calreport.NoEffect {
		return c.Name
	}
	text := c.Name + layout.NoBreak + "×" + factorText(c.Factor)
	if c.Status == calreport.Collinear {
		text += " (with " + c.CollinearWith + ")"
	}
	if c.High > 0 {
		text += strings.ReplaceAll(" ("+factorText(c.Low)+" to "+factorText(c.High)+")", " ", layout.NoBreak)
	}
	if c.Status != calreport.Determined || !withSettings || len(c.Settings) == 0 {
		return text
	}
	var values []string
	for _, name := range slices.Sorted(maps.Keys(c.Settings)) {
		values = append(values, name+layout.NoBreak+c.Settings[name])
	}
	return text + ": " + strings.Join(values, ", ")
}

func factorText(x float64) string {
	if x >= 1 {
		return units.Digits(x)
	}
	return strconv.FormatFloat(x, 'f', 2-int(math.Floor(math.Log10(x))), 64)
}

// ErrorText formats a value of Row.Error with its sign.
func ErrorText(m metric.Metric, e float64) string {
	const smallestShown = 0.001
	if math.Abs(e) < smallestShown {
		return magnitude(m, e)
	}
	return units.Signed(e, magnitude(m, e))
}

func magnitude(m metric.Metric, e float64) string {
	if m.Unit == metric.Share {
		return units.Points(math.Abs(e))
	}
	return units.Percent(math.Abs(e))
}

// ErrorTable returns the table of each metric's errors, or "" if there are none.
func ErrorTable(r *calreport.Report, width int) string {
	p := &page{Report: r, width: width, detail: Full}
	if len(r.Accuracy) > 0 {
		p.errors()
	}
	return p.String()
}

func (p *page) errors() {
	metrics := p.Compared()
	omitted := 0
	if p.detail == Brief && len(metrics) > briefMetrics {
		metrics, omitted = metrics[:briefMetrics], len(metrics)-briefMetrics
	}
	t := Errors(p.Report, metrics)
	if omitted > 0 {
		t.Add(p.style.Faint("--details shows " + units.Plural(omitted, "more metric")))
	}
	p.table(&t)
}

// Errors returns the table of the errors of some of the compared metrics.
func Errors(r *calreport.Report, metrics []metric.Metric) layout.Table {
	t := layout.Table{Heads: []string{"Error of", "rows", "median", "mean", "largest", "bias"}, Names: 1}
	repeated := slices.ContainsFunc(metrics, func(m metric.Metric) bool { return r.Accuracy[calreport.Key(m)].Spread != nil })
	if repeated {
		t.Heads = append(t.Heads, "measured spread")
	}
	for _, m := range metrics {
		a := r.Accuracy[calreport.Key(m)]
		cells := []string{m.Title(), strconv.Itoa(a.Rows), magnitude(m, a.Median), magnitude(m, a.Mean), magnitude(m, a.Largest), ErrorText(m, a.Bias)}
		if a.Spread != nil {
			cells = append(cells, magnitude(m, *a.Spread))
		} else if repeated {
			cells = append(cells, "–")
		}
		t.Add(cells...)
	}
	return t
}

func (p *page) leads() {
	if _, compared := p.Accuracy[result.ThroughputMetric.Name]; !compared {
		return
	}
	p.Line("")
	switch p.Leads {
	case calreport.Leads{}:
		p.Line("No two predicted rows compare protocols under the same conditions.")
	case calreport.Leads{Tied: p.Leads.Tied}:
		p.Line("No throughput lead over 20% was measured or predicted.")
	default:
		p.Line("Throughput leads over 20%: " + LeadsText(p.Leads))
	}
}

// worstRows shows the three largest errors in the first metric, and the two largest in the second.
func (p *page) worstRows() {
	t := rowTable("Worst rows")
	for i, m := range p.Compared()[:min(2, len(p.Accuracy))] {
		rows := p.WorstRows(m)
		for _, r := range rows[:min(3-i, len(rows))] {
			t.Add(rowCells(&r, m)...)
		}
	}
	if t.Rows != nil {
		p.Line("")
		p.table(t)
	}
}

func (p *page) allRows() {
	for _, m := range p.Metrics {
		t := rowTable(m.Heading())
		for i := range p.Rows {
			r := &p.Rows[i]
			if _, isMeasured := r.Measured[calreport.Key(m)]; !isMeasured {
				continue
			}
			cells := rowCells(r, m)
			if r.UsedForFit {
				cells[len(cells)-1] = "(fit) " + cells[len(cells)-1]
			}
			t.Add(cells...)
		}
		p.Line("")
		p.table(t)
	}
}

func rowTable(title string) *layout.Table {
	return &layout.Table{Heads: []string{title, "measured", "predicted", "error"}, Names: 1}
}

func rowCells(r *calreport.Row, m metric.Metric) []string {
	cells := []string{rowTitle(r), m.Format(r.Measured[calreport.Key(m)]), "–", "–"}
	if predicted, ok := r.Predicted[calreport.Key(m)]; ok {
		cells[2] = m.Format(predicted)
	}
	if e, defined := r.Error(m); defined {
		cells[3] = ErrorText(m, e)
	}
	return cells
}

func rowTitle(r *calreport.Row) string {
	return strings.TrimSpace(fmt.Sprintf("%d: %s %s", r.FileRows[0], r.Protocol, r.Label))
}

// unitWarnings returns a warning for each rate or time whose predictions are off by orders of magnitude. If there
// is none, it warns of such a factor, since a fit can hide a wrong unit in the costs.
func unitWarnings(r *calreport.Report) (texts []string) {
	const advice = "Check the units, which a heading can give, as in \"throughput (M/s)\" or \"p99 (us)\"."
	for _, m := range r.Metrics {
		if ratio, suspect := r.SuspectUnit(m); suspect {
			texts = append(texts, fmt.Sprintf("The predicted %s is typically %s times the measured one.", m.Title(), factorText(ratio)))
		}
	}
	if i := slices.IndexFunc(r.Costs, calreport.Cost.Suspect); i >= 0 && texts == nil {
		texts = append(texts, "The fit changes "+r.Costs[i].Name+" by orders of magnitude.")
	}
	if texts == nil {
		return nil
	}
	return append(texts[:min(len(texts), briefMetrics)], advice)
}

func (p *page) caveats() {
	if texts := unitWarnings(p.Report); texts != nil {
		p.Line("")
		p.Wrap("", strings.Join(texts, " "))
	}
	var lines []string
	add := func(selected func(*calreport.Row) bool, text string) {
		if n := p.count(selected); n > 0 {
			lines = append(lines, text+": "+units.Plural(n, "row"))
		}
	}
	add(func(r *calreport.Row) bool { return r.Verdict != "" && !r.Failed }, "Simulation stopped making progress (counted as predicted)")
	add(func(r *calreport.Row) bool { return r.Unsteady && r.Verdict == "" }, "Simulation not in steady state")
	add(p.OmitsError, "An error is left out (no prediction, or relative to 0)")
	add(p.IsNoisyFit, "Fitted with over 5% simulation noise (raise --requests)")
	failures := 0
	for i := range p.Rows {
		if r := &p.Rows[i]; r.Failed {
			if failures++; failures <= briefFailures || p.detail == Full {
				lines = append(lines, fmt.Sprintf("%s  row %d is left out (%s): %s", p.style.Bad("FAILED"), r.FileRows[0], r.Verdict, r.Command))
			}
		}
	}
	if p.detail == Brief && failures > briefFailures {
		lines = append(lines, "--details shows "+units.Plural(failures-briefFailures, "more failure"))
	}
	if lines != nil {
		p.Line("")
	}
	for _, line := range lines {
		p.Line(line)
	}
}

// WithIntervals formats the measured value, the predicted value and the error of a metric. A value has its
// confidence interval if that is known: "77.3 ±1%", "51.0% ±1.2 pp", "172 ms ±9%".
func WithIntervals(r *calreport.Row, m metric.Metric) (measured, predicted, errorText string) {
	errorText = "undefined"
	if e, defined := r.Error(m); defined {
		errorText = ErrorText(m, e)
	}
	return withInterval(m, r.Measured, r.MeasuredHalf), withInterval(m, r.Predicted, r.PredictedHalf), errorText
}

func withInterval(m metric.Metric, means, halves calreport.Values) string {
	mean, hasMean := means[calreport.Key(m)]
	switch half, hasHalf := halves[calreport.Key(m)]; {
	case !hasMean:
		return "–"
	case !hasHalf || mean == 0:
		return m.FormatCell(mean)
	case m.Unit == metric.Share:
		return m.FormatCell(mean) + " ±" + m.FormatDifference(half)
	default:
		return fmt.Sprintf("%s ±%.0f%%", m.FormatCell(mean), math.Ceil(100*half/mean))
	}
}

// LeadsText gives the outcomes of the measured leads, and then the number of false ones.
func LeadsText(l calreport.Leads) string {
	return fmt.Sprintf("%d of %d right, %d missed, %d reversed; %d false", l.Right, l.Right+l.Missed+l.Reversed, l.Missed, l.Reversed, l.False)
}
