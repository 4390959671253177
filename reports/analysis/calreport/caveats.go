package calreport

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// MoreMetricsMayHelp reports whether a cost is uncertain for lack of data, while measured metrics went unused.
func (r *Report) MoreMetricsMayHelp() bool {
	lacksData := func(c Cost) bool { return c.Status == Imprecise || c.Status == Collinear || c.Status == TooFewRows }
	return r.Unused != nil && slices.ContainsFunc(r.Costs, lacksData)
}

// OmitsError reports whether Accuracy leaves out a measurement of a held-out row that passed its checks.
func (r *Report) OmitsError(row *Row) bool {
	return !row.UsedForFit && !row.Failed && slices.ContainsFunc(r.Metrics, func(m metric.Metric) bool {
		_, isMeasured := row.Measured[Key(m)]
		_, defined := row.Error(m)
		return isMeasured && !defined
	})
}

// maxSimulationNoise is the relative half-width of a prediction above which it can mislead the fit. All rows share
// their seeds, so that this error does not average out, and longer runs narrow the intervals of the costs.
const maxSimulationNoise = 0.05

// IsNoisyFit reports whether a row of the fit has an imprecise prediction of its first rate or time.
func (r *Report) IsNoisyFit(row *Row) bool {
	for _, m := range r.Metrics {
		if predicted, ok := row.Predicted[Key(m)]; ok && (m.Unit == metric.Rate || m.Unit == metric.Time) {
			return row.UsedForFit && row.PredictedHalf[Key(m)] > maxSimulationNoise*predicted
		}
	}
	return false
}

// suspectRatio is the factor between a result and its expected size from which a wrong unit is the likely cause.
const suspectRatio = 50

func isSuspect(ratio float64) bool { return ratio > suspectRatio || ratio < 1.0/suspectRatio }

// SuspectUnit reports whether m is a rate or a time whose predictions are off by orders of magnitude. If so, ratio is
// the median ratio of the predicted to the measured value.
func (r *Report) SuspectUnit(m metric.Metric) (ratio float64, suspect bool) {
	var ratios []float64
	for i := range r.Rows {
		if measured, predicted := r.Rows[i].Measured[Key(m)], r.Rows[i].Predicted[Key(m)]; measured > 0 && predicted > 0 {
			ratios = append(ratios, predicted/measured)
		}
	}
	if ratios == nil || m.Unit != metric.Rate && m.Unit != metric.Time {
		return 0, false
	}
	ratio = stats.Median(ratios)
	return ratio, isSuspect(ratio)
}

// Suspect reports whether the fit changes the cost by orders of magnitude, which can hide a wrong unit.
func (c Cost) Suspect() bool { return isSuspect(c.Factor) }
