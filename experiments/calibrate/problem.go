package calibrate

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/names"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
)

// ColumnsError lists every column that cannot be read, with the flags that would settle it. Its text has several lines.
type ColumnsError struct {
	header   int // the number of the header's row
	problems []problem
}

// problem is why one column cannot be read.
type problem struct {
	err     error    // with its position
	unknown string   // the column's title, if all that can be said is that it is unknown
	flags   []string // alternatives
	// ignore is the argument of --ignore for the column, unless it has values that are worth correcting.
	ignore string
	// varying is the column's title, if ignoring it would merge rows that are not repetitions. ignore is then empty.
	varying string
}

// varyingAdvice has no flag that is ready to paste, because only the user knows which one gives a right result.
const varyingAdvice = `If such a column is a setting, name it with --column HEADING=SETTING, or keep
only the value that the spec describes with --ignore HEADING=OTHER,VALUES.
Otherwise, use --column HEADING=repetition or --column HEADING=measurement.`

// Error implements error.
func (e *ColumnsError) Error() string {
	var lines, ignore, unknown, varying []string
	if len(e.problems) > 1 {
		lines = append(lines, fmt.Sprintf("row %d: %s cannot be read:", e.header, units.Plural(len(e.problems), "column")))
	}
	needsUnit := false
	for _, p := range e.problems {
		text := input.Printable(shorten(p.err.Error()))
		switch {
		case len(e.problems) == 1:
			lines = append(lines, text)
		case p.unknown != "": // a testbed's output has dozens of these
			unknown = append(unknown, p.unknown)
		default:
			lines = append(lines, layout.Fill("  ", "    ", strings.Fields(text), layout.ScreenWidth)...)
		}
		if p.varying != "" {
			varying = append(varying, p.varying)
		}
		lead := "    add "
		for _, flag := range p.flags {
			lines = append(lines, lead+flag)
			lead = "     or "
			needsUnit = needsUnit || strings.Contains(flag, "(UNIT)")
		}
		if p.ignore != "" && p.flags != nil {
			lines = append(lines, lead+"--ignore "+shell.Portable(p.ignore))
		} else if p.ignore != "" {
			ignore = append(ignore, p.ignore)
		}
	}
	if unknown != nil {
		lines = append(lines, layout.Fill("  unknown: ", "    ", unknown, layout.ScreenWidth)...)
	}
	if needsUnit {
		lines = append(lines, "UNIT is s, ms, us or ns for a time, /s, k/s, M/s or /min for a rate, or %.")
	}
	if varying != nil {
		text := "Rows that differ in " + strings.Join(varying, ", ") + " cannot be averaged."
		lines = append(lines, layout.Fill("", "", strings.Fields(text), layout.ScreenWidth)...)
		lines = append(lines, varyingAdvice)
	}
	if ignore != nil {
		lines = append(lines, "If a column has a setting, a metric or a protocol's results, name it with",
			`--column "HEADING=NAME". Leave out the others:`, "    --ignore "+shell.Portable(strings.Join(ignore, ",")))
	}
	return strings.Join(lines, "\n")
}

// check returns a ColumnsError if any column cannot be read.
func (h *header) check() error {
	e := &ColumnsError{header: h.cells.Header.Number}
	problems := make([]problem, len(h.columns))
	var settings []int // the columns that will tell rows apart, whichever advice is followed
	for i, c := range h.columns {
		p := h.headingProblem(i)
		if p.err != nil {
			p.err = cellError(e.header, i, p.err)
		} else {
			p = h.cellProblem(i)
		}
		if p.err == nil || c.isSurelySetting() && h.preferredTo(i) < 0 {
			p.ignore = ""
		}
		if p.ignore == "" && !c.incidental && (c.role == settingColumn || c.role == commandColumn) {
			settings = append(settings, i)
		}
		problems[i] = p
	}
	for i, p := range problems {
		if p.err == nil {
			continue
		}
		if p.ignore != "" && h.separatesRows(i, settings) {
			p.ignore, p.varying = "", h.title(i)
		}
		e.problems = append(e.problems, p)
	}
	if e.problems == nil {
		return nil
	}
	return e
}

