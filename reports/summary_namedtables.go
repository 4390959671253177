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
func writeNamedTables(w io.Writer, by rankBy, results []*Result, width int, named []namedrows.Row) error {
	a := newScreen(newAnswer(by, printable(results)), printerFor(w, width))
	heading, tables := namedTables(a.answer, named)
	if tables == nil {
		return writeSummary(w, by, results, width)
	}
	failures := a.failures()
	texts := []string{a.heading(), failures, a.wrap(heading)}
	for _, t := range tables {
		g := layout.Table{Heads: t.Heads, Rows: t.Rows, Names: 2}
		texts = append(texts, strings.TrimLeft(a.wrap(t.Title), "\n")+g.Text(a.width))
	}
	_, err := io.WriteString(w, sections(append(texts, ownSettingLines(a.answer, a.width), a.prose(a.runs.uncommitted())+a.checkLines()+a.closingRemarks(failures == "", briefAll))...))
	return err
}

func namedTables(a *answer, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if a.faulted() {
		return "", nil
	}
	rows := tableRows(a, named)
	for _, t := range sceneTables(a.scenes) {
		if heading, tables = metricHeading(a.by), append(tables, t.fill(rows)); t.axis != "" {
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

func tableRows(a *answer, named []namedrows.Row) []tableRow {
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

func sceneTables(scenes []scene) []*sceneTable {
	var tables []*sceneTable
	for i := range scenes {
		var last sweptSetting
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
func sweptIn(scenes []scene, i int) []sweptSetting {
	return slices.DeleteFunc(expandedValues(&scenes[i]), func(v sweptSetting) bool {
		return !slices.ContainsFunc(scenes, func(s scene) bool { return !slices.Contains(expandedValues(&s), v) })
	})
}

// expandedValues returns the configuration's values, with each workload parameter as a setting of its own.
func expandedValues(s *scene) (all []sweptSetting) {
	for _, v := range s.label {
		if v.Setting != "workload-param" {
			all = append(all, v)
			continue
		}
		for param := range strings.SplitSeq(v.Text, ", ") {
			name, value, _ := strings.Cut(param, "=")
			all = append(all, sweptSetting{Setting: name, Text: value})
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
				cell = valueCell(c)
			}
			cells = append(cells, cell)
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}
