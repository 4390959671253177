package calibrate

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/sheet"
	"interleave/txnproto"
)

// header gives each column of a file its meaning. That comes from --ignore or --column, or else from the simulator's
// own names, or else from a synonym. A synonym therefore never changes a table that can be read without it.
type header struct {
	vocabulary *vocabulary
	cells      *sheet.Table
	caption    string // the name of the file, and the lines above the header
	columns    []column
}

// commentedHeader matches the last comment before the first row, which is the header in "#threads,tps".
var commentedHeader = lazyregexp.New(`\A((?:#.*\n|\s)*)#`)

// findHeader splits a text into cells. It tries ever wider notions of a heading, because a title may contain a synonym
// and a row may contain a protocol, and neither must displace a header of the simulator's own names.
func findHeader(name, text string, v *vocabulary, o Options) (*header, error) {
	isOwn := func(cell string) bool { _, known := v.column(cell); return known }
	cells, err := sheet.Read(text, isOwn)
	if err != nil || !isComplete(cells.Header.Cells, o.Ignore, isOwn) {
		cells, err = readForeign(text, func(cell string) bool { _, known := v.translate(cell); return known || isOwn(cell) })
	}
	if err != nil {
		return nil, err
	}
	lines := strings.SplitN(text, "\n", cells.Header.Number)
	return &header{vocabulary: v, cells: cells, caption: filepath.Base(name) + "\n" + strings.Join(lines[:len(lines)-1], "\n")}, nil
}

// isComplete reports whether each heading is known, ignored or empty.
func isComplete(headings, ignore []string, isKnown func(string) bool) bool {
	ignored, _ := ignoredColumns(headings, ignore) // interpret reports the error
	for i, heading := range headings {
		if heading != "" && !ignored[i] && !isKnown(heading) {
			return false
		}
	}
	return slices.ContainsFunc(headings, isKnown)
}

// readForeign splits a text whose headings need not be known. A row with a number is unlikely to be the header, so it
// then tries the comment above the table, and the first of the widest rows.
func readForeign(text string, isKnown func(string) bool) (*sheet.Table, error) {
	isPlausible := func(t *sheet.Table, err error) bool {
		return err == nil && !slices.ContainsFunc(t.Header.Cells, func(cell string) bool { return cell != "" && strings.Trim(cell, "0123456789.,") == "" })
	}
	first, firstErr := sheet.Read(text, isKnown)
	if isPlausible(first, firstErr) {
		return first, nil
	}
	if t, err := sheet.Read(commentedHeader().ReplaceAllString(text, "$1 #"), isKnown); isPlausible(t, err) {
		return t, nil
	}
	if t, err := sheet.Read(text, func(string) bool { return false }); isPlausible(t, err) && len(t.Header.Cells) > 1 {
		return t, nil
	}
	return first, firstErr
}

// interpret sets the columns. It returns only errors in the flags; check finds those in the file.
func (h *header) interpret(o Options) error {
	ignored, err := ignoredColumns(h.cells.Header.Cells, o.Ignore)
	if err != nil {
		return err
	}
	for i := range h.cells.Header.Cells {
		if ignored[i] {
			h.cells.Ignore(i)
		}
	}
	for i, heading := range h.cells.Header.Cells {
		c := h.meaningAs(heading, i)
		if ignored[i] {
			c = h.ignoring(c, i)
		}
		c.heading = heading
		h.columns = append(h.columns, c)
	}
	h.doubtFromContext()
	taken := ignored
	for _, arg := range o.Column {
		if err := h.rename(arg, taken); err != nil {
			return fmt.Errorf("column: %w", err)
		}
	}
	return nil
}

// meaningAs returns the meaning that a heading gives to the column at position i.
func (h *header) meaningAs(heading string, i int) column {
	own, isOwn := h.vocabulary.column(heading)
	// The cells tell a number of terminals, or the protocol TIMESTAMP, from the parameters with these names.
	if isOwn && own.checkUnit() == nil && (own.role != settingColumn || h.suits(&own, i)) {
		return own
	}
	c, known := h.vocabulary.translate(heading)
	c.renamed = true
	switch {
	case known:
		return c
	case isOwn:
		return own
	case heading == "" && !slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool { return r.Cells[i] != "" }):
		return column{role: ignoredColumn}
	default:
		return column{role: unknownColumn}
	}
}

// ignoring returns the column that replaces c, at position i, under --ignore.
func (h *header) ignoring(c column, i int) column {
	if c.role == settingColumn && !isMethod(c.setting.Setting) && (!isParam(c.setting) || h.suits(&c, i)) {
		return column{role: ignoredColumn, hides: c.name()}
	}
	return column{role: ignoredColumn}
}