// headingProblem returns the problem with the heading at position i. Its err is nil if there is none.
func (h *header) headingProblem(i int) problem {
	c := &h.columns[i]
	heading := excerpt(c.heading)
	p := problem{ignore: h.reference(i)}
	hasProtocolColumn := slices.ContainsFunc(h.columns, func(o column) bool { return o.setting.Setting == protocolName })
	isWide := !hasProtocolColumn && slices.ContainsFunc(h.columns, func(o column) bool { return o.protocol != "" })
	switch other := h.preferredTo(i); {
	case c.role == unknownColumn && heading == "":
		p.err = errors.New("the column has no heading")
		p.flags = []string{h.columnFlag(i, "NAME")}
	case c.role == unknownColumn:
		meant := cmp.Or(h.vocabulary.meant(c.heading), h.missingMetric(c.heading))
		if guess, _ := h.vocabulary.column(meant); guess.role == settingColumn && !h.suits(&guess, i) {
			meant = ""
		}
		p.err = fmt.Errorf("%q is unknown%s", heading, didYouMean(meant))
		if meant != "" {
			p.flags = []string{h.columnFlag(i, meant)}
		} else {
			p.unknown = h.title(i)
		}
	case c.setting.Setting == protocolName && other >= 0 && !h.suits(c, i): // such as mode beside CC_ALG
		p.err = fmt.Errorf("%q is unknown", heading)
		p.unknown = h.title(i)
	case c.protocol != "" && hasProtocolColumn:
		p.err = fmt.Errorf("%q names a protocol, but another column gives the protocol of each row", heading)
	case c.doubt != "":
		p.err = fmt.Errorf("%q %s", heading, c.doubt)
		for _, name := range c.choices {
			p.flags = append(p.flags, h.columnFlag(i, withUnit(name, h.neededUnit(i))))
		}
	case other >= 0:
		p.err = fmt.Errorf("%q repeats column %d: want each setting and metric once", heading, other+1)
	case isWide && c.protocol == "" && (c.role == metricColumn || c.role == halfWidthColumn):
		p.err = fmt.Errorf("%q names no protocol, although other metrics do", heading)
	case c.checkUnit() != nil:
		p.err = c.checkUnit()
		p.flags = []string{h.columnFlag(i, withUnit(c.name(), "UNIT"))}
	}
	return p
}

// missingMetric returns the metric that a part of a heading names, if the table has no other. The advice to ignore such
// a column would leave nothing to compare.
func (h *header) missingMetric(heading string) string {
	if slices.ContainsFunc(h.columns, func(c column) bool { return c.role == metricColumn }) {
		return ""
	}
	for run := range wordsOf(heading).cuts() {
		if c, known := h.vocabulary.quantity(run); known && c.role == metricColumn && !c.metric.Total {
			return withUnit(c.name(), cmp.Or(c.unit, "UNIT"))
		}
	}
	return ""
}

// preferredTo returns the position of a column that makes the one at position i redundant, or -1. One of the
// simulator's own names is preferred to a synonym, and otherwise the first column.
func (h *header) preferredTo(i int) int {
	c := &h.columns[i]
	for j, o := range h.columns {
		precedes := c.renamed && !o.renamed || c.renamed == o.renamed && j < i
		if j == i || !c.sameAs(o) || o.doubt != "" {
			continue
		}
		if c.role == settingColumn { // the cells show which column has the setting
			precedes = h.suits(&o, j) && (precedes || !h.suits(c, i))
		}
		if precedes {
			return j
		}
	}
	return -1
}

