// Package reports is the public interface to results: it reads, compares and writes them.
//
// Data flows one way, as typed values. Text is made last, and is not parsed again.
//
//	events ──> Result ──> rankings, regression tests ──> text, JSON, CSV, JUnit
//
// This package has only the entry points. The work is done in these:
//
//	reports/result              the types of a result, the table of metrics, result files
//	reports/analysis/collect   the measurement of a run
//	reports/analysis/stats     means, confidence intervals and hypothesis tests
//	reports/analysis/runset    the settings that vary among runs, and means over seeds
//	reports/analysis/rank      rankings, conclusions, crossovers and the choice among fixes
//	reports/analysis/regress   regression tests and thresholds
//	reports/render/summary     the summary ([WriteAnswer])
//	reports/internal/details     all tables ([WriteTable])
//	reports/render/changes     the report of [Compare]
//	reports/render/export      JSON, CSV and the benchmark format
//
// [Result] is an alias. To see its fields and their types, run
//
//	go doc interleave/reports/result Result
//
// # Regression tests
//
// The t-test of [Compare] pools the variation between seeds with the runs' own confidence intervals. If the runs
// have no confidence intervals, Compare uses the more significant of a paired and a two-sample t-test, with a
// Bonferroni correction. Percentiles and availability are tested on a logarithmic scale. If a run ends before it
// recovers, or a class starves without a commit, the time until the end of the run stands in for the value.
//
// A loss is also a regression if, for every seed, the old and the new run are clearly separated. The
// criteria below are too strict to be met by a few chance stalls, such as deadlock timeouts:
//
//   - Throughput: the baseline has 100 commits, and the peak of the new run's time series is over
//     20% below the baseline's mean.
//   - Mean latency: both runs have 100 commits, and the new median attempt takes over twice the
//     baseline's p99 latency.
package reports
