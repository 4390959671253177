package reports

import (
	"time"

	"interleave/internal/analysis/metric"
)

// NewLaw returns a consistency check with its outcome.
func NewLaw(name string, expected, measured, tolerance float64) Law {
	return newLaw(name, expected, measured, tolerance)
}

// ClientsLaw checks Little's law for a closed loop; see [result.ClientsLaw].
func ClientsLaw(clients int, window, spent time.Duration) Law {
	return clientsLaw(clients, window, spent)
}

// UtilisationLaw checks the busy time of CPUs against the work charged; see [result.UtilisationLaw].
func UtilisationLaw(busy, work time.Duration) Law { return utilisationLaw(busy, work) }

// Finished separates the runs that ended, with any verdict, from those that were interrupted.
func Finished(results []*Result) (finished, cut []*Result) { return splitFinished(results) }

// ReasonsIn returns the names of the abort reasons that occurred in any of the runs, in the order of
// txnproto.Reasons.
func ReasonsIn(results []*Result) []string { return reasonsIn(results) }

// KnownMetrics returns the metrics that expressions can name: the fixed ones, and the abort reasons
// and counters that are registered or occur in results.
func KnownMetrics(results ...*Result) (set metric.Set) { return knownMetrics(results...) }

// Metrics lists the fields of a run in the JSON output, with their definitions.
func Metrics() (all []Metric) { return jsonFields() }

// Uncommitted names the main abort reason if some class never commits.
func Uncommitted(r *Result) string { return uncommittedText(r) }
