package reports

import (
	"io"

	"interleave/internal/analysis/runset"
	"interleave/internal/render/export"
	"interleave/reports/result"
)

// ErrNewerFormat is the error of ReadJSON for results in a later format than it knows.
var ErrNewerFormat = result.ErrNewerFormat

// WriteJSON writes {"version": 1, "commit": "...", "runs": [...]}, indented, with the means over seeds
// if there are several. Equal runs give equal bytes, except for the line with the commit.
func WriteJSON(w io.Writer, results []*Result, commit string) error {
	return Ranking{}.WriteJSON(w, results, commit)
}

// ReadJSON reads what WriteJSON wrote, in this or an older version of the format. It accepts UTF-8 and
// UTF-16 with any line endings.
func ReadJSON(r io.Reader) ([]*Result, error) { return result.ReadJSON(r) }

// WriteCSV writes a row for each metric of each run and transaction class, and for the means over
// seeds. A row begins with the protocol, the settings that vary, and the seed.
func WriteCSV(w io.Writer, results []*Result) error { return export.WriteCSV(w, results) }

// WriteWideCSV writes one row per run, with the 126 columns of version 0.1. It appends a column for each setting
// or parameter that varies and is not among those 126.
func WriteWideCSV(w io.Writer, results []*Result) error { return export.WriteWideCSV(w, results) }

// CSVHeader returns the given setting names, followed by the other columns of WriteWideCSV: metrics, aborts by
// reason, the latency breakdown and the command that reproduces the run.
func CSVHeader(settings []string) []string { return export.WideHeader(settings) }

// WriteBenchmark writes a line for each result in Go's benchmark format, which benchstat reads. Runs that
// differ only in their seeds are samples of one benchmark.
func WriteBenchmark(w io.Writer, results []*Result) error { return export.WriteBenchmark(w, results) }

// MeansOverSeeds returns the means of each group of runs that differ only in their seeds. It leaves out
// interrupted runs, and groups with one seed.
func MeansOverSeeds(results []*Result) []SeedMeans { return runset.MeansOverSeeds(results) }
