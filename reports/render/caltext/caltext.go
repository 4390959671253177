// Package caltext words a calreport.Report for the terminal and the HTML report.
package caltext

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/answer"
	"interleave/reports/render/suggest"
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
	// listedCosts is the most costs that get a line each. More share a paragraph.
	listedCosts = 3
)

// Text returns the report for a terminal of the given width.
func Text(r *calreport.Report, style layout.Styler, width int, detail Detail) string {
	a, rows, failures := Answer(r, detail), WorstRows(r), Failures(r, style)
	if detail == Full {
		rows = AllRows(r)
	} else if more := len(r.Compared()) - briefMetrics; more > 0 {
		a.Tables[0].Rows = append(a.Tables[0].Rows, answer.Row{Heading: style.Faint("--details shows " + units.Plural(more, "more metric"))})
	}
	if more := len(failures) - briefFailures; more > 0 && detail == Brief {
		failures = append(failures[:briefFailures], "--details shows "+units.Plural(more, "more failure"))
	}
	text := a.Text(append([]answer.Part{{Heading: Heading(r), Texts: FittedCosts(r, detail)}}, rows...), style, width, suggest.Program{})
	for _, line := range failures { // A command must stay on one line.
		text += line + "\n"
	}
	return text
}

// Answer returns the first screen of a report.
func Answer(r *calreport.Report, detail Detail) answer.Answer {
	a := answer.Answer{Sentence: noAccuracy(r), Facts: r.Facts}
	if metrics := r.Compared(); len(metrics) > 0 {
		m := metrics[0]
		e := r.Accuracy[calreport.Key(m)]
		a.Sentence = fmt.Sprintf("The predicted %s has a median error of %s, and at most %s, on %s.",
			m.Title(), magnitude(m, e.Median), magnitude(m, e.Largest), units.Plural(e.Rows, "held-out row"))
		if detail == Brief {
			metrics = metrics[:min(len(metrics), briefMetrics)]
		}
		a.Tables = []answer.Table{answer.TableOf(new(Errors(r, metrics)))}
		a.Tables[0].Note = leads(r)
	}
	for _, status := range uncertainties {
		if texts := costTexts(r, status, false); texts != nil {
			a.Caveats = append(a.Caveats, "Uncertain: "+strings.Join(texts, ", ")+": "+reasons[status]+".")
		}
	}
	if r.MoreMetricsMayHelp() {
		var names []string
		for _, m := range r.Unused {
			names = append(names, m.String())
		}
		a.Caveats = append(a.Caveats, "The fit did not use "+units.Values(names)+". --metric selects the metrics to fit on.")
	}
	a.Caveats = append(a.Caveats, caveats(r)...)
	return a
}

// noAccuracy says why a report has no errors.
func noAccuracy(r *calreport.Report) string {
	if count(r, func(row *calreport.Row) bool { return !row.UsedForFit }) == 0 {
		return "There is no accuracy to report, because every row was used for the fit. Use --on to fit on some rows and predict the others."
	}
	return "There is no accuracy to report, because no row has a prediction that can be compared with its measurement."
}

func count(r *calreport.Report, selected func(*calreport.Row) bool) (n int) {
	for i := range r.Rows {
		if selected(&r.Rows[i]) {
			n++
		}
	}
	return n
}

// Heading counts the rows that were fitted and predicted.
func Heading(r *calreport.Report) string {
	measurements, fitted := 0, count(r, func(row *calreport.Row) bool { return row.UsedForFit })
	for i := range r.Rows {
		measurements += len(r.Rows[i].FileRows)
	}
	text := fmt.Sprintf("Fitted on %s, predicted %d", units.Plural(fitted, "row"), len(r.Rows)-fitted)
	if len(r.Costs) == 0 {
		text = fmt.Sprintf("Predicted %s without fitting", units.Plural(len(r.Rows), "row"))
	}
	if measurements > len(r.Rows) {
		text += fmt.Sprintf(" (means of %d measurements)", measurements)
	}
	return text
}

