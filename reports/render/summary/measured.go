package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/caltext"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// predictedName stands below the name of a measured variant.
const predictedName = "  predicted"

// measuredSummary is the summary of measurements, each with its prediction on the next line. Each side is ranked on its
// own. It shows every row, however many there are.
func measuredSummary(all *screen, measured, predicted []*result.Result) string {
	by, p := all.By, all.Printer
	s, model := newScreen(rank.Compare(by, measured), p), newScreen(rank.Compare(by, predicted), p)
	accuracy := accuracyOf(s.Comparison, model.Comparison)
	errorOf := map[*result.Result]string{} // by the first run of a predicted variant
	cols := pairedColumns(s, model, func(v *rank.Variant, _ layout.Styler) string { return errorOf[v.Runs[0]] })
	var tables []string
	for _, conf := range skewFirst(s.Configurations, firstRun) {
		both, text := conf.Variants, ""
		if predictions, _ := predictionOf(&conf.Variants[0], model.Comparison); predictions != nil {
			both = slices.Concat(both, predictions.Variants)
		}
		cols.scaleTo(both)
		if len(s.Configurations) > 1 {
			text = ranktext.Title(&conf) + "\n"
		}
		strong := conf.ByRank(true)
		for j, v := range slices.Concat(strong, conf.ByRank(false)) {
			if j == len(strong) {
				text += s.Style.Faint(ranktext.WeakerHeading) + "\n"
			}
			text += cols.line(v.Name, &v, conf.Standing())
			rivals, prediction := predictionOf(&v, model.Comparison)
			if rivals == nil {
				continue
			}
			row := calreport.RowOf(accuracy.Metrics, v.Runs, prediction.Runs)
			if e, defined := row.Error(by.Metric()); defined {
				errorOf[prediction.Runs[0]] = errorCell(by.Metric(), e)
			}
			text += cols.line(predictedName, &prediction, rivals.Standing())
		}
		tables = append(tables, text)
	}
	s.found = all.found
	failures := s.failures() + model.failures()
	table := cols.heads() + prose.Sections(tables...)
	if verdicts := recoveries(s.Comparison, model.Comparison); verdicts.Rows != nil {
		table = prose.Sections(verdicts.Text(s.Width), table)
	}
	return prose.Sections(s.heading()+s.rankingHeading(s.Comparison), failures, table, caltext.ErrorTable(accuracy, s.Width),
		s.Sentences(s.runs.Machines())+s.remarks())
}

// recoveries sets the measured verdict of each open loop with a surge beside the predicted one.
func recoveries(measured, model *rank.Comparison) layout.Table {
	t := layout.Table{Heads: []string{"Time to recover", "measured", "predicted"}, Names: 1}
	for i := range measured.Configurations {
		conf := &measured.Configurations[i]
		for _, v := range rank.InRowOrder(conf.InRankOrder()) {
			if rivals, prediction := predictionOf(&v, model); rivals != nil && v.Runs[0].RecoveryVerdict() != "" {
				t.Add(nameWithSettings(measured, conf, &prediction), recoveryCell(&v), recoveryCell(&prediction))
			}
		}
	}
	return t
}

func recoveryCell(v *rank.Variant) string {
	return runtext.AvailabilityIntervals(v.Runs, runtext.TimeToRecover)[0]
}

// nameWithSettings names a variant in a table that has all configurations of a comparison.
func nameWithSettings(c *rank.Comparison, conf *rank.Configuration, v *rank.Variant) string {
	if len(c.Configurations) == 1 {
		return v.Name
	}
	return v.Name + ", " + ranktext.Title(conf)
}

// pairedColumns returns columns that fit both sides, and end with the error of a prediction.
func pairedColumns(measured, predicted *screen, cell func(*rank.Variant, layout.Styler) string) *columns {
	cols := (&bodyWriter{Comparison: measured.Comparison, Printer: measured.Printer}).columns()
	other := (&bodyWriter{Comparison: predicted.Comparison, Printer: predicted.Printer}).columns()
	cols.name = max(cols.name, len(predictedName))
	cols.half = max(cols.half, other.half)
	cols.ratio, cols.maxValue = max(cols.ratio, other.ratio), max(cols.maxValue, other.maxValue)
	for _, conf := range predicted.Configurations {
		for i := range conf.Variants {
			cols.value = max(cols.value, layout.Width(ranktext.ValueText(&conf.Variants[i])))
		}
	}
	cols.remark = remarkColumn{[2]string{"", layout.PadLeft("error", errorWidth)}, cell, true}
	cols.overhead, cols.bar = errorWidth, 0
	cols.fit(measured.Width)
	return cols
}