// suits reports whether the column at position i is blank, or has a cell that is valid under the meaning c.
func (h *header) suits(c *column, i int) bool {
	blank := true
	for _, row := range h.cells.Rows {
		if sheet.IsBlank(row.Cells[i]) {
			continue
		}
		blank = false
		if newMeasurement(row, "").read(h, c, i) == nil && h.vocabulary.checkChoice(c.setting.Param, row.Cells[i]) == nil {
			return true
		}
	}
	return blank
}

// checkChoice refuses a value that is not a choice of any parameter with the given name. Other kinds of parameters are
// checked only when the row's workload and protocol are known.
func (v *vocabulary) checkChoice(name, value string) (err error) {
	for _, p := range v.params {
		if p.Name != name {
			continue
		}
		p.Requires = param.Condition{}
		if _, err = txnproto.NewParams(name, []txnproto.Param{p}, map[string]string{name: value}); err == nil || p.Kind != param.Choice {
			return nil
		}
	}
	return err
}

// otherQuantity matches a caption that speaks of something other than transactions per second.
var otherQuantity = lazyregexp.New(`(?i)latenc|abort|response|speedup|normali[sz]ed|relative|million|thousand|minute|tpm|10\^|` +
	`(\b|_)(lat|p\d\d+|[muµμn]s|(run)?time|[km] ?(tps|txns?|ops))(\b|_)`)

// minPlainRate is the throughput that some cell must reach if the headings name only protocols. A table of smaller
// numbers is as likely to have millions per second, milliseconds or percentages.
const minPlainRate = 1000

// doubtFromContext marks the synonyms that the rest of the file makes ambiguous.
func (h *header) doubtFromContext() {
	largest, assumed := 0.0, 0
	for i, c := range h.columns {
		if !c.assumed {
			continue
		}
		assumed++
		for _, row := range h.cells.Rows {
			if m := newMeasurement(row, ""); m.read(h, &c, i) == nil {
				largest = max(largest, m.values[c.metric])
			}
		}
	}
	hasNodes := slices.ContainsFunc(h.columns, func(c column) bool { return c.role == settingColumn && c.name() == "nodes" })
	for i := range h.columns {
		c := &h.columns[i]
		key := wordsOf(c.heading).key()
		switch {
		case c.assumed && key == "timestamp" && (assumed == 1 || c.heading == key): // the time of the measurement
			*c = column{heading: c.heading, role: unknownColumn}
		case c.assumed && (largest < minPlainRate || otherQuantity().MatchString(h.caption)):
			c.doubt = "names a protocol, but not the metric and its unit"
			c.choices = []string{"METRIC (UNIT)"}
		case c.renamed && c.doubt == "" && hasNodes && c.name() == "clients" && !strings.Contains(key, "total"):
			c.doubt = "may be a number for each node, whereas clients is the total"
			c.choices = []string{"clients"}
		}
	}
}

// rename applies an argument of --column. taken has the positions that other flags have named.
func (h *header) rename(arg string, taken map[int]bool) error {
	at := strings.LastIndexByte(arg, '=')
	if at < 0 {
		return fmt.Errorf("%q is not allowed: want HEADING=NAME, such as 'lat=p99 (ms)'", arg)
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
	c := h.meaningAs(name, i)
	if c.role == unknownColumn || c.role == ignoredColumn || c.doubt != "" {
		return fmt.Errorf("%q is not allowed%s: want a setting, a parameter, a metric or a protocol after the =, such as clients, 'p99 (ms)' or 'silo throughput (k/s)'",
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
	for i := range w {
		if unit := w[i:].unit(); unit != "" && c.role == settingColumn && !strings.Contains(unit, "/") {
			return unit
		} else if unit != "" && c.role != settingColumn && !multiplier().MatchString(strings.Join(w[:i], " ")) && scaleOf(unit, c.metric) != 0 {
			return unit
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

// notes says how each renamed column is read.
func (h *header) notes() (texts []string) {
	for _, c := range h.columns {
		if c.renamed {
			texts = append(texts, fmt.Sprintf("reading %q as %s", excerpt(c.heading), c.meaning()))
		}
	}
	if i := slices.IndexFunc(h.columns, func(c column) bool { return c.assumed }); i >= 0 {
		texts = append(texts, "for another metric, use "+h.columnFlag(i, h.columns[i].protocol+" p99 (us)"))
	}
	return texts
}
