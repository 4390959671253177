package calibrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/param"
	"interleave/internal/base/sheet"
	"interleave/txnproto"
)

// header gives each column of a file its meaning. That comes from --ignore or --column, or else from the macros of a
// testbed's file, or else from the simulator's own names, or else from a synonym.
// A synonym therefore never changes a table that can be read without it.
type header struct {
	vocabulary *vocabulary
	cells      *sheet.Table
	caption    string // the name of the file, and the lines above the header
	columns    []column
	filtered   []int // the columns by whose values --ignore has dropped rows
	notes      notes
}

// interpret sets the columns. It returns only errors in the flags; check finds those in the file.
func (h *header) interpret(o Options) error {
	// The flags about values come first, because the meaning of a column can depend on its cells.
	o.Ignore = slices.DeleteFunc(slices.Clone(o.Ignore), h.dropRows)
	o.Column = slices.DeleteFunc(slices.Clone(o.Column), h.renameProtocol)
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
		// After the outcome, csv-wide has metrics that not every row can predict, such as the counters of protocols.
		if before := h.cells.Header.Cells[:i]; c.role != settingColumn && slices.Contains(before, "command") && slices.Contains(before, "outcome") {
			c = column{role: ignoredColumn}
		}
		// In csv-wide, the command already has the settings of the row.
		isLabel := c.role == unknownColumn || c.role == ignoredColumn && !slices.Contains(h.cells.Header.Cells, "command")
		if h.hasRowNames(i) && (isLabel || c.role == settingColumn && !h.suits(&c, i)) { // variant is also a parameter
			c = rowColumn
		}
		c.incidental = h.isIncidental(&c, i)
		if ignored[i] || c.role == unknownColumn && slices.Contains(h.filtered, i) {
			c = column{role: ignoredColumn, leftOut: true, incidental: c.incidental}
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
	return h.asMacro(heading, i, h.plainMeaning(heading, i))
}

// plainMeaning is meaningAs without regard to the macros of a testbed's file.
func (h *header) plainMeaning(heading string, i int) column {
	own, isOwn := h.vocabulary.column(heading)
	// The cells tell a number of terminals, or the protocol TIMESTAMP, from the parameters with these names.
	if isOwn && own.checkUnit() == nil && (own.role != settingColumn || h.suits(&own, i)) {
		return own
	}
	c, known := h.vocabulary.translate(heading)
	c.renamed = true
	switch {
	case known && (!isOwn || own.role != settingColumn || h.suits(&c, i)):
		return c
	case isOwn:
		return own
	case heading == "" && !slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool { return r.Cells[i] != "" }):
		return column{role: ignoredColumn}
	default:
		return column{role: unknownColumn}
	}
}

// suits reports whether the column at position i is blank, or has a cell that is valid under the meaning c.
func (h *header) suits(c *column, i int) bool {
	if h.hasLongCell(i) {
		return true
	}
	blank := true
	for _, row := range h.cells.Rows {
		if sheet.IsBlank(row.Cells[i]) {
			continue
		}
		blank = false
		if newMeasurement(row, "").read(h, c, i) == nil && (c.isMacro() || h.vocabulary.checkChoice(c.setting.Param, row.Cells[i]) == nil) {
			return true
		}
	}
	return blank
}

// hasLongCell reports whether the column at position i would be slow to try under several meanings.
func (h *header) hasLongCell(i int) bool {
	const long = 4096
	return slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool { return len(r.Cells[i]) > long })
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

// numberWithUnit matches a cell that may be valid for some metric.
var numberWithUnit = whole(`[\d.]+ ?[\pL%/]+`)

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
			m := newMeasurement(row, "")
			number, err := h.cells.Number(c.withoutSpread(row.Cells[i]), i, c.scale())
			err = cmp.Or(err, m.read(h, &c, i))
			if err != nil && !numberWithUnit().MatchString(number) {
				largest = minPlainRate // a cell such as 9,100 or ~9100 has its own error, which a doubt would hide
			} else {
				largest = max(largest, m.values[c.metric])
			}
		}
	}
	hasNodes := slices.ContainsFunc(h.columns, func(c column) bool { return c.setting.Setting == "machines" || c.synonym.Setting == "machines" })
	for i := range h.columns {
		c := &h.columns[i]
		key := wordsOf(c.heading).key()
		switch {
		case c.assumed && key == "timestamp" && (assumed == 1 || c.heading == key): // the time of the measurement
			*c = column{heading: c.heading, role: unknownColumn, incidental: true}
		case c.assumed && (largest < minPlainRate || otherQuantity().MatchString(h.caption)):
			c.doubt = "names a protocol, but not the metric and its unit"
			c.choices = []string{"METRIC (UNIT)"}
		case c.renamed && c.doubt == "" && hasNodes && c.name() == "clients" && !strings.Contains(key, "total"):
			c.doubt = "may be a number for each node, whereas clients is the total"
			c.choices = []string{"clients"}
		}
	}
}

// noteMeanings says how each renamed column is read.
func (h *header) noteMeanings() {
	var settings []string
	for i, c := range h.columns {
		// The name latency is the simulator's own for the mean, but another tool may use it for a percentile.
		impliesMean := c.role == metricColumn && c.name() == "mean" && !strings.Contains(strings.ToLower(c.heading), "mean")
		if c.renamed || impliesMean {
			h.notes.add(fmt.Sprintf("reading %s as %s", h.title(i), c.meaning()))
		} else if c.role == settingColumn && !c.isMacro() && c.name() != protocolName && c.name() != "clients" {
			settings = append(settings, c.heading)
		}
	}
	// In another tool's table, a heading such as network or ops may be a timer or a counter.
	if settings != nil && slices.ContainsFunc(h.columns, func(c column) bool { return c.renamed }) {
		h.notes.add("reading as the settings of the same names: " + strings.Join(settings, ", "))
	}
	if i := slices.IndexFunc(h.columns, func(c column) bool { return c.assumed }); i >= 0 {
		h.notes.add("for another metric, use " + h.columnFlag(i, h.columns[i].protocol+" p99 (us)"))
	}
}

// noteSpreads says that the spreads within cells are not used. Papers write a standard deviation, a standard error
// and a confidence interval alike.
func (h *header) noteSpreads() {
	for i, c := range h.columns {
		for _, row := range h.cells.Rows {
			if cell := row.Cells[i]; c.withoutSpread(cell) != cell {
				h.notes.add(fmt.Sprintf("ignoring the spread in cells such as %q; a 95%% confidence interval goes in a column such as %s_half_width", excerpt(cell), c.name()))
				return
			}
		}
	}
}
