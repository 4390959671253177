package calibrate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/internal/base/sheet"
	"interleave/internal/base/units"
)

// rename applies an argument of --column. taken has the positions that other flags have named.
func (h *header) rename(arg string, taken map[int]bool) error {
	at := strings.LastIndexByte(arg, '=')
	if at < 0 {
		return fmt.Errorf(`%q is not allowed: want HEADING=NAME, such as "lat=p99 (ms)"`, arg)
	}
	heading, name := arg[:at], strings.TrimSpace(arg[at+1:])
	positions := positionsOf(h.cells.Header.Cells, heading)
	switch {
	case positions == nil:
		return notAColumn(h.cells.Header.Cells, heading)
	case len(positions) > 1:
		return fmt.Errorf("%q stands for columns %d and %d: want the number of one", heading, positions[0]+1, positions[1]+1)
	case taken[positions[0]]:
		return fmt.Errorf("%q is named twice: want it in one --column or --ignore", heading)
	}
	i := positions[0]
	taken[i] = true
	if name == "measurement" || repetition().MatchString(name) {
		h.cells.Ignore(i)
		h.columns[i] = column{heading: h.columns[i].heading, role: ignoredColumn, incidental: true}
		return nil
	}
	c := h.meaningAs(name, i)
	if c.role == unknownColumn || c.role == ignoredColumn || c.doubt != "" {
		return fmt.Errorf(`%q is not allowed%s: want a setting, a parameter, a metric or a protocol after the =, such as clients, "p99 (ms)" or "silo throughput (k/s)"`,
			arg, didYouMean(h.vocabulary.meant(name)))
	}
	before := h.columns[i]
	c.heading = before.heading
	c.renamed = true
	if c.role == metricColumn {
		c.protocol = cmp.Or(c.protocol, before.protocol)
	}
	if c.unit == "" {
		c.unit = unitFor(c)
	}
	h.columns[i] = c
	return c.checkUnit()
}

// unitFor returns the unit in the heading of a column that --column has named without one. Dropping the M/s of
// "Ours (M/s)" would change its values, so even a unit that is not understood is returned, for checkUnit to refuse.
func unitFor(c column) string {
	w := wordsOf(c.heading)
	for run, rest := range w.cuts() {
		unit := run.unit()
		suits := !strings.Contains(unit, "/")
		if c.role != settingColumn {
			suits = scaleOf(unit, c.metric) != 0 && !multiplier().MatchString(strings.Join(rest, " "))
		}
		if unit != "" && suits {
			return unit
		}
		if unit != "" && c.role == settingColumn { // the s of a rate is not a time
			return ""
		}
	}
	if c.role == settingColumn {
		return ""
	}
	return strings.TrimSpace(multiplier().FindString(strings.Join(w, " ")))
}

// multiplier matches a word of a heading that scales its values.
var multiplier = lazyregexp.New(`(?i)(^| )(` + thousandWord + `|` + millionWord + `)(ops?|qps|` + txnWord + `)?( |$)`)

// positionsOf returns the positions of the columns that have a heading or a number.
func positionsOf(headings []string, name string) (positions []int) {
	name = strings.TrimSpace(name)
	for i, heading := range headings {
		if _, same := find(name, []string{heading}); same || name == strconv.Itoa(i+1) {
			positions = append(positions, i)
		}
	}
	return positions
}

func notAColumn(headings []string, name string) error {
	return fmt.Errorf("%q is not a column%s: want a heading, or a number from 1 to %d", name, names.Suggestion(name, headings), len(headings))
}

// ignoredColumns returns the positions of the columns that the arguments of --ignore name.
func ignoredColumns(headings, args []string) (map[int]bool, error) {
	ignored := map[int]bool{}
	for _, arg := range args {
		list := []string{arg}
		if positionsOf(headings, arg) == nil { // a heading may contain a comma
			list = strings.Split(arg, ",")
		}
		for _, name := range list {
			positions := positionsOf(headings, name)
			if positions == nil && strings.Contains(name, "=") {
				return nil, fmt.Errorf("ignore: %q is not allowed: want a column, or HEADING=VALUE with values that the column has", arg)
			}
			if positions == nil {
				return nil, fmt.Errorf("ignore: %w", notAColumn(headings, name))
			}
			for _, i := range positions {
				ignored[i] = true
			}
		}
	}
	return ignored, nil
}

// dropRows applies an argument of --ignore that has the form HEADING=VALUE,VALUE. It reports false for any other
// argument, and for one with a value that no row has.
func (h *header) dropRows(arg string) bool {
	heading, list, hasValues := strings.Cut(arg, "=")
	positions := positionsOf(h.cells.Header.Cells, heading)
	if _, err := ignoredColumns(h.cells.Header.Cells, []string{arg}); err == nil || !hasValues || len(positions) != 1 {
		return false
	}
	rows := slices.Clone(h.cells.Rows)
	for value := range strings.SplitSeq(list, ",") {
		before := len(rows)
		rows = slices.DeleteFunc(rows, func(r sheet.Row) bool { return r.Cells[positions[0]] == strings.TrimSpace(value) })
		if len(rows) == before {
			return false
		}
	}
	h.notes.add(fmt.Sprintf("ignoring %s with %s", units.Plural(len(h.cells.Rows)-len(rows), "row"), arg))
	h.cells.Rows, h.filtered = rows, append(h.filtered, positions[0])
	return true
}

// renameProtocol applies an argument of --column such as Ours=silo, if the table has that name in its cells and not
// as a heading. It reports whether it did.
func (h *header) renameProtocol(arg string) (found bool) {
	label, name, _ := strings.Cut(arg, "=")
	protocol := h.vocabulary.protocol(wordsOf(name))
	if protocol == "" || len(letterRuns(label)) == 0 || positionsOf(h.cells.Header.Cells, label) != nil {
		return false
	}
	for _, row := range h.cells.Rows {
		for i, cell := range row.Cells {
			if cell == label {
				row.Cells[i] = protocol
				found = true
			}
		}
	}
	if found {
		h.notes.add(fmt.Sprintf("reading %q as %s", label, protocol))
	}
	return found
}