// errorWidth fits "+99.9 pp".
const errorWidth = 8

func errorCell(m metric.Metric, e float64) string {
	text := caltext.ErrorText(m, e)
	if layout.Width(text) > errorWidth && m.Unit != metric.Share {
		text = ">+9999%"
	}
	return layout.PadLeft(text, errorWidth)
}

// predictionOf finds the simulated variant with the settings of a measured one. conf is nil if it was interrupted.
func predictionOf(v *rank.Variant, model *rank.Comparison) (conf *rank.Configuration, _ rank.Variant) {
	for i := range model.Configurations {
		for _, other := range model.Configurations[i].Variants {
			if slices.ContainsFunc(other.Runs, func(r *result.Result) bool { return string(r.Spec) == string(v.Runs[0].Spec) }) {
				return &model.Configurations[i], other
			}
		}
	}
	return nil, rank.Variant{}
}

// newAccuracy returns a report without rows, on the ranking's metric and the main ones.
func newAccuracy(c *rank.Comparison) *calreport.Report {
	by, unserved := c.By, result.StarvedMetric.Metric
	if result.HasDeadlines(c.Results...) {
		unserved = result.MissedMetric.Metric
	}
	accuracy := &calreport.Report{Metrics: []metric.Metric{by.Metric()}}
	for _, d := range []metric.Metric{result.ThroughputMetric.Metric, result.AbortRateMetric.Metric, result.P99Metric.Metric, unserved} {
		if d != by.Metric() {
			accuracy.Metrics = append(accuracy.Metrics, d)
		}
	}
	return accuracy
}

// accuracyOf compares each measured variant with its prediction.
func accuracyOf(measured, model *rank.Comparison) *calreport.Report {
	accuracy := newAccuracy(measured)
	for _, conf := range measured.Configurations {
		for _, v := range conf.Variants {
			if rivals, prediction := predictionOf(&v, model); rivals != nil {
				accuracy.Rows = append(accuracy.Rows, calreport.RowOf(accuracy.Metrics, v.Runs, prediction.Runs))
			}
		}
	}
	accuracy.Summarize()
	return accuracy
}

// PredictionErrors returns the errors of each metric over all rows, and the prediction of each row.
func PredictionErrors(by rank.By, measured, predicted []*result.Result) (byMetric, byRow answer.Table) {
	c, model := rank.Compare(by, measured), rank.Compare(by, predicted)
	accuracy := accuracyOf(c, model)
	rows := &pageTable{Comparison: c, view: &rank.View{Comparison: c}, columns: []pageColumn{metricColumn(c.Conclusion()), predictionColumn(model)}}
	if model.JudgedByFaults() {
		rows.columns[0] = textColumn(runtext.TimeToRecover.Title, recoveryCell)
	}
	return answer.TableOf(new(caltext.Errors(accuracy, accuracy.Compared()))), rows.byRow(len(measured))
}

// predictionColumn has the prediction of the time to recover if there are faults, and otherwise that of the ranked metric.
func predictionColumn(model *rank.Comparison) pageColumn {
	return pageColumn{"predicted", func(_ int, v *rank.Variant) answer.Cell {
		rivals, prediction := predictionOf(v, model)
		switch {
		case rivals == nil:
			return answer.Cell{Text: "–"}
		case model.JudgedByFaults():
			return answer.Cell{Text: recoveryCell(&prediction)}
		}
		m, cell := model.By.Metric(), answer.Cell{Text: ranktext.ValueCell(&prediction)}
		row := calreport.RowOf([]metric.Metric{m}, v.Runs, prediction.Runs)
		if e, defined := row.Error(m); defined {
			cell.Interval = "error " + caltext.ErrorText(m, e)
		}
		return cell
	}}
}

// medianError returns a clause on the accuracy of the predictions of the ranked metric, or "".
func medianError(measured, model *rank.Comparison) string {
	m := measured.By.Metric()
	a := calreport.AccuracyOf(accuracyOf(measured, model).Rows, m)
	if a.Rows == 0 {
		return ""
	}
	return "; the predicted " + m.Title() + " has a median error of " + strings.TrimPrefix(caltext.ErrorText(m, a.Median), "+")
}
