// Package result defines the result of a run, the metrics that are read from it, and the format of
// result files. Package reports has aliases for its types, and the functions that analyze and print them.
//
// A [Result] holds every measurement once, under the name that it has in JSON. Times are whole
// nanoseconds, and their names end in NS. Ratios lie between 0 and 1 unless stated otherwise. All
// values are in virtual time, and are equal for equal runs, except for Result.Wall. JSON names and their
// meanings do not change; see [FormatVersion] and docs/reference/result-json.md.
//
// Decoding converts a result of an earlier release to the current form, so no other code needs to know its release. The
// table in migrate.go has the conversions.
//
// A result decodes its settings lazily, so it is not safe for concurrent use until a setting has been read once.
//
// To add a metric, add a row to the table in metrics.go. That row defines its CSV rows, its mean over
// seeds, its help text, and its use in rankings, thresholds and tuning.
package result
