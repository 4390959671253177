package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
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

// Grid arranges the standings of a sweep of several settings for a map, or for a table in the terminal. The last swept
// dimension gives the columns, and the others the rows. Both are in ascending order.
type Grid struct {
	*rank.Conclusion
	Title   string
	Across  GridAxis
	Down    []GridAxis
	Cells   [][]*rank.Standing // by row and column; nil if that combination did not run
	Omitted string             // says how many rows and columns it has, unless it has all
}

// GridAxis is a swept dimension, with a label for each row or column.
type GridAxis struct {
	dimension.Axis
	Labels []string
}

func gridAxis(values []dimension.Value) GridAxis {
	name, labels := axis(values)
	return GridAxis{dimension.Axis{Dimension: values[0].Dimension(), Discrete: name != "theta"}, labels}
}

// newGrid returns a grid of at most the given size. REQUIRES: at least two dimensions are swept.
func newGrid(c *rank.Conclusion, maxRows, maxColumns int) Grid {
	last, crossovers := len(c.Swept)-1, c.Crossovers()
	allColumns := c.Along(last)
	var allRows []dimension.Point
	for _, i := range c.Ascending() {
		allRows = append(allRows, c.Configurations[i].Values[:last])
	}
	allRows = slices.CompactFunc(allRows, slices.Equal)
	columns := sampledAround(allColumns, maxColumns, crossovers, last, func(v dimension.Value) dimension.Value { return v })
	rows := layout.Sampled(allRows, maxRows)
	if last == 1 {
		rows = sampledAround(allRows, maxRows, crossovers, 0, func(p dimension.Point) dimension.Value { return p[0] })
	}
	g := Grid{Conclusion: c, Title: gridTitle(c.Comparison), Across: gridAxis(columns)}
	g.Omitted = omitted(prose.OfAll(len(columns), len(allColumns), "columns"), prose.OfAll(len(rows), len(allRows), "rows"))
	for _, v := range rows[0] {
		g.Down = append(g.Down, gridAxis(dimension.Along(rows, v.Dimension())))
	}
	for _, row := range rows {
		cells := make([]*rank.Standing, len(columns))
		for i, s := range c.Standings {
			if at := slices.Index(columns, s.Values[last]); at >= 0 && slices.Equal(s.Values[:last], row) {
				cells[at] = &c.Standings[i]
			}
		}
		g.Cells = append(g.Cells, cells)
	}
	return g
}

// Maps returns a grid for each main metric, beginning with the ranked one. It returns nil unless the view compares
// rivals under several swept settings. They show the comparison of a page's document if that is a map.
func Maps(v *rank.View) (all []Grid) {
	const maxCells = 24 // along each axis
	c := v.Comparison
	if judged := runset.WithoutPredictions(v.Results); len(judged) < len(v.Results) {
		c = rank.Compare(v.By, judged)
	}
	if len(c.Swept) < 2 || c.JudgedByFaults() {
		return nil
	}
	c = c.Applicable()
	if choice := c.Choice(); choice != nil && choice.Summarizes() && len(choice.Swept) > 1 {
		c = choice.Comparison
	}
	if !hasMap(c) {
		return nil
	}
	for _, conclusion := range append([]*rank.Conclusion{c.Conclusion()}, mainMetrics(c)...) {
		all = append(all, newGrid(conclusion, maxCells, maxCells))
	}
	return all
}

func hasMap(c *rank.Comparison) bool {
	return len(c.Swept) > 1 && !c.JudgedByFaults() && hasRivals(c) && !isLoadSweep(c)
}

// table returns the cells of the map as text, with the lowest row last as in the picture, or else the values if there are
// no rivals.
func (g Grid) table() answer.Table {
	t := answer.Table{Title: g.Title, Names: len(g.Down)}
	for _, a := range g.Down {
		t.Heads = append(t.Heads, a.Name())
	}
	t.Heads[t.Names-1] = prose.Unbroken(t.Heads[t.Names-1] + ` \ ` + g.Across.Name())
	t.Heads = append(t.Heads, g.Across.Labels...)
	rivals := hasRivals(g.Comparison)
	rows := slices.All(g.Cells)
	if rivals {
		rows = slices.Backward(g.Cells)
	}
	for i, standings := range rows {
		var cells []answer.Cell
		for _, a := range g.Down {
			cells = append(cells, answer.Cell{Text: a.Labels[i]})
		}
		for _, s := range standings {
			switch {
			case s == nil:
				cells = append(cells, answer.Cell{})
			case rivals:
				cell := ranktext.MapCell(*s)
				cells = append(cells, answer.Cell{Text: strings.TrimSpace(cell.Text + " " + cell.Interval)}) // It may break there.
			default:
				cells = append(cells, ranktext.LeaderCell(*s, false))
			}
		}
		t.Rows = append(t.Rows, answer.Row{Cells: cells})
	}
	return t
}

// wholeMapRows is the number of rows up to which a table shows all of a map. A map is the answer, so remarks must not take
// its room.
const wholeMapRows = 12

// byCell returns the form of a grid, which has a cell for each configuration.
func (s *sheet) byCell() form {
	c, rivals := s.Conclusion(), hasRivals(s.Comparison)
	f := form{whole: size{len(s.Configurations), len(s.Along(len(s.Swept) - 1))}, least: size{2, 2}}
	if rivals {
		f.least.rows = wholeMapRows
	}
	f.table = func(z size) answer.Table {
		g := newGrid(c, z.rows, z.columns)
		t := g.table()
		if rivals { // The cells of a map take several lines if they must.
			t.Style, t.Prose = answer.Ruled, len(g.Across.Labels)
			t.Note = s.note(g.Omitted, ranktext.MapLegend(c))
		} else {
			t.Style, t.Note = answer.Matrix, s.note(g.Omitted)
		}
		return t
	}
	return f
}
