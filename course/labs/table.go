package labs

import (
	"cmp"
	"slices"

	"interleave/course/labs/labreport"
	"interleave/txnproto/locking/lockmode"
)

// tables returns the lab's tables, or the default one.
func (l *Lab) tables(all []Outcome) []Table {
	switch {
	case len(l.Tables) > 0 || l.Brief:
		return l.Tables
	case slices.ContainsFunc(all, func(o Outcome) bool { return o.Measured != "" }):
		return []Table{{Values: []string{"outcome", "measured"}}}
	default:
		return []Table{{Values: []string{"outcome"}}}
	}
}

// resultTable has a row for each outcome to which one of the table's values applies.
func resultTable(table Table, all []Outcome, decisive []condition) labreport.Table {
	selectors, _ := table.selectors() // validated by Open
	var rows []int
	for i := range all {
		if slices.ContainsFunc(selectors, func(s selector) bool { return s.cell(&all[i]) != "" }) {
			rows = append(rows, i)
		}
	}
	t := labreport.Table{Title: table.Title, Heads: []string{"case"}, Names: 1}
	if slices.ContainsFunc(rows, func(i int) bool { return all[i].Column != all[rows[0]].Column }) {
		t.Heads, t.Names = append(t.Heads, "variant"), 2
	}
	for _, s := range selectors {
		t.Heads = append(t.Heads, s.heading)
	}
	for n, i := range rows {
		row := []labreport.Cell{{Text: all[i].Case}, {Text: all[i].Column}}[:t.Names]
		if n > 0 && all[rows[n-1]].Case == all[i].Case {
			row[0].Text = ""
		}
		for j, s := range selectors {
			text := s.cell(&all[i])
			cell := labreport.Cell{Text: cmp.Or(text, notApplicable)}
			cell.Decisive = slices.ContainsFunc(decisive, func(c condition) bool {
				return c.value.name == s.name && c.value.argument == s.argument && c.reads(all[i].title())
			})
			if _, numeric := number(text); !numeric && text != "" {
				t.Prose = max(t.Prose, len(selectors)-j) // leading numbers stay right-aligned
				if text != none {
					cell.Tone = values[s.name].tone
				}
			}
			row = append(row, cell)
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// briefTable is a matrix of cases by columns.
func (l *Lab) briefTable(all []Outcome, decisive []condition) labreport.Table {
	t := labreport.Table{Heads: []string{"case"}, Names: 1, Prose: len(l.Columns)}
	for _, c := range l.Columns {
		t.Heads = append(t.Heads, cmp.Or(c.Name, "outcome"))
	}
	for i, o := range all {
		if i%len(l.Columns) == 0 {
			t.Rows = append(t.Rows, []labreport.Cell{{Text: o.Case}})
		}
		cell := labreport.Cell{Text: o.Text}
		cell.Decisive = slices.ContainsFunc(decisive, func(c condition) bool { return c.reads(o.title()) })
		if o.Measured != "" && o.Measured != o.Text {
			cell.Text += " (measured: " + o.Measured + ")"
		}
		if r := o.result; r != nil && r.sessions != nil && len(r.sessions.Anomalies) > 0 {
			cell.Tone = labreport.Bad
		}
		row := &t.Rows[len(t.Rows)-1]
		*row = append(*row, cell)
	}
	return t
}

// lockMatrix asks the lock manager which multiple-granularity modes are compatible.
func lockMatrix() labreport.Table {
	modes := []struct {
		mode lockmode.Mode
		name string
	}{
		{lockmode.IS, "intention shared"},
		{lockmode.IX, "intention exclusive"},
		{lockmode.S, "shared"},
		{lockmode.SIX, "shared + intention exclusive"},
		{lockmode.X, "exclusive"},
	}
	t := labreport.Table{Heads: []string{"lock compatibility"}, Names: 1, Prose: len(modes)}
	for _, held := range modes {
		t.Heads = append(t.Heads, held.mode.String())
		row := []labreport.Cell{{Text: held.mode.String() + " (" + held.name + ")"}}
		for _, requested := range modes {
			cell := "no"
			if lockmode.Compatible(held.mode, requested.mode) {
				cell = "yes"
			}
			row = append(row, labreport.Cell{Text: cell})
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
