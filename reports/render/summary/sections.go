package summary

import (
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// This file has the tables that a page shows besides those of its document. They have the same forms and columns.

// BesideMap returns the tables that a page's document would have beside the map of another metric.
func BesideMap(v *rank.View, by rank.By) []answer.Table {
	under := *v
	under.Comparison = v.Under(by)
	b := builder{Medium: Page(nil), view: &under}
	return b.pageSheet(under.Comparison).besideMap()
}

// Values returns the main metrics of some runs of a view, and their availability if they have faults. These tables have a row
// for every variant of every configuration.
func Values(v *rank.View, runs []*result.Result) (tables []answer.Table) {
	c := v.Part(runs)
	if c.Faulted() {
		faults := Page(nil).newSheet(c.OnlyFaulted(), v)
		faults.faults = true
		tables = append(tables, unlimited.fit(faults.byRow()))
	}
	metrics := Page(nil).newSheet(c, v)
	metrics.faults, metrics.allIntervals = false, true
	metrics.rankOtherMetrics()
	return append(tables, unlimited.fit(metrics.byRow()))
}

// AllValues returns a table for each combination of the dimensions that are not on the x-axis, and their common heading. It
// returns no tables if a fault was injected in any run.
func AllValues(v *rank.View) (heading string, tables []answer.Table) {
	if v.Faulted() || len(v.Configurations) == 0 {
		return "", nil
	}
	s := Page(nil).newSheet(v.Comparison, v)
	heading, tables = s.byPanel()
	last := &tables[len(tables)-1]
	last.Note = s.note("", append(s.legend(*last), s.definitions())...)
	return heading, tables
}

// PredictionErrors returns the errors of each metric over all rows, and the prediction of each row.
func PredictionErrors(by rank.By, measured, predicted []*result.Result) (byMetric, byRow answer.Table) {
	c, model := rank.Compare(by, measured), rank.Compare(by, predicted)
	s := Page(nil).newSheet(rankedPart(c), &rank.View{Comparison: c})
	s.model = model
	return predictionErrors(c, model), unlimited.fit(s.byRow())
}

// definitions says what the names of the rows stand for, unless they say so themselves.
func (s *sheet) definitions() string {
	var all []string
	for _, v := range s.Rows() {
		if v.Definition != "" && !strings.EqualFold(v.PlainName, v.Definition) && !strings.HasSuffix(v.PlainName, "("+v.Definition+")") {
			all = append(all, prose.Unbroken(v.PlainName+" = ")+v.Definition)
		}
	}
	return strings.Join(all, "; ")
}
