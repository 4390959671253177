package main

import (
	"encoding/csv"
	"strconv"
	"strings"

	"interleave/internal/experiment/accuracy"
)

// cellsFile has one row for each cell, as measured and as predicted.
const cellsFile = "docs/measured.csv"

var metricColumns = [accuracy.NumMetrics]string{"throughput", "abort_ratio", "p99_s", "longest_gap_s"}

// cellsCSV returns the text of cellsFile. A half-width is empty if there is no confidence interval.
func cellsCSV(sets map[string][]realCell) (string, error) {
	header := []string{"set", "system", "conditions", "runs"}
	for _, side := range []string{"measured_", "predicted_"} {
		for _, name := range metricColumns {
			header = append(header, side+name, side+name+"_half_width")
		}
	}
	rows := [][]string{header}
	for _, set := range setNames {
		for _, c := range sets[set] {
			row := append([]string{set, c.variant(), c.conditions(), strconv.Itoa(len(c.runs))}, sampleFields(c.Measured)...)
			rows = append(rows, append(row, sampleFields(c.Predicted)...))
		}
	}
	var text strings.Builder
	err := csv.NewWriter(&text).WriteAll(rows)
	return text.String(), err
}

func sampleFields(s accuracy.Sample) (fields []string) {
	for _, e := range s {
		half := ""
		if e.HasInterval() {
			half = strconv.FormatFloat(e.Half, 'g', 4, 64)
		}
		fields = append(fields, strconv.FormatFloat(e.Mean, 'g', 4, 64), half)
	}
	return fields
}
