package calreport

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// Accuracy summarizes the errors of one metric, on the scale of Row.Error. Median, Mean and Largest ignore the sign.
type Accuracy struct {
	Rows    int     `json:"rows"`          // the number of held-out rows that have the metric
	Median  float64 `json:"median_error"`  // the median of the unsigned errors
	Mean    float64 `json:"mean_error"`    // their mean
	Largest float64 `json:"largest_error"` // their maximum
	Bias    float64 `json:"bias"`          // the median of the signed errors
	// Spread is the median spread of the rows, on the scale of the errors. It is absent if no measurement was repeated.
	Spread *float64 `json:"spread,omitempty"`
}

// AccuracyOf summarizes the rows that were not used for the fit. Its Rows is 0 if none has an error in m.
func AccuracyOf(rows []Row, m metric.Metric) Accuracy {
	var signed, absolute, spreads []float64
	for i := range rows {
		r := &rows[i]
		e, defined := r.Error(m)
		if !defined || r.UsedForFit {
			continue
		}
		signed, absolute = append(signed, e), append(absolute, math.Abs(e))
		if spread, repeated := r.Spread[Key(m)]; repeated {
			spreads = append(spreads, onErrorScale(m, spread, r.Measured[Key(m)]))
		}
	}
	if signed == nil {
		return Accuracy{}
	}
	mean, _ := stats.MeanAndSquares(absolute)
	a := Accuracy{Rows: len(signed), Median: stats.Median(absolute), Mean: mean, Largest: slices.Max(absolute), Bias: stats.Median(signed)}
	if spreads != nil {
		a.Spread = new(stats.Median(spreads))
	}
	return a
}

// Summarize computes Fitted, Uncertain, Accuracy, Leads, Pairs and the names of the metrics from the other fields.
func (r *Report) Summarize() {
	r.Fitted, r.Uncertain = map[string]float64{}, map[string]Status{}
	r.Accuracy = map[string]Accuracy{}
	r.Leads, r.Pairs = new(LeadsOf(r.Rows)), PairsOf(r.Rows)
	r.MetricKeys, r.UnusedKeys = keysOf(r.Metrics), keysOf(r.Unused)
	for i, c := range r.Costs {
		if c.Status != NoEffect {
			r.Fitted[c.Name] = c.Factor
		}
		if c.Status != Determined {
			r.Uncertain[c.Name], r.Costs[i].Uncertain = c.Status, true
		}
	}
	for _, m := range r.Metrics {
		if a := AccuracyOf(r.Rows, m); a.Rows > 0 {
			r.Accuracy[Key(m)] = a
		}
	}
}

// Compared returns the metrics that have an Accuracy.
func (r *Report) Compared() []metric.Metric {
	return slices.DeleteFunc(slices.Clone(r.Metrics), func(m metric.Metric) bool { return r.Accuracy[Key(m)].Rows == 0 })
}

// WorstRows returns the held-out rows that have an error in m, the largest error first.
func (r *Report) WorstRows(m metric.Metric) []Row {
	size := func(r Row) float64 {
		if e, defined := r.Error(m); defined && !r.UsedForFit {
			return math.Abs(e)
		}
		return 0
	}
	rows := slices.DeleteFunc(slices.Clone(r.Rows), func(r Row) bool { return size(r) == 0 })
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(size(b), size(a)) })
	return rows
}
