package summary

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/render/namedrows"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// WriteTables is WriteAnswer without the limit of one screen. The last swept setting makes the
// columns, and each combination of the others has its own table. Named rows come first, in order.
func WriteNamedTables(w io.Writer, by rank.By, results []*result.Result, width int, named []namedrows.Row) error {
	a := newScreen(rank.Compare(by, result.Printable(results)), prose.For(w, width))
	heading, tables := NamedTables(a.Comparison, named)
	if tables == nil {
		return Write(w, by, results, width)
	}
	failures := a.failures()
	texts := []string{a.heading(), failures, a.Wrap(heading)}
	for _, t := range tables {
		g := layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}
		texts = append(texts, strings.TrimLeft(a.Wrap(t.Title), "\n")+g.Text(a.Width))
	}
	_, err := io.WriteString(w, prose.Sections(append(texts, ranktext.OwnSettingLines(a.Comparison, a.Width), a.Sentences(a.runs.Uncommitted())+a.checkLines()+a.closingRemarks(failures == "", briefAll))...))
	return err
}

func NamedTables(a *rank.Comparison, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if a.Faulted() {
		return "", nil
	}
	rows := tableRows(a, named)
	for _, t := range sceneTables(a.Configurations) {
		if heading, tables = ranktext.MetricHeading(a.By), append(tables, t.fill(rows)); t.axis != "" {
			heading += " by " + t.axis
		}
	}
	return heading, tables
}

// tableRow is a contestant with the cells that introduce it.
type tableRow struct {
	namedrows.Row
	contestant string
	order      int
}

func tableRows(a *rank.Comparison, named []namedrows.Row) []tableRow {
	var rows []tableRow
	for _, s := range a.Configurations {
		for _, c := range s.Variants {
			if slices.ContainsFunc(rows, func(r tableRow) bool { return r.contestant == c.Name }) {
				continue
			}
			row := tableRow{namedrows.Row{Variant: c.Name}, c.Name, len(named)}
			matches := func(c rank.Variant, n namedrows.Row) bool { return n.Matches(c.Runs[0].Setting) }
			if i := slices.IndexFunc(named, func(n namedrows.Row) bool { return matches(c, n) }); i >= 0 {
				row.Name, row.order = named[i].Name, i
				if !slices.ContainsFunc(s.Variants, func(o rank.Variant) bool { return o.Name != c.Name && matches(o, named[i]) }) {
					row.Variant = named[i].Variant + a.Qualifier(c.Runs[0]) // it identifies the contestant
				}
			}
			rows = append(rows, row)
		}
	}
	slices.SortStableFunc(rows, func(x, y tableRow) int { return x.order - y.order })
	return rows
}

// sceneTable is the scenes that differ only in one setting, the axis.
type sceneTable struct {
	title, axis string
	values      []string
	scenes      []*rank.Configuration
}

func sceneTables(scenes []rank.Configuration) []*sceneTable {
	var tables []*sceneTable
	for i := range scenes {
		var last runset.Value
		var others []string
		for j, v := range sweptIn(scenes, i) {
			if j > 0 && last.Setting != "" { // a run without workload parameters has an empty one
				others = append(others, last.Setting+" "+last.Text)
			}
			last = v
		}
		title := strings.Join(others, ", ")
		at := slices.IndexFunc(tables, func(t *sceneTable) bool { return t.title == title })
		if at < 0 {
			at, tables = len(tables), append(tables, &sceneTable{title: title, axis: last.Setting})
		}
		t := tables[at]
		t.values, t.scenes = append(t.values, last.Text), append(t.scenes, &scenes[i])
	}
	return tables
}

// sweptIn returns the values of configuration i that not all configurations share.
func sweptIn(scenes []rank.Configuration, i int) []runset.Value {
	return slices.DeleteFunc(expandedValues(&scenes[i]), func(v runset.Value) bool {
		return !slices.ContainsFunc(scenes, func(s rank.Configuration) bool { return !slices.Contains(expandedValues(&s), v) })
	})
}

// expandedValues returns the configuration's values, with each workload parameter as a setting of its own.
func expandedValues(s *rank.Configuration) (all []runset.Value) {
	for _, v := range s.Values {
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

func (t *sceneTable) fill(rows []tableRow) namedrows.Table {
	g := namedrows.Table{Title: t.title, Heads: append([]string{"name", "protocol"}, t.values...)}
	for _, row := range rows {
		cells := []string{row.Name, row.Variant}
		for _, s := range t.scenes {
			cell := "–"
			if c := s.Variant(row.contestant); c != nil {
				cell = ranktext.ValueCell(c)
			}
			cells = append(cells, cell)
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}
