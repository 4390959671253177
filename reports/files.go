package reports

import (
	"io"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/export"
	"interleave/reports/result"
)

// ErrNewerFormat is the error of ReadJSON for results in a later format than it knows.
var ErrNewerFormat = result.ErrNewerFormat

// WriteJSON writes {"version": 1, "commit": "...", "runs": [...]}, indented, with the means over seeds
// if there are several. Equal runs give equal bytes, except for the line with the commit.
func WriteJSON(w io.Writer, results []*Result, commit string) error {
	return export.WriteJSON(w, rank.By{}, results, commit)
}

// ReadJSON reads what WriteJSON wrote, in this or an older version of the format. It accepts UTF-8 and
// UTF-16 with any line endings.
func ReadJSON(r io.Reader) ([]*Result, error) { return result.ReadJSON(r) }

// WriteCSV writes a row for each metric of each run and transaction class, and for the means over
// seeds. A row begins with the protocol, the settings that vary, and the seed.
func WriteCSV(w io.Writer, results []*Result) error { return export.WriteCSV(w, results) }

// WriteBenchmark writes a line for each result in Go's benchmark format, which benchstat reads. Runs that
// differ only in their seeds are samples of one benchmark.
func WriteBenchmark(w io.Writer, results []*Result) error { return export.WriteBenchmark(w, results) }
