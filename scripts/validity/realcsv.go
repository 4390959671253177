package main

import (
	"encoding/csv"
	"strconv"
	"strings"

	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
)

// cellsFile has one row for each cell, as measured and as predicted.
const cellsFile = "docs/evidence/measured.csv"

var (
	realMetrics   = []metric.Metric{comparedThroughput, comparedAborts, comparedP99, comparedOutage}
	metricColumns = []string{"throughput", "abort_ratio", "p99_s", "longest_gap_s"}
)

const cellDigits = 4

// cellsCSV returns the text of cellsFile. A half-width is empty if there is no confidence interval.
func cellsCSV(sets map[string][]measuredCell) (string, error) {
	header := []string{"set", "system", "conditions", "runs"}
	for _, side := range []string{"measured_", "predicted_"} {
		for _, name := range metricColumns {
			header = append(header, side+name, side+name+"_half_width")
		}
	}
	rows := [][]string{header}
	for _, set := range setNames {
		for _, c := range sets[set] {
			row := append([]string{set, c.variant(), c.conditions(), strconv.Itoa(len(c.FileRows))}, valueFields(c.Measured, c.MeasuredHalf, cellDigits)...)
			rows = append(rows, append(row, valueFields(c.Predicted, c.PredictedHalf, cellDigits)...))
		}
	}
	return csvText(rows)
}

func csvText(rows [][]string) (string, error) {
	var text strings.Builder
	err := csv.NewWriter(&text).WriteAll(rows)
	return text.String(), err
}

// valueFields returns the mean and the half-width of each of realMetrics, with times in seconds.
func valueFields(means, halves calreport.Values, digits int) (fields []string) {
	for _, m := range realMetrics {
		fields = append(fields, valueField(means, m, digits), valueField(halves, m, digits))
	}
	return fields
}

// valueField returns the value of m, in seconds if it is a time, or "" if it is undefined.
func valueField(values calreport.Values, m metric.Metric, digits int) string {
	x, defined := values[calreport.Key(m)]
	if !defined {
		return ""
	}
	if m.Unit == metric.Time {
		x /= 1e9
	}
	return strconv.FormatFloat(x, 'g', digits, 64)
}
