package summary

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/base/names"
	"interleave/internal/render/namedrows"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// WriteNamedTables is like Write, but is not limited to one screen. The last swept setting gives the columns,
// and each combination of the other swept settings has its own table. Named rows come first, in order.
func WriteNamedTables(w io.Writer, by rank.By, results []*result.Result, width int, named []namedrows.Row) error {
	s := newScreen(rank.Compare(by, result.Printable(results)), prose.For(w, width))
	heading, tables := NamedTables(s.Comparison, named)
	if tables == nil {
		return Write(w, by, results, width)
	}
	failures := s.failures()
	texts := []string{s.heading(), failures, s.Wrap(heading)}
	for _, t := range tables {
		g := layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}
		texts = append(texts, strings.TrimLeft(s.Wrap(t.Title), "\n")+g.Text(s.Width))
	}
	_, err := io.WriteString(w, prose.Sections(append(texts, ranktext.OwnSettingLines(s.Comparison, s.Width), s.Sentences(s.runs.Uncommitted())+s.skippedChecks()+s.closingRemarks(failures == "", briefAll))...))
	return err
}

// NamedTables returns the tables of WriteNamedTables and their common heading. It returns no tables if a fault
// was injected in any run.
func NamedTables(c *rank.Comparison, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if c.Faulted() {
		return "", nil
	}
	rows := tableRows(c, named)
	for _, t := range axisTables(c.Configurations, named) {
		if heading, tables = ranktext.MetricHeading(c.By), append(tables, t.fill(rows)); t.axis != "" {
			heading += " by " + t.axis
		}
	}
	return heading, tables
}

// tableRow is a variant with the cells that name it.
type tableRow struct {
	namedrows.Row
	name  string
	order int
}

func tableRows(c *rank.Comparison, named []namedrows.Row) []tableRow {
	var rows []tableRow
	for _, conf := range c.Configurations {
		for _, v := range conf.Variants {
			if slices.ContainsFunc(rows, func(r tableRow) bool { return r.name == v.Name }) {
				continue
			}
			row := tableRow{namedrows.Row{Variant: v.Name}, v.Name, len(named)}
			matches := func(v rank.Variant, n namedrows.Row) bool { return n.Matches(v.Runs[0].Setting) }
			if i := slices.IndexFunc(named, func(n namedrows.Row) bool { return matches(v, n) }); i >= 0 {
				row.Name, row.order = named[i].Name, i
				if !slices.ContainsFunc(conf.Variants, func(o rank.Variant) bool { return o.Name != v.Name && matches(o, named[i]) }) {
					row.Variant = named[i].Variant             // the row matches only this variant
					if !named[i].Assigns("full-replication") { // the qualifier would repeat that value
						row.Variant += c.Qualifier(v.Runs[0])
					}
				}
			}
			rows = append(rows, row)
		}
	}
	slices.SortStableFunc(rows, func(x, y tableRow) int { return x.order - y.order })
	return rows
}

// axisTable holds the configurations that differ only in one setting, the axis.
type axisTable struct {
	title, axis string
	values      []string
	// columns has the configurations of each value. There are several if they differ in a setting that the rows assign.
	columns [][]*rank.Configuration
}

func axisTables(confs []rank.Configuration, named []namedrows.Row) []*axisTable {
	assigned := func(v runset.Value) bool {
		return slices.ContainsFunc(named, func(r namedrows.Row) bool { return r.Assigns(v.Setting) })
	}
	var tables []*axisTable
	for i := range confs {
		var last runset.Value
		var others []string
		for j, v := range slices.DeleteFunc(sweptIn(confs, i), assigned) {
			if j > 0 && last.Setting != "" { // a run without workload parameters yields an empty setting name
				others = append(others, names.Shown(last.Setting)+" "+last.Text)
			}
			last = v
		}
		title := strings.Join(others, ", ")
		at := slices.IndexFunc(tables, func(t *axisTable) bool { return t.title == title })
		if at < 0 {
			at, tables = len(tables), append(tables, &axisTable{title: title, axis: names.Shown(last.Setting)})
		}
		tables[at].add(last.Text, &confs[i])
	}
	return tables
}

// add puts conf in the column of its value, unless that column already has one of its variants.
func (t *axisTable) add(value string, conf *rank.Configuration) {
	i := slices.Index(t.values, value)
	if i < 0 || slices.ContainsFunc(conf.Variants, func(v rank.Variant) bool { return variantIn(t.columns[i], v.Name) != nil }) {
		i, t.values, t.columns = len(t.values), append(t.values, value), append(t.columns, nil)
	}
	t.columns[i] = append(t.columns[i], conf)
}

// variantIn returns a column's variant of the given name, or nil.
func variantIn(column []*rank.Configuration, name string) *rank.Variant {
	for _, conf := range column {
		if v := conf.Variant(name); v != nil {
			return v
		}
	}
	return nil
}

// sweptIn returns the values of configuration i that not all configurations share.
func sweptIn(confs []rank.Configuration, i int) []runset.Value {
	return slices.DeleteFunc(expandedValues(&confs[i]), func(v runset.Value) bool {
		return !slices.ContainsFunc(confs, func(conf rank.Configuration) bool { return !slices.Contains(expandedValues(&conf), v) })
	})
}

// expandedValues returns the configuration's values, with each workload parameter as a setting of its own.
func expandedValues(conf *rank.Configuration) (all []runset.Value) {
	for _, v := range conf.Values {
		if v.Setting != "workload-param" {
			all = append(all, v)
			continue
		}
		for param := range strings.SplitSeq(v.Text, ", ") {
			name, value, _ := strings.Cut(param, "=")
			all = append(all, runset.Value{Setting: name, Text: value})
		}
	}
	return all
}

func (t *axisTable) fill(rows []tableRow) namedrows.Table {
	g := namedrows.Table{Title: t.title, Heads: append([]string{"name", "protocol"}, t.values...)}
	for _, row := range rows {
		cells := []string{row.Name, row.Variant}
		for _, column := range t.columns {
			cell := "–"
			if v := variantIn(column, row.name); v != nil {
				cell = ranktext.ValueCell(v)
			}
			cells = append(cells, cell)
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}
