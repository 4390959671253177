package charts

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/export"
	"interleave/reports/render/overview"
	"interleave/reports/render/safecsv"
	"interleave/reports/result"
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
	named *result.Row       // its named row, if it has one
	// appended is the number of its last cells that follow the runs' columns in CSV, which thus keep their positions. It is
	// the same in all rows.
	appended int
}

// Cell is a value as display text, and in machine-readable form.
type Cell struct{ Shown, Raw string }

// CSV returns the machine-readable table, with the digests and commands of each row's runs. If the spec names
// its rows, their names and positions follow. Columns that version 0.8 lacked come last.
func (t *Table) CSV() string {
	var b strings.Builder
	w := safecsv.NewWriter(&b)
	appended := 0
	if len(t.Rows) > 0 {
		appended = t.Rows[0].appended
	}
	write := func(cells []Cell, more ...string) {
		var raw []string
		for _, c := range cells {
			raw = append(raw, c.Raw)
		}
		if len(t.Rows) == 0 || t.Rows[0].Runs != nil { // tables of tuning results have no runs
			raw = slices.Insert(raw, len(raw)-appended, more...)
		}
		w.Write(raw)
	}
	more := []string{"digests", "commands"}
	if slices.ContainsFunc(t.Rows, func(r Row) bool { return r.named != nil }) {
		more = append(more, export.RowColumns...)
	}
	write(t.Heads, more...)
	for _, r := range t.Rows {
		var digests, commands []string
		for _, run := range r.Runs {
			digests, commands = append(digests, run.Digest), append(commands, run.Command)
		}
		write(r.Cells, append([]string{strings.Join(digests, " "), strings.Join(commands, "; ")}, export.RowCells(r.named)...)[:len(more)]...)
	}
	_ = w.Flush() // a Builder does not fail
	return b.String()
}

// markAppended marks the last n columns of the table; see Row.appended.
func (t *Table) markAppended(n int) {
	for i := range t.Rows {
		t.Rows[i].appended = n
	}
}

// tableOrder puts named rows in their order, and the other variants in that of their names. A script may read a table by
// position, so the order must not depend on the results.
func tableOrder(a, b *overview.Entry) int {
	return cmp.Or(cmp.Compare(runset.RowPosition(a.Runs[0]), runset.RowPosition(b.Runs[0])), cmp.Compare(a.Name, b.Name))
}

func (conf *configuration) inTableOrder() []*overview.Entry {
	return slices.SortedFunc(slices.Values(variantsIn(conf)), tableOrder)
}

// column is a column of a table that has a row for each protocol.
type column struct {
	head Cell
	of   func(*overview.Entry) Cell
}

// table makes a table with a row for each protocol in each configuration.
func (s *Set) table(confs []*configuration, columns []column) Table {
	t := Table{Left: len(s.Overview.Heads) + 1}
	for _, h := range append(slices.Clone(s.Overview.Heads), "protocol") {
		t.Heads = append(t.Heads, plain(h))
	}
	for _, c := range columns {
		t.Heads = append(t.Heads, c.head)
	}
	for _, conf := range confs {
		for _, v := range conf.inTableOrder() {
			r := s.row(conf, v)
			for _, c := range columns {
				r.Cells = append(r.Cells, c.of(v))
			}
			t.Rows = append(t.Rows, r)
		}
	}
	return t
}

// row returns the start of a row: the cells that name its configuration and its protocol.
func (s *Set) row(conf *configuration, v *overview.Entry) Row {
	r := Row{Class: Tag(s.indexOf(v)), Runs: v.Runs, named: v.Runs[0].Row}
	for i, value := range cmp.Or(conf.origins[v.Name], conf).cells {
		if head := s.Overview.Heads[i]; head == dimension.WorkloadParam { // named rows may differ in some
			value = v.Runs[0].Setting(head)
		}
		r.Cells = append(r.Cells, plain(value))
	}
	r.Cells = append(r.Cells, Cell{displayName(v), v.Name})
	return r
}

// peakColumn returns a column for the number of clients, if a search chose it in any of the configurations.
func peakColumn(confs []*configuration) []column {
	if !anyVariant(isAtPeak, confs...) {
		return nil
	}
	return []column{{plain("load"), func(v *overview.Entry) Cell { return plain(runset.Clients(v.Runs[0])) }}}
}

func displayName(v *overview.Entry) string {
	p := protocolOf(v)
	return p.Shown()
}

func plain(text string) Cell { return Cell{text, text} }

func timeCell(ns int64) Cell { return Cell{units.Time(int64(ns)), strconv.FormatInt(ns, 10)} }

func itoa(n int) string { return strconv.Itoa(n) }

func ftoa(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// heads returns the headings of the mean and of the half-width of its confidence interval.
func (m *measure) heads() []Cell {
	return []Cell{{m.title(), m.column}, {"± 95% CI", m.column + "_half_width"}}
}

// cells returns the cells below those headings.
func (m *measure) cells(v result.Interval, defined bool) []Cell {
	cells := []Cell{{"–", ""}, {"–", ""}}
	if defined {
		cells[0] = Cell{m.text(v.Mean), ftoa(v.Mean)}
	}
	if defined && v.Known() {
		cells[1] = Cell{m.halfText(v.Half), ftoa(v.Half)}
	}
	return cells
}

// columns returns a column for the mean, and one for the half-width of its confidence interval.
func (m *measure) columns() []column {
	return []column{
		{m.heads()[0], func(v *overview.Entry) Cell { return Cell{m.value(v), m.cells(m.of(v))[0].Raw} }},
		{m.heads()[1], func(v *overview.Entry) Cell { return m.cells(m.of(v))[1] }},
	}
}
