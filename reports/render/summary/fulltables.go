package summary

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// WriteTables is like Write, but is not limited to one screen. The x-axis of the layout gives the columns, and each
// combination of the other dimensions has its own table. Named rows keep their order, except that those weaker than
// serializable come last.
func WriteTables(w io.Writer, by rank.By, l dimension.Layout, results []*result.Result, width int) error {
	printable := result.Printable(results)
	s := newScreen(rank.Compare(by, printable), prose.For(w, width))
	view, _ := rank.NewView(by, printable, l) // The command has reported any error.
	heading, tables := Tables(view)
	if measured, _ := runset.Paired(results); tables == nil || measured != nil {
		return Write(w, by, results, width)
	}
	s.find()
	texts := []string{s.heading(), s.failures(), ranktext.OptimaText(s.Choice(), s.Width), s.Wrap(heading)}
	// The definitions of the rows move below the tables if they would make one too wide.
	named := namedrows.Any(results)
	separate := slices.ContainsFunc(tables, func(t namedrows.Table) bool {
		return !named || !(&layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}).OneLine(s.Width)
	})
	for _, t := range tables {
		g := &layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}
		if separate {
			g = withOneName(t, named)
		}
		g.Rows = weakerLast(g.Rows, t.Weaker, s.Style)
		texts = append(texts, strings.TrimLeft(s.Wrap(t.Title), "\n")+g.Text(s.Width))
	}
	if separate {
		definitions := ""
		for _, row := range tables[0].Rows {
			if row[0] != "" {
				definitions += s.Wrap(row[0] + " = " + row[1])
			}
		}
		texts = append(texts, definitions)
	}
	_, err := io.WriteString(w, prose.Sections(append(texts, ranktext.OwnSettingLines(view.Comparison, s.Width), s.closingRemarks())...))
	return err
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

// withOneName returns a table in which each row has only its name or, if it has none, its protocol.
func withOneName(t namedrows.Table, named bool) *layout.Table {
	g := &layout.Table{Heads: slices.Clone(t.Heads[1:]), Names: 1}
	if named {
		g.Heads[0] = t.Heads[0]
	}
	for _, row := range t.Rows {
		g.Add(append([]string{cmp.Or(row[0], row[1])}, row[2:]...)...)
	}
	return g
}

// Tables returns the tables of WriteTables and their common heading. It returns no tables if a fault
// was injected in any run.
func Tables(v *rank.View) (heading string, tables []namedrows.Table) {
	if v.Faulted() || len(v.Configurations) == 0 {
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
				cells = append(cells, fullCell(&v.Configurations[member], rows[i].Name, v.Base))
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
