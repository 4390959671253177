package reports

import (
	"io"
	"strings"

	"interleave/internal/analysis/gate"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
	"interleave/internal/render/summary"
)

// Width is the default width of text, in columns. It is also the minimum.
const Width = layout.ScreenWidth

// WriteAnswer writes the summary, which fits one screen of width columns: the ranking by throughput,
// with abort rates, latencies and the main overhead of each protocol. WriteTable has the details.
//
// Protocols are ranked within each configuration, with a line for each protocol. If that does not fit, the layout
// depends on the number of swept settings. With one, it is a table of values. With two, it is a grid of the best
// protocols. With more, it gives the number of configurations in which each protocol is best.
func WriteAnswer(w io.Writer, results []*Result, width int) error {
	return Ranking{}.WriteAnswer(w, results, width)
}

// WriteTable writes all tables of a comparison: first the main metrics of each run, then the latency
// breakdown, abort reasons, contended keys, starvation and others. It splits a table that is wider than
// width columns.
func WriteTable(w io.Writer, results []*Result, width int) error {
	return Ranking{}.WriteTable(w, results, width)
}

// Cure is a candidate fix for the transactions of a run. Name is its label in the table, Result is the run with
// the fix applied, and Right says that this run was correct.
type Cure = rank.Fix

// CuresText returns what WriteCures writes, as plain text, and the name of the recommended fix.
func CuresText(protocol string, all []Cure, width int) (text, best string) {
	var b strings.Builder
	best, _ = WriteCures(&b, protocol, all, width) // a Builder does not fail
	return b.String(), best
}

// WriteCures writes a table of fixes, best first; all[0] must be the baseline. It returns the name
// of the recommended fix, or "" if none works or none is needed.
func WriteCures(w io.Writer, protocol string, all []Cure, width int) (best string, err error) {
	return summary.WriteFixes(w, protocol, all, nil, width)
}

// WriteCuresAvoiding is like WriteCures, but prefers fixes that cannot deadlock. deadlocking names the fixes that
// can deadlock, whether or not they did in their runs.
func WriteCuresAvoiding(w io.Writer, protocol string, all []Cure, deadlocking []string, width int) (best string, err error) {
	return summary.WriteFixes(w, protocol, all, deadlocking, width)
}

// CheckThresholds tests whether every run meets the thresholds, and describes the outcome in lines of at most
// width columns. A run fails a threshold if its value is undefined or if the run itself is missing. Availability
// metrics apply only to runs with a fault plan. A threshold is not met either if a run is too short to decide it.
func CheckThresholds(thresholds metric.Conjunction, results []*Result, width int) (text string, met bool) {
	text, verdict := summary.CheckThresholds(thresholds, results, width)
	return text, verdict == gate.Met
}

// Explain returns a line for each class of the run in which requests starved, and a last line on
// the slowest starved request. It returns nil if none starved.
func Explain(r *Result) []string { return runtext.Explain(r) }

// Name names a run by its protocol and key distribution, in a form that can be used in a sentence.
func Name(r *Result) string { return runtext.Name(r) }

// NameAmong is like Name, but adds the settings that distinguish r from the other results.
func NameAmong(results []*Result, r *Result) string { return runtext.NameAmong(results, r) }

// Keys names the key distribution of a run, or returns "" if the workload has no configurable key distribution.
func Keys(r *Result) string { return label.KeysOf(r) }

// AvailabilityMetric is a metric of runs with faults, with its Name in CSV and its Title. The method Mean
// formats its mean over runs.
type AvailabilityMetric = runtext.AvailabilityMetric

// AvailabilityMetrics returns the metrics of runs with faults, in the order of their columns.
func AvailabilityMetrics() []AvailabilityMetric { return runtext.AvailabilityMetrics() }

// Doubt is the symbol that marks a value from runs that are not in steady state.
const Doubt = prose.UnsteadyMark

// FormatTime formats nanoseconds with three significant digits and a unit.
func FormatTime(ns float64) string { return units.Time(int64(ns)) }

// FormatRate formats a rate per second with at least three significant digits.
func FormatRate(x float64) string { return units.Rate(x) }

// FormatShare formats a number between 0 and 1 as a percentage.
func FormatShare(x float64) string { return units.Share(x) }