// cellProblem returns the problem with the first invalid cell of the column at position i. Its err is nil if there is
// none.
func (h *header) cellProblem(i int) (p problem) {
	c := &h.columns[i]
	p.err = h.firstError(c, i)
	switch {
	case p.err != nil && c.setting.Setting == protocolName:
		return h.protocolProblem(i)
	case p.err != nil && wordsOf(c.heading).key() == "aggabortrate" && c.unit == "":
		// Some of Silo's descendants print a share under this name, but none prints a percentage.
		p.err = fmt.Errorf("%w; Silo prints aborts per second under this heading", p.err)
		p.flags = []string{h.columnFlag(i, "aborts/s")}
		p.ignore = h.reference(i)
	case p.err != nil && h.neededUnit(i) != c.unit:
		p.flags = []string{h.columnFlag(i, withUnit(c.name(), h.neededUnit(i)))}
	case c.role == settingColumn && !h.suits(c, i):
		p.ignore = h.reference(i)
		if p.err == nil {
			p.err = cellError(h.cells.Header.Number, i, fmt.Errorf("%q has no value that the parameter %s allows", excerpt(c.heading), c.name()))
		}
	}
	return p
}

// protocolProblem lists the unknown protocols in the column at position i. A paper's table usually has one of its own.
func (h *header) protocolProblem(i int) (p problem) {
	c := &h.columns[i]
	var unknown notes
	first := 0
	for _, row := range h.cells.Rows {
		if newMeasurement(row, "").read(h, c, i) != nil {
			first = cmp.Or(first, row.Number)
			unknown.add(input.Printable(excerpt(row.Cells[i])))
		}
	}
	known, want := slices.Sorted(maps.Values(h.vocabulary.protocols)), "those of simulate list protocols"
	for _, r := range h.vocabulary.rows {
		known = append(known, r.Name)
	}
	if h.vocabulary.rows != nil {
		want += ", or the names of the spec's rows"
	}
	p.err = cellError(first, i, fmt.Errorf("%s has %s, such as %q%s: want %s", h.title(i),
		units.Plural(len(unknown), "unknown protocol"), unknown[0], names.Suggestion(unknown[0], known), want))
	p.flags = []string{"--column " + shell.Portable(unknown[0]+"=PROTOCOL")}
	if h.suits(c, i) {
		p.flags = slices.Insert(p.flags, 0, "--ignore "+shell.Portable(shorten(h.reference(i)+"="+strings.Join(unknown, ","))))
	} else {
		p.ignore = h.reference(i)
	}
	return p
}

// firstError returns the error of the first cell at position i that is invalid under the meaning c.
func (h *header) firstError(c *column, i int) error {
	for _, row := range h.cells.Rows {
		if err := newMeasurement(row, "").read(h, c, i); err != nil {
			return cellError(row.Number, i, err)
		}
	}
	return nil
}

// neededUnit returns "UNIT" if the cells at position i are valid only with a unit of time, "%" if they are valid only
// as percentages, and otherwise the unit that the column has.
func (h *header) neededUnit(i int) string {
	c := h.columns[i]
	if c.unit != "" || c.assumed || h.hasLongCell(i) || h.firstError(&c, i) == nil {
		return c.unit
	}
	isValidIn := func(unit string) bool {
		c.unit = unit
		return c.checkUnit() == nil && h.firstError(&c, i) == nil
	}
	switch {
	case isValidIn("ms"):
		return "UNIT"
	case isValidIn("%"):
		return "%"
	default:
		return ""
	}
}

// title returns the name of a column in a message.
func (h *header) title(i int) string { return h.columns[i].title(i) }

func (c *column) title(position int) string {
	if c.heading == "" {
		return fmt.Sprintf("column %d", position+1)
	}
	return strconv.Quote(excerpt(c.heading))
}

// reference returns the name of a column in a flag: its heading, or its number if the heading would not do.
func (h *header) reference(i int) string {
	heading := h.columns[i].heading
	isPlain := heading != "" && input.Printable(excerpt(heading)) == heading && !strings.Contains(heading, ",") && heading[0] != '-'
	if isPlain && len(positionsOf(h.cells.Header.Cells, heading)) == 1 {
		return heading
	}
	return strconv.Itoa(i + 1)
}

func (h *header) columnFlag(i int, name string) string {
	return "--column " + shell.Portable(h.reference(i)+"="+name)
}

func didYouMean(name string) string {
	if name == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %q?)", name)
}
