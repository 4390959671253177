package charts

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/render/safecsv"
	"interleave/reports"
)

// Table is the data of one or more charts.
type Table struct {
	Heads []Cell // the column headings
	Left  int    // the number of leading columns that are text
	Rows  []Row
}

// Row is a row of a table. Class is the Tag of its protocol, if it has one.
type Row struct {
	Class string
	Cells []Cell
	Runs  []*reports.Result // the runs from which it was computed
}

// Cell is a value as display text, and in machine-readable form.
type Cell struct{ Shown, Raw string }

// CSV returns the machine-readable table, with the digests and commands of each row's runs.
func (t *Table) CSV() string {
	var b strings.Builder
	w := safecsv.NewWriter(&b)
	write := func(cells []Cell, more ...string) {
		var raw []string
		for _, c := range cells {
			raw = append(raw, c.Raw)
		}
		if len(t.Rows) == 0 || t.Rows[0].Runs != nil { // tables of tuning results have no runs
			raw = append(raw, more...)
		}
		w.Write(raw)
	}
	write(t.Heads, "digests", "commands")
	for _, r := range t.Rows {
		var digests, commands []string
		for _, run := range r.Runs {
			digests, commands = append(digests, run.Digest), append(commands, run.Command)
		}
		write(r.Cells, strings.Join(digests, " "), strings.Join(commands, "; "))
	}
	_ = w.Flush() // a Builder does not fail
	return b.String()
}

// column is a column of a table that has a row for each protocol.
type column struct {
	head Cell
	of   func(*reports.Entry) Cell
}

// table makes a table with a row for each protocol in each configuration.
func (s *Set) table(scenes []*reports.Scene, columns []column) Table {
	t := Table{Left: len(s.Overview.Heads) + 1}
	for _, h := range append(slices.Clone(s.Overview.Heads), "protocol") {
		t.Heads = append(t.Heads, plain(h))
	}
	for _, c := range columns {
		t.Heads = append(t.Heads, c.head)
	}
	for _, scene := range scenes {
		for i := range scene.Entries {
			e := &scene.Entries[i]
			r := Row{Class: Tag(s.indexOf(e)), Runs: e.Runs}
			for _, v := range scene.Values {
				r.Cells = append(r.Cells, plain(v))
			}
			r.Cells = append(r.Cells, Cell{displayName(e), e.Name})
			for _, c := range columns {
				r.Cells = append(r.Cells, c.of(e))
			}
			t.Rows = append(t.Rows, r)
		}
	}
	return t
}

func displayName(e *reports.Entry) string {
	p := protocolOf(e)
	return p.Shown()
}

func plain(text string) Cell { return Cell{text, text} }

func itoa(n int) string { return strconv.Itoa(n) }

func ftoa(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// columns returns a column for the mean, and one for the half-width of its confidence interval.
func (m *measure) columns() []column {
	return []column{
		{Cell{m.title(), m.column}, func(e *reports.Entry) Cell {
			if m.absent(e) {
				return Cell{"–", ""}
			}
			return Cell{m.value(e), ftoa(m.of(e).Mean)}
		}},
		{Cell{"± 95% CI", m.column + "_half_width"}, func(e *reports.Entry) Cell {
			if v := m.of(e); v.Known() && !m.absent(e) {
				return Cell{m.text(v.Half), ftoa(v.Half)}
			}
			return Cell{"–", ""}
		}},
	}
}
