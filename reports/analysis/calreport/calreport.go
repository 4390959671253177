// Package calreport is the result of simulate calibrate: measured and predicted metrics, the fitted costs, and the
// accuracy of the predictions. Package caltext words them. The comments of the JSON fields appear in
// docs/reference/experiment-json.md.
package calreport

import (
	"io"
	"math"
	"slices"

	"interleave/internal/base/reportjson"
	"interleave/reports/analysis/metric"
)

// FormatVersion is the version of the JSON format.
const FormatVersion = 1

// Report compares measurements with predictions.
type Report struct {
	FormatVersion int    `json:"format_version"` // the version of this format, which is 1
	Version       string `json:"version"`        // the release of Interleave
	// Fitted has every factor that the predictions use, by the name of its cost. A cost without effect has none.
	Fitted map[string]float64 `json:"fitted"`
	// Uncertain has the status of each cost that is not known to be within ±10%. Check it before relying on a factor.
	Uncertain map[string]Status `json:"uncertain" former:"absent"`
	// Costs has every cost that was to be fitted, whether the data determine it or not.
	Costs []Cost `json:"costs"`
	// Accuracy has an entry for each metric that was both measured and predicted in a held-out row, which is one that
	// was not used for the fit.
	Accuracy map[string]Accuracy `json:"accuracy"`
	Leads    *Leads              `json:"leads,omitempty"`   // the number of pairs of held-out rows with each outcome; since version 0.7
	Pairs    Pairs               `json:"pairs"`             // a more lenient count of such pairs
	Rows     []Row               `json:"rows"`              // the measurements and their predictions
	Specs    []string            `json:"specs,omitempty"`   // the files of the calibrated spec in --out
	Figures  []string            `json:"figures,omitempty"` // the files of the figures in --out

	// Facts are the settings that the predictions share, and the outcome of their checks, in words. They are set since
	// version 0.12.
	Facts []string `json:"facts,omitempty"`
	// MetricKeys are the names of the measured metrics, the most important first. They are set since version 0.12.
	MetricKeys []string `json:"metrics" former:"absent"`
	// UnusedKeys are the names of the latencies that were measured in rows of the fit, but that the fit did not use.
	UnusedKeys []string `json:"unused_metrics,omitempty"`

	// Metrics and Unused are the metrics of those names.
	Metrics []metric.Metric `json:"-"`
	Unused  []metric.Metric `json:"-"`
}

// Status says whether the data determine a cost, or why not.
type Status string

// The statuses. The predictions use the best estimate of a cost in every case, except that a cost with the status
// NoEffect keeps its starting value.
const (
	Determined   Status = "determined"    // its 95% confidence interval is within ±10%
	NoInterval   Status = "no-interval"   // it matches its rows, but no degree of freedom is left to estimate the noise
	NoEffect     Status = "no-effect"     // it hardly changes the rows of the fit
	AtBound      Status = "at-bound"      // the best fit is at a limit of the search, or as if the cost were 0
	NotConverged Status = "not-converged" // the search ran out of iterations
	TooFewRows   Status = "too-few-rows"  // there are fewer measurements than costs, or equally many that do not determine it
	Collinear    Status = "collinear"     // another cost has nearly the same effect on every row
	Imprecise    Status = "imprecise"     // its confidence interval is wider than ±10%
)

// Precision is the largest relative half-width of the confidence interval of a determined cost.
const Precision = 0.1

// Cost is one unknown of the fit: a factor by which one or more settings are multiplied.
type Cost struct {
	Name   string  `json:"name"`   // a name such as "cpu", or "2pl.cpu" if it applies to one protocol
	Status Status  `json:"status"` // how well the rows determine the cost
	Factor float64 `json:"factor"` // the factor that the predictions use
	// Uncertain is true unless the status is "determined".
	Uncertain bool    `json:"uncertain" former:"absent"`
	Low       float64 `json:"low,omitempty"`  // the lower end of the factor's 95% confidence interval, if it has one
	High      float64 `json:"high,omitempty"` // the upper end
	// CollinearWith is the name of the other cost, if the status is "collinear".
	CollinearWith string `json:"collinear_with,omitempty"`
	// Settings has the resulting value of each setting that is the same in all rows and affects some run.
	Settings map[string]string `json:"settings"`
}

// Values maps the Key of a metric to a number in the metric's unit: per second, nanoseconds or a fraction of 1.
type Values map[string]float64

// Key returns the name of a metric in Values: its name in CSV, after its class if it has one.
func Key(m metric.Metric) string {
	if m.Class == metric.All {
		return m.Name
	}
	return m.Class + "." + m.Name
}

// Row is one combination of settings. It stands for all rows of the file that differ only in their seed, and
// that are either all used for the fit or all held out.
type Row struct {
	FileRows   []int          `json:"file_rows"`    // its rows in the file, as a spreadsheet numbers them
	Settings   map[string]any `json:"settings"`     // its settings, as numbers, booleans and strings
	UsedForFit bool           `json:"used_for_fit"` // whether the fit used it
	// Measured is the mean of the file's rows for each metric. Metrics have the same names and units as in CSV, such as
	// latency_p99_ns.
	Measured  Values `json:"measured"`
	Predicted Values `json:"predicted"` // the mean over seeds; empty if a run failed a check
	// Spread is the standard deviation of repeated measurements.
	Spread Values `json:"spread,omitempty"`
	// MeasuredHalf has the half-widths of the measurements' 95% confidence intervals, where they are known.
	MeasuredHalf  Values `json:"measured_half_width,omitempty"`
	PredictedHalf Values `json:"predicted_half_width,omitempty"` // the same for the predictions
	Verdict       string `json:"verdict,omitempty"`              // the verdict of the first run that is not "ok"
	Failed        bool   `json:"failed,omitempty"`               // true if that run failed a check, as opposed to making no progress
	Unsteady      bool   `json:"unsteady,omitempty"`             // true if a run is not in steady state
	Command       string `json:"command"`                        // the command that repeats the prediction
	// Label has the settings other than the protocol in which the rows differ, in words. It is set since version 0.12.
	Label string `json:"label,omitempty"`

	Protocol string `json:"-"`
	// Conditions is equal in rows that differ only in the protocol and its parameters. Only Pairs uses it.
	Conditions string   `json:"-"`
	Scenario   Scenario `json:"-"`
}

// Error returns the signed error of the prediction: a difference for a share such as the abort rate, and otherwise
// relative to the measurement. It is undefined if a value is missing, or is relative to 0.
func (r *Row) Error(m metric.Metric) (e float64, defined bool) {
	measured, isMeasured := r.Measured[Key(m)]
	predicted, isPredicted := r.Predicted[Key(m)]
	e = onErrorScale(m, predicted-measured, measured)
	return e, isMeasured && isPredicted && !math.IsInf(e, 0)
}

func onErrorScale(m metric.Metric, difference, measured float64) float64 {
	if m.Unit == metric.Share || difference == 0 {
		return difference
	}
	return difference / measured
}

// Failed reports whether a run failed a check.
func (r *Report) Failed() bool {
	return slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Failed })
}

// WriteJSON writes the report as indented JSON.
func (r *Report) WriteJSON(w io.Writer) error { return reportjson.Write(w, r) }
