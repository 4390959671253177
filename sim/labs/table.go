package labs

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/txnproto/locking"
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

// resultTable has a row for each outcome to which one of the selectors applies.
func resultTable(all []Outcome, selectors []selector, style layout.Styler) *layout.Table {
	all = slices.DeleteFunc(slices.Clone(all), func(o Outcome) bool {
		return !slices.ContainsFunc(selectors, func(s selector) bool { return s.cell(&o) != "" })
	})
	t := &layout.Table{Heads: []string{"case"}, Names: 1}
	if slices.ContainsFunc(all, func(o Outcome) bool { return o.Column != all[0].Column }) {
		t.Heads, t.Names = append(t.Heads, "variant"), 2
	}
	for _, s := range selectors {
		t.Heads = append(t.Heads, s.heading)
	}
	for i := range all {
		row := []string{all[i].Case, all[i].Column}[:t.Names]
		if i > 0 && all[i-1].Case == row[0] {
			row[0] = ""
		}
		for j, s := range selectors {
			cell := s.cell(&all[i])
			if _, err := strconv.ParseFloat(cell, 64); err != nil && cell != "" {
				t.Prose = max(t.Prose, len(selectors)-j) // leading numbers stay right-aligned
				if mark := values[s.name].style; mark != nil && cell != none {
					cell = mark(style, cell)
				}
			}
			row = append(row, cmp.Or(cell, notApplicable))
		}
		addLines(t, row)
	}
	return t
}

// addLines adds a row whose cells may contain newlines.
func addLines(t *layout.Table, rest []string) {
	for strings.Join(rest, "") != "" {
		row := make([]string, len(rest))
		for i := range rest {
			row[i], rest[i], _ = strings.Cut(rest[i], "\n")
		}
		t.Add(row...)
	}
}

// briefTable is a matrix of cases by columns.
func (l *Lab) briefTable(all []Outcome) *layout.Table {
	t := &layout.Table{Heads: []string{"case"}, Names: 1, Prose: len(l.Columns)}
	for _, c := range l.Columns {
		t.Heads = append(t.Heads, cmp.Or(c.Name, "outcome"))
	}
	for outcomes := range slices.Chunk(all, len(l.Columns)) {
		row := []string{outcomes[0].Case}
		for _, o := range outcomes {
			text := o.Text
			if o.Measured != "" && o.Measured != text {
				text += " (measured: " + o.Measured + ")"
			}
			row = append(row, text)
		}
		t.Add(row...)
	}
	return t
}

// scheduleTable lists the cases that are schedules.
func (l *Lab) scheduleTable() *layout.Table {
	t := &layout.Table{Heads: []string{"case", "schedule"}, Names: 1, Prose: 1}
	for i := range l.Cases {
		if c := &l.Cases[i]; c.Schedule != "" {
			addLines(t, []string{c.Name, c.Schedule})
		}
	}
	return t
}

// lockMatrix asks the lock manager which multiple-granularity modes are compatible.
func lockMatrix() *layout.Table {
	modes := []struct {
		mode locking.Mode
		name string
	}{
		{locking.IS, "intention shared"},
		{locking.IX, "intention exclusive"},
		{locking.S, "shared"},
		{locking.SIX, "shared + intention exclusive"},
		{locking.X, "exclusive"},
	}
	t := &layout.Table{Heads: []string{"lock compatibility"}, Names: 1, Prose: len(modes)}
	for _, held := range modes {
		t.Heads = append(t.Heads, held.mode.String())
		row := []string{held.mode.String() + " (" + held.name + ")"}
		for _, requested := range modes {
			cell := "no"
			if locking.Compatible(held.mode, requested.mode) {
				cell = "yes"
			}
			row = append(row, cell)
		}
		t.Add(row...)
	}
	return t
}
