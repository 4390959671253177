package summary

import (
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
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

// classTables returns a table of the main metrics of each class that a swept setting names.
func (s *screen) classTables() (text string) {
	const maxRows = 8
	for _, class := range sweptClasses(s.Comparison) {
		metrics := classMetrics(s.Comparison, class)
		g := &layout.Table{Heads: []string{"class " + class}, Names: 1}
		for _, by := range metrics {
			g.Heads = append(g.Heads, strings.TrimSuffix(by.Metric().Title(), " of "+class))
		}
		shown := layout.Sampled(s.Configurations, max(2, maxRows/len(s.Rows())))
		for _, conf := range shown {
			for _, v := range rank.InRowOrder(conf.InRankOrder()) {
				cells := []string{prose.DotList([]string{v.Name, ranktext.Title(&conf)})}
				for _, by := range metrics {
					cells = append(cells, ranktext.ValueText(rank.NewVariant(v.Name, by, v.Runs)))
				}
				g.Add(cells...)
			}
		}
		text += g.Text(s.Width) + omissionNote(s.Printer, prose.OfAll(len(shown), len(s.Configurations), "configurations")) + "\n"
	}
	return text
}

// addClasses adds a column for the first two metrics of each class that a swept setting names.
func (t *pageTable) addClasses(column func(*rank.Conclusion) pageColumn) {
	for _, class := range sweptClasses(t.Comparison) {
		for _, by := range classMetrics(t.Comparison, class)[:2] {
			if other := t.Under(by).Conclusion(); other.By != t.By {
				t.others, t.columns = append(t.others, other), append(t.columns, column(other))
			}
		}
	}
}
