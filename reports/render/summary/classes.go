package summary

import (
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// sweptClasses returns as many of rank.Comparison.SweptClasses as a first screen has room for.
func sweptClasses(c *rank.Comparison) []string { return layout.Sampled(c.SweptClasses(), 2) }

// classMetrics returns the main metrics of a class.
func classMetrics(c *rank.Comparison, class string) []rank.By {
	if result.HasDeadlines(c.Results...) {
		return []rank.By{rank.ByMissed.OfClass(class), rank.ByP99.OfClass(class), rank.ByGoodput.OfClass(class)}
	}
	return []rank.By{rank.ByThroughput.OfClass(class), rank.ByP99.OfClass(class), rank.ByStarved.OfClass(class)}
}

// classTables returns a terminal's table of the main metrics of each class that a swept setting names.
func (b *builder) classTables(c *rank.Comparison) (tables []answer.Table) {
	const maxRows = 8
	for _, class := range sweptClasses(c) {
		metrics := classMetrics(c, class)
		t := answer.Table{Heads: []string{"class " + class}, Names: 1}
		for _, by := range metrics {
			t.Heads = append(t.Heads, strings.TrimSuffix(by.Metric().Title(), " of "+class))
		}
		shown := layout.Sampled(c.Configurations, max(2, maxRows/len(c.Rows())))
		for _, conf := range shown {
			for _, v := range rank.InRowOrder(conf.InRankOrder()) {
				cells := []string{prose.DotList([]string{v.Name, ranktext.Title(&conf)})}
				for _, by := range metrics {
					cells = append(cells, ranktext.ValueText(rank.NewVariant(v.Name, by, v.Runs)))
				}
				t.Rows = append(t.Rows, answer.Row{Cells: answer.Cells(cells...)})
			}
		}
		t.Note = b.note(omitted(prose.OfAll(len(shown), len(c.Configurations), "configurations")))
		tables = append(tables, t)
	}
	return tables
}
