package summary

import (
	"slices"
	"strconv"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/result"
)

// maxPeakRows is the largest number of rows of a comparison of peaks that the summary lists with their loads and limits.
const maxPeakRows = 40

var clientsColumn = contextColumn{[2]string{"", "clients"}, 7, func(v *rank.Variant) string {
	if p := v.Runs[0].Peak; p != nil {
		return strconv.Itoa(p.Clients)
	}
	return runset.Clients(v.Runs[0])
}}

var limitColumn = remarkColumn{[2]string{"", "limited by"}, func(v *rank.Variant, _ layout.Styler) string {
	if p := v.Runs[0].Peak; p != nil {
		return label.PeakLimit(p)
	}
	return ""
}, true}

// listsPeaks reports whether the comparison has peaks, and few enough rows to give each its line.
func listsPeaks(c *rank.Comparison) bool {
	rows := 0
	for _, conf := range c.Configurations {
		rows += len(conf.Variants)
	}
	return rows <= maxPeakRows && slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Peak != nil })
}
