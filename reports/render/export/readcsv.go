package export

import (
	"encoding/csv"
	"io"
	"slices"
	"strconv"

	"interleave/reports/analysis/metric"
	"interleave/reports/render/safecsv"
	"interleave/reports/result"
)

// CSVRun is what a file of WriteCSV says about one run of a named row.
type CSVRun struct {
	Row        string // as safecsv.Cell has it
	Position   int
	Throughput float64

	heads, cells []string
}

// ReadRuns returns the runs in a file of WriteCSV, as far as that is readable.
func ReadRuns(file io.Reader) (runs []CSVRun) {
	in := csv.NewReader(file)
	heads, _ := in.Read()
	for cells, err := in.Read(); err == nil; cells, err = in.Read() {
		cell := func(head string) string {
			if i := slices.Index(heads, head); i >= 0 {
				return cells[i]
			}
			return ""
		}
		if cell(columnKind) != rowRun || cell(columnClass) != metric.All || cell(columnMetric) != result.ThroughputMetric.Name {
			continue
		}
		position, _ := strconv.Atoi(cell(RowColumns[1])) // It is 0 for a run without a named row.
		if throughput, err := strconv.ParseFloat(cell(columnValue), 64); err == nil {
			runs = append(runs, CSVRun{cell(RowColumns[0]), position, throughput, heads, cells})
		}
	}
	return runs
}

// Describes reports whether a result has the settings in the columns of the file.
func (c *CSVRun) Describes(r *result.Result) bool {
	others := append([]string{columnVerdict, columnKind, columnClass, columnMetric, columnValue, columnHalfWidth, outcomeColumn}, RowColumns...)
	for i, head := range c.heads {
		if !slices.Contains(others, head) && !r.Settings().Ignores(head) && c.cells[i] != safecsv.Cell(r.ExactSetting(head)) {
			return false
		}
	}
	return true
}
