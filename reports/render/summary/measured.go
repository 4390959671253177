package summary

import (
	"slices"
	"strings"

	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/caltext"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// predictionRows returns the row that stands below a measured variant in a terminal, if it has one. The predictions are
// ranked among themselves.
func (s *sheet) predictionRows(measured entry, cells func(entry) []answer.Cell) []answer.Row {
	if !s.hasBars() || s.model == nil {
		return nil
	}
	rivals, prediction := predictionOf(measured.Variant, s.model)
	if rivals == nil {
		return nil
	}
	e := entry{Variant: &prediction, conf: measured.conf, standing: rivals.Standing(), measured: measured.Variant}
	return []answer.Row{{Cells: append(answer.Cells("  predicted"), cells(e)...)}}
}

// predictionError is the cell with the error in the ranked metric, which only the row of a prediction has.
func (s *sheet) predictionError(e entry) answer.Cell {
	if e.measured == nil {
		return answer.Cell{}
	}
	return answer.Cell{Text: errorText(s.By.Metric(), e.measured, e.Variant)}
}

// prediction is the cell with the predicted time to recover if there are faults, and otherwise that of the ranked metric.
func (s *sheet) prediction(e entry) answer.Cell {
	rivals, prediction := predictionOf(e.Variant, s.model)
	switch {
	case rivals == nil:
		return answer.Cell{Text: "–"}
	case s.faults:
		return answer.Cell{Text: recoveryText(&prediction)}
	}
	cell := answer.Cell{Text: ranktext.ValueCell(&prediction)}
	if text := errorText(s.By.Metric(), e.Variant, &prediction); text != "" {
		cell.Interval = "error " + text
	}
	return cell
}

// errorText returns the error of a prediction in a metric, or "" if that is undefined.
func errorText(m metric.Metric, measured, prediction *rank.Variant) string {
	row := calreport.RowOf([]metric.Metric{m}, measured.Runs, prediction.Runs)
	if e, defined := row.Error(m); defined {
		return caltext.ErrorText(m, e)
	}
	return ""
}

// recoveries sets the measured verdict of each open loop with a surge beside the predicted one.
func (s *sheet) recoveries() answer.Table {
	t := answer.Table{Heads: []string{"Time to recover", "measured", "predicted"}, Names: 1}
	for i := range s.Configurations {
		conf := &s.Configurations[i]
		for _, v := range rank.InRowOrder(conf.InRankOrder()) {
			rivals, prediction := predictionOf(&v, s.model)
			if rivals == nil || v.Runs[0].RecoveryVerdict() == "" {
				continue
			}
			name := prediction.Name
			if len(s.Configurations) > 1 {
				name += ", " + ranktext.Title(conf)
			}
			t.Rows = append(t.Rows, answer.Row{Cells: answer.Cells(name, recoveryText(&v), recoveryText(&prediction))})
		}
	}
	return t
}

func recoveryText(v *rank.Variant) string {
	return runtext.AvailabilityIntervals(v.Runs, runtext.TimeToRecover)[0]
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

// predictionErrors returns the table of the errors of each metric over all rows.
func predictionErrors(measured, model *rank.Comparison) answer.Table {
	accuracy := accuracyOf(measured, model)
	return answer.TableOf(new(caltext.Errors(accuracy, accuracy.Compared())))
}

// withMedianError adds a clause on the accuracy of the predictions of the ranked metric to a sentence, if there are any.
func (b *builder) withMedianError(sentence string) string {
	if b.model == nil {
		return sentence
	}
	m := b.judged.By.Metric()
	a := calreport.AccuracyOf(accuracyOf(b.judged, b.model).Rows, m)
	if a.Rows == 0 {
		return sentence
	}
	median := strings.TrimPrefix(caltext.ErrorText(m, a.Median), "+")
	return strings.TrimSuffix(sentence, ".") + "; the predicted " + m.Title() + " has a median error of " + median + "."
}
