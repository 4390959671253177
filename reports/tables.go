package reports

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/render/namedrows"
)

// WriteTables is WriteAnswer without the limit of one screen. The last swept setting makes the
// columns, and each combination of the others has its own table. Named rows come first, in order.
func (by Ranking) WriteTables(w io.Writer, results []*Result, width int, named []namedrows.Row) error {
	a := by.newAnswer(printable(results))
	heading, tables := a.namedTables(named)
	if tables == nil {
		return by.WriteAnswer(w, results, width)
	}
	a.width, a.style = max(width, Width), layout.StylerFor(w)
	failures := a.failures()
	texts := []string{a.heading(), failures, a.wrap(heading)}
	for _, t := range tables {
		g := layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}
		texts = append(texts, strings.TrimLeft(a.wrap(t.Title), "\n")+g.Text(a.width))
	}
	_, err := io.WriteString(w, sections(append(texts, a.ownSettingLines(), a.prose(a.uncommitted())+a.checkLines()+a.closingRemarks(failures == "", briefAll))...))
	return err
}

// NamedTables returns the tables of WriteTables and their common heading. There are none without
// named rows, or with faults.
func (by Ranking) NamedTables(results []*Result, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if len(named) == 0 {
		return "", nil
	}
	return by.newAnswer(results).namedTables(named)
}

func (a *answer) namedTables(named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if a.faulted() {
		return "", nil
	}
	rows := a.tableRows(named)
	for _, t := range sceneTables(a.heads, a.scenes) {
		heading, tables = strings.TrimSuffix(a.by.heading()+" by "+t.axis, " by "), append(tables, t.fill(rows))
	}
	return heading, tables
}

// tableRow is a contestant with the cells that introduce it.
type tableRow struct {
	namedrows.Row
	contestant string
	order      int
}

func (a *answer) tableRows(named []namedrows.Row) []tableRow {
	var rows []tableRow
	for _, s := range a.scenes {
		for _, c := range s.contestants {
			if slices.ContainsFunc(rows, func(r tableRow) bool { return r.contestant == c.name }) {
				continue
			}
			row := tableRow{namedrows.Row{Variant: c.name}, c.name, len(named)}
			matches := func(c contestant, n namedrows.Row) bool { return n.Matches(c.runs[0].Setting) }
			if i := slices.IndexFunc(named, func(n namedrows.Row) bool { return matches(c, n) }); i >= 0 {
				row.Name, row.order = named[i].Name, i
				if !slices.ContainsFunc(s.contestants, func(o contestant) bool { return o.name != c.name && matches(o, named[i]) }) {
					row.Variant = named[i].Variant + a.qualifier(c.runs[0]) // it identifies the contestant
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
	scenes      []*scene
}

func sceneTables(heads []string, scenes []scene) []*sceneTable {
	var tables []*sceneTable
	for i := range scenes {
		swept := sweptIn(heads, scenes, i)
		last := max(len(swept)-1, 0)
		title := strings.Join(swept[:last], ", ")
		axis, value, _ := strings.Cut(strings.Join(swept[last:], ""), " ")
		at := slices.IndexFunc(tables, func(t *sceneTable) bool { return t.title == title })
		if at < 0 {
			at, tables = len(tables), append(tables, &sceneTable{title: title, axis: axis})
		}
		t := tables[at]
		t.values, t.scenes = append(t.values, value), append(t.scenes, &scenes[i])
	}
	return tables
}

// sweptIn returns the settings of scene i that not all scenes have, each as "name value".
func sweptIn(heads []string, scenes []scene, i int) []string {
	return slices.DeleteFunc(scenes[i].settings(heads), func(setting string) bool {
		return !slices.ContainsFunc(scenes, func(s scene) bool { return !slices.Contains(s.settings(heads), setting) })
	})
}

// settings returns the scene's label, in which each workload parameter counts as a setting.
func (s *scene) settings(heads []string) []string {
	var all []string
	for i, value := range s.label {
		if heads[i] != "workload-param" {
			all = append(all, heads[i]+" "+value)
			continue
		}
		for param := range strings.SplitSeq(value, ", ") {
			all = append(all, strings.Replace(param, "=", " ", 1))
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
			if c := s.contestant(row.contestant); c != nil {
				cell = c.cell()
			}
			cells = append(cells, cell)
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}