// FittedCosts describes the determined costs. The others are caveats of the Answer, so none appears without its reason.
func FittedCosts(r *calreport.Report, detail Detail) []string {
	if len(r.Costs) > listedCosts && detail == Brief {
		return []string{strings.Join(costTexts(r, calreport.Determined, false), ", ")}
	}
	return costTexts(r, calreport.Determined, true)
}

// costTexts describes the costs that have a status.
func costTexts(r *calreport.Report, status calreport.Status, withSettings bool) (texts []string) {
	for _, c := range r.Costs {
		if c.Status == status {
			texts = append(texts, costText(&c, withSettings))
		}
	}
	return texts
}

// uncertainties has the keys of reasons, in the order in which they are shown.
var uncertainties = []calreport.Status{calreport.NoInterval, calreport.Imprecise, calreport.Collinear, calreport.TooFewRows, calreport.NotConverged, calreport.AtBound, calreport.NoEffect}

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
	if !withSettings || len(c.Settings) == 0 {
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
	if !units.Visible(e) {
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

// leads says whether the predictions rank the protocols correctly. It is "" if throughput was not compared, or the
// leads were not counted.
func leads(r *calreport.Report) string {
	if _, compared := r.Accuracy[result.ThroughputMetric.Name]; !compared || r.Leads == nil {
		return ""
	}
	switch *r.Leads {
	case calreport.Leads{}:
		return "No two predicted rows compare protocols under the same conditions."
	case calreport.Leads{Tied: r.Leads.Tied}:
		return "No throughput lead over 20% was measured or predicted."
	default:
		return "Throughput leads over 20%: " + LeadsText(*r.Leads)
	}
}

// WorstRows lists the three largest errors in the first metric, and the two largest in the second.
func WorstRows(r *calreport.Report) []answer.Part {
	t := rowTable("Worst rows")
	for i, m := range r.Compared()[:min(2, len(r.Accuracy))] {
		rows := r.WorstRows(m)
		for _, row := range rows[:min(3-i, len(rows))] {
			t.Add(rowCells(&row, m)...)
		}
	}
	return []answer.Part{{Table: t}}
}

// AllRows returns a table for each metric.
func AllRows(r *calreport.Report) (tables []answer.Part) {
	for _, m := range r.Metrics {
		t := rowTable(m.Heading())
		for _, row := range r.Rows {
			if _, isMeasured := row.Measured[calreport.Key(m)]; !isMeasured {
				continue
			}
			cells := rowCells(&row, m)
			if row.UsedForFit {
				cells[len(cells)-1] = "(fit) " + cells[len(cells)-1]
			}
			t.Add(cells...)
		}
		tables = append(tables, answer.Part{Table: t})
	}
	return tables
}

func rowTable(title string) layout.Table {
	return layout.Table{Heads: []string{title, "measured", "predicted", "error"}, Names: 1}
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

func caveats(report *calreport.Report) (lines []string) {
	if texts := unitWarnings(report); texts != nil {
		lines = append(lines, strings.Join(texts, " "))
	}
	add := func(selected func(*calreport.Row) bool, text string) {
		if n := count(report, selected); n > 0 {
			lines = append(lines, text+": "+units.Plural(n, "row"))
		}
	}
	add(func(r *calreport.Row) bool { return r.Verdict != "" && !r.Failed }, "Simulation stopped making progress (counted as predicted)")
	add(func(r *calreport.Row) bool { return r.Unsteady && r.Verdict == "" }, "Simulation not in steady state")
	add(report.OmitsError, "An error is left out (no prediction, or relative to 0)")
	add(report.IsNoisyFit, "Fitted with over 5% simulation noise (raise --requests)")
	return lines
}

// Failures returns a line for each row whose simulation failed a check.
func Failures(r *calreport.Report, style layout.Styler) (lines []string) {
	for _, row := range r.Rows {
		if row.Failed {
			lines = append(lines, fmt.Sprintf("%s  row %d is left out (%s): %s", style.Bad("FAILED"), row.FileRows[0], row.Verdict, shell.Requote(row.Command)))
		}
	}
	return lines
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
