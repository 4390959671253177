package summary

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
)

// fullTables returns all values of a view. A few configurations get bars, with the other main metrics. Otherwise the
// x-axis gives the columns, and each combination of the other dimensions has its own table. Named rows keep their order,
// except that those weaker than serializable come last.
func (s *screen) fullTables(view *rank.View) string {
	const maxBars = 3 // configurations
	named, n := namedrows.Any(view.Results), len(view.Configurations)
	w := &bodyWriter{Comparison: view.Comparison, Printer: s.Printer, base: view.Base}
	heading, tables := tablesOf(view, func(conf *rank.Configuration, name string) string {
		if view.Base != "" {
			return fullCell(conf, name, view.Base)
		}
		return w.cell(conf.Standing(), conf.Variant(name))
	})
	switch {
	case isLoadSweep(view.Comparison) && view.Base == "" && view.Layout.X == "":
		return w.latencyByLoad(math.MaxInt) + w.definitions()
	case n == 1, n <= maxBars && named && view.Layout.X == "":
		return w.bars() + w.definitions()
	}
	var texts []string
	rows := view.Rows()
	for _, t := range tables {
		g := &layout.Table{Heads: t.Heads[1:], Names: 1}
		for i, row := range t.Rows {
			g.Add(append([]string{rows[i].Name}, row[2:]...)...)
		}
		g.Rows = weakerLast(g.Rows, t.Weaker, s.Style)
		texts = append(texts, strings.TrimLeft(s.Wrap(t.Title), "\n")+g.Text(s.Width))
	}
	return s.Wrap(heading) + prose.Sections(texts...) + w.definitions()
}

// definitions says what the names of the rows stand for, unless they say so themselves.
func (w *bodyWriter) definitions() string {
	var all []string
	for _, v := range w.Rows() {
		if v.Definition != "" && !strings.EqualFold(v.PlainName, v.Definition) && !strings.HasSuffix(v.PlainName, "("+v.Definition+")") {
			all = append(all, prose.Unbroken(v.PlainName+" = ")+v.Definition)
		}
	}
	if all == nil {
		return ""
	}
	return "\n" + w.Wrap(strings.Join(all, "; "))
}

// weakerLast moves the rows that are weaker than serializable below their heading.
func weakerLast(rows [][]string, weaker []bool, style layout.Styler) [][]string {
	groups := map[bool][][]string{}
	for i, row := range rows {
		groups[weaker[i]] = append(groups[weaker[i]], row)
	}
	if groups[true] == nil {
		return rows
	}
	return slices.Concat(groups[false], [][]string{{style.Faint(ranktext.WeakerHeading)}}, groups[true])
}

// Tables returns a table for each combination of the dimensions that are not on the x-axis, and their common heading. It
// returns no tables if a fault was injected in any run.
func Tables(v *rank.View) (heading string, tables []namedrows.Table) {
	if v.Faulted() {
		return "", nil
	}
	return tablesOf(v, func(conf *rank.Configuration, name string) string { return fullCell(conf, name, v.Base) })
}

func tablesOf(v *rank.View, cell func(conf *rank.Configuration, name string) string) (heading string, tables []namedrows.Table) {
	if len(v.Configurations) == 0 {
		return "", nil
	}
	heading = ranktext.MetricHeading(v.By)
	rows := v.Rows()
	if i := slices.IndexFunc(rows, func(row rank.Variant) bool { return row.ID == v.Base }); i >= 0 {
		heading = v.By.Metric().Heading() + " relative to " + rows[i].PlainName
	}
	x := columnAxis(v.Comparison, v.Axis)
	if v.Layout.X != "" && v.Axis.Setting == "" { // the rows are the x-axis
		x = dimension.Axis{}
	}
	if x.Setting != "" {
		name, _ := axis(dimension.Along(v.Points(), x.Dimension))
		heading += " by " + name
	}
	for _, p := range panelsOf(v.Comparison, x) {
		t := namedrows.Table{Title: ranktext.PointTitle(p.Rest), Heads: []string{"name", "protocol", v.By.Metric().Title()}}
		if p.Xs != nil {
			_, labels := axis(p.Xs)
			t.Heads = append(t.Heads[:2], labels...)
		}
		for i := range rows {
			cells := rowName(v.Comparison, &rows[i])
			for _, member := range p.Members {
				cells = append(cells, cell(&v.Configurations[member], rows[i].Name))
			}
			t.Rows = append(t.Rows, cells)
			t.Weaker = append(t.Weaker, !rows[i].Serializable())
		}
		tables = append(tables, t)
	}
	return heading, tables
}

// columnAxis returns the axis of a table's columns: that of the charts or, if they have none, the last swept dimension.
func columnAxis(c *rank.Comparison, x dimension.Axis) dimension.Axis {
	if swept := c.Configurations[0].Values; x.Setting == "" && len(swept) > 0 {
		x.Dimension = swept[len(swept)-1].Dimension()
	}
	x.Discrete = x.Setting != ""
	return x
}

// rowName returns the name of a variant's row, and what it stands for.
func rowName(c *rank.Comparison, v *rank.Variant) []string {
	switch r := v.Runs[0]; {
	case r.Row == nil:
		return []string{"", v.Name}
	case slices.Contains(strings.Fields(v.Definition), "full-replication=async"): // the qualifier would repeat that value
		return []string{v.PlainName, v.Definition}
	default:
		return []string{v.PlainName, v.Definition + c.Qualifier(r)}
	}
}

// fullCell returns the value of the named variant, or its ratio to that of the variant with the ID base.
func fullCell(conf *rank.Configuration, name, base string) string {
	v, divisor := conf.Variant(name), conf.WithID(base)
	switch {
	case v == nil, base != "" && divisor == nil:
		return "–"
	case base == "":
		return ranktext.ValueCell(v)
	default:
		return ranktext.RatioCell(v, divisor)
	}
}
