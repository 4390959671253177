package summary

import (
	"slices"

	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/answer"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
)

// hasRivals reports whether any configuration has several contenders.
func hasRivals(c *rank.Comparison) bool {
	return slices.ContainsFunc(c.Configurations, func(conf rank.Configuration) bool { return len(conf.Contenders()) > 1 })
}

func gridTitle(c *rank.Comparison) string {
	weak := slices.ContainsFunc(c.Configurations, func(conf rank.Configuration) bool { return !conf.Contenders()[0].Serializable() })
	one, of := c.Configurations[0].Contenders()[0].Name, " of "
	if c.By.Metric().Class != metric.All { // the heading ends in "of CLASS"
		of = " with "
	}
	switch several := hasRivals(c); {
	case several && weak:
		return prose.Capitalized(ranktext.Superlative(c.By)) + ", all weaker than serializable"
	case several:
		return prose.Capitalized(ranktext.Superlative(c.By)) + " among serializable protocols"
	case len(c.Configurations[0].Variants) > 1 && weak:
		return ranktext.MetricHeading(c.By) + of + one + " (the others have no isolation)"
	case len(c.Configurations[0].Variants) > 1:
		return ranktext.MetricHeading(c.By) + of + one + " (the others are weaker than serializable)"
	default:
		return ranktext.MetricHeading(c.By) + of + one
	}
}

// leaders returns a table of at most the given size, with the leader of a configuration in each cell. The last swept
// dimension gives the columns, and the others the rows. REQUIRES: at least two are swept.
func leaders(c *rank.Comparison, crossovers []rank.Crossover, maxRows, maxColumns int) answer.Table {
	last := len(c.Swept) - 1
	x := dimension.Axis{Dimension: c.Configurations[0].Values[last].Dimension(), Discrete: true}
	allRows, allColumns := x.Panels(c.Points()), slices.Concat(dimension.Scales(dimension.Along(c.Points(), x.Dimension))...)
	columns := sampledAround(allColumns, maxColumns, crossovers, last, func(v dimension.Value) dimension.Value { return v })
	rows := layout.Sampled(allRows, maxRows)
	if last == 1 {
		rows = sampledAround(allRows, maxRows, crossovers, 0, func(p dimension.Panel) dimension.Value { return p.Rest[0] })
	}
	t := answer.Table{Title: gridTitle(c), Names: last, Rows: make([]answer.Row, len(rows))}
	for d := range last {
		var values []dimension.Value
		for _, p := range rows {
			values = append(values, p.Rest[d])
		}
		setting, labels := axis(values)
		t.Heads = append(t.Heads, setting)
		for i := range rows {
			t.Rows[i].Cells = append(t.Rows[i].Cells, answer.Cell{Text: labels[i]})
		}
	}
	across, heads := axis(columns)
	t.Heads[last-1] += ` \ ` + across
	t.Heads = append(t.Heads, heads...)
	rivals := hasRivals(c)
	for i, p := range rows {
		for _, column := range columns {
			var cell answer.Cell
			if at := slices.Index(p.Xs, column); at >= 0 {
				cell = ranktext.LeaderCell(c.Configurations[p.Members[at]].Standing(), rivals)
			}
			t.Rows[i].Cells = append(t.Rows[i].Cells, cell)
		}
	}
	t.Note = omitted(prose.OfAll(len(columns), len(allColumns), "columns"), prose.OfAll(len(rows), len(allRows), "rows"))
	return t
}

// grid returns the table of leaders, with as many columns as fit.
func (w *bodyWriter) grid(room int) string {
	for n := min(len(w.Configurations), w.Width/minColumnWidth); ; n-- {
		if t := leaders(w.Comparison, w.crossovers, max(2, room-5), n); n <= 2 || t.Plain().OneLine(w.Width) {
			return w.Wrap(t.Title) + t.Plain().Text(w.Width) + seeDetails(w.Printer, t.Note)
		}
	}
}
