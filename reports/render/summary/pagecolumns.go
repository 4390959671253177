package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// A pageColumn has a cell for each variant of the configuration with the given index.
type pageColumn struct {
	head string
	cell func(conf int, v *rank.Variant) answer.Cell
}

func textColumn(head string, text func(*rank.Variant) string) pageColumn {
	return pageColumn{head, func(_ int, v *rank.Variant) answer.Cell { return answer.Cell{Text: text(v)} }}
}

func metricColumn(c *rank.Conclusion) pageColumn {
	return pageColumn{label.InSentence(ranktext.MetricHeading(c.By)), func(conf int, v *rank.Variant) answer.Cell {
		return ranktext.MarkedCell(c.Standings[conf], c.Standings[conf].Variant(v.Name))
	}}
}

// secondaryColumn has only the values of a metric, and its sole leaders.
func secondaryColumn(conclusion *rank.Conclusion) pageColumn {
	c := metricColumn(conclusion)
	return pageColumn{c.head, func(conf int, v *rank.Variant) answer.Cell {
		cell := c.cell(conf, v)
		if cell.Mark == answer.Best && conclusion.Standings[conf].FairWinner() != nil {
			return answer.Cell{Text: cell.Text, Mark: answer.Best}
		}
		return answer.Cell{Text: cell.Text}
	}}
}

// otherMetrics returns the conclusions in the main metrics other than the ranked one.
func otherMetrics(c *rank.Comparison) (all []*rank.Conclusion) {
	for _, m := range plot.MainFor(result.HasDeadlines(c.Results...)) {
		if other := c.Under(m.By); other.By.Metric() != c.By.Metric() {
			all = append(all, other.Conclusion())
		}
	}
	return all
}

// addMetrics adds the ranked metric, and the given kind of column for each of the other main metrics.
func (t *pageTable) addMetrics(column func(*rank.Conclusion) pageColumn) {
	t.main = metricColumn(t.Conclusion())
	t.columns = append(t.columns, t.main)
	t.others = otherMetrics(t.Comparison)
	for _, other := range t.others {
		t.columns = append(t.columns, column(other))
	}
	if showsFailed(t.Comparison) {
		t.columns = append(t.columns, textColumn(result.FailedMetric.Title(), failedColumn.cell))
	}
	t.addClasses(column)
	remark := overheadColumn
	if t.HasPeak() {
		t.columns, remark = append(t.columns, textColumn("clients", clientsColumn.cell)), limitColumn
	}
	hasRemark := func(conf rank.Configuration) bool {
		return slices.ContainsFunc(conf.Variants, func(v rank.Variant) bool { return remark.cell(&v, layout.Styler{}) != "" })
	}
	if t.choice == nil && !t.Faulted() && slices.ContainsFunc(t.Configurations, hasRemark) {
		t.columns = append(t.columns, textColumn(strings.TrimSpace(strings.Join(remark.heads[:], " ")), func(v *rank.Variant) string { return remark.cell(v, layout.Styler{}) }))
	}
}

func (t *pageTable) addFaults(s *screen) {
	for _, c := range s.faultColumns(t.Results, slices.ContainsFunc(t.Results, hasBaseline)) {
		isMain := c.head == runtext.TimeToRecover.Title
		t.columns = append(t.columns, pageColumn{c.head, func(_ int, v *rank.Variant) (cell answer.Cell) {
			cell.Text, cell.Interval = c.cells(v)
			if isMain && runset.Unrecovered(v.Runs) != nil {
				cell.Mark = answer.Warning
			}
			return cell
		}})
		if isMain {
			t.main = withLosses(t.columns[len(t.columns)-1])
		}
	}
}

// withLosses adds the share of lost requests to the cells of a column that stands alone. A protocol that recovers by
// giving up requests would otherwise seem to do so for free.
func withLosses(c pageColumn) pageColumn {
	return pageColumn{c.head, func(conf int, v *rank.Variant) answer.Cell {
		cell, lost := c.cell(conf, v), result.FailedMetric.Metric
		if result.HasDeadlines(v.Runs...) {
			lost = result.MissedMetric.Metric
		}
		if share, _ := metric.Mean(lost, v.Runs); share > 0 {
			cell.Interval = prose.DotList([]string{cell.Interval, units.Share(share) + " " + lost.Name})
		}
		return cell
	}}
}

func (t *pageTable) addBesideMain(c pageColumn) {
	t.columns = slices.Insert(t.columns, 1+slices.IndexFunc(t.columns, func(o pageColumn) bool { return o.head == t.main.head }), c)
}
