package reports

import (
	"io"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/internal/details"
	"interleave/reports/render/summary"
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
	return summary.Write(w, rank.By{}, dimension.Layout{}, results, width)
}

// WriteTable writes all tables of a comparison: first the main metrics of each run, then the latency
// breakdown, abort reasons, contended keys, starvation and others. It splits a table that is wider than
// width columns.
func WriteTable(w io.Writer, results []*Result, width int) error {
	return details.Write(w, rank.By{}, results, width)
}
