// Package export writes results for other programs: as JSON, as CSV with a row per metric or a row per
// run, and in Go's benchmark format.
//
// The output is deterministic, and numbers are not rounded. Names of fields and columns stay the same
// between releases. docs/reference/output.md describes the JSON and CSV formats.
package export
