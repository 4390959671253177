package calibrate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/input"
	"interleave/internal/base/sheet"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// table is a file of measurements whose cells are valid one by one.
type table struct {
	header       int // the number of the header's row
	columns      []column
	measurements []*measurement
	vocabulary   *vocabulary
	notes        notes
}

// measurement is one row of the file, or the part of a row that is about one protocol.
type measurement struct {
	sheet.Row
	protocol       string   // of its columns, if each protocol has its own
	settings       Settings // from the columns of settings
	command        Settings // from the column command, or nil
	values, halves map[metric.Metric]float64
}

// cellError gives an error the position of its cell. The error itself names the heading.
func cellError(row, column int, err error) error {
	return fmt.Errorf("row %d, column %d: %w", row, column+1, err)
}

// columnOf returns the position of the column that gives a measurement's value of a setting, or -1.
func (t *table) columnOf(m *measurement, setting spec.Change) int {
	if m.settings.assigns(setting) {
		return slices.IndexFunc(t.columns, func(c column) bool { return c.role == settingColumn && c.gives(setting) })
	}
	return slices.IndexFunc(t.columns, func(c column) bool { return c.role == commandColumn && m.command.assigns(setting) })
}

// isBoilerplate reports whether a setting of a measurement may be one that a testbed prints for every workload, as it
// prints READ_PERC for TPC-C: a synonym with one value, in a table that names the workload.
func (t *table) isBoilerplate(m *measurement, setting spec.Change) bool {
	i := t.columnOf(m, setting)
	return i >= 0 && t.columns[i].renamed && m.settings.has("workload") &&
		!slices.ContainsFunc(t.measurements, func(o *measurement) bool { return o.Cells[i] != m.Cells[i] })
}

// settingError gives an error the position of the cell with a setting, or only its row if no cell has the setting.
func (t *table) settingError(m *measurement, setting spec.Change, err error) error {
	if i := t.columnOf(m, setting); i >= 0 {
		return cellError(m.Number, i, err)
	}
	return atRow(m.Number, err)
}

// readTable reads the text of the file called name.
func readTable(name, text string, source Source, o Options) (*table, error) {
	if len(text) > MaxBytes {
		return nil, &input.TooLargeError{Limit: MaxBytes}
	}
	t := &table{vocabulary: newVocabulary()}
	t.vocabulary.macros = source.Testbed.Macros()
	t.vocabulary.rows = source.namedRows()
	h, err := findHeader(name, text, t.vocabulary, o)
	if err != nil {
		return nil, err
	}
	cells := h.cells
	if t.header = cells.Header.Number; cells.Titles > 0 {
		t.notes.add(fmt.Sprintf("ignoring %s above the header, which is row %d", units.Plural(cells.Titles, "row"), t.header))
	}
	if err := h.interpret(o); err != nil {
		return nil, err
	}
	if err := h.check(); err != nil {
		return nil, cmp.Or(h.checkDerived(), err)
	}
	t.columns = h.columns
	h.noteMeanings()
	h.noteSpreads()
	t.notes.add(h.notes...)
	if cells.MixesMarks() {
		t.notes.add("the file has both decimal points and decimal commas, and both are read as decimal marks")
	}
	var empty []string
	for _, row := range cells.Rows {
		measurements, err := h.measurementsOf(row)
		if err != nil {
			return nil, err
		}
		if measurements == nil {
			empty = append(empty, strconv.Itoa(row.Number))
		}
		t.measurements = append(t.measurements, measurements...)
		if len(t.measurements) > maxRows {
			return nil, fmt.Errorf("row %d is beyond the limit: want at most %d measurements", row.Number, maxRows)
		}
	}
	if t.measurements == nil {
		return nil, fmt.Errorf("row %d: no column has a measurement: want values under a metric, such as throughput", t.header)
	}
	if empty != nil {
		t.notes.add("ignoring rows without a measurement: " + units.Values(empty))
	}
	t.notePlaceholders(cells.Rows, empty)
	t.keepStarvationRule()
	return t, t.deriveAbortRates()
}

// isPlaceholder reports whether a cell such as n/a says that a metric has no value. C prints 0.0/0 as -nan.
func isPlaceholder(cell string) bool { return cell != "" && sheet.IsBlank(cell) || cell == "-nan" }

// notePlaceholders names the rows that a metric leaves out, apart from the empty ones, which have no measurement at all.
func (t *table) notePlaceholders(rows []sheet.Row, empty []string) {
	for i, c := range t.columns {
		var numbers []string
		for _, row := range rows {
			if n := strconv.Itoa(row.Number); c.role == metricColumn && isPlaceholder(row.Cells[i]) && !slices.Contains(empty, n) {
				numbers = append(numbers, n)
			}
		}
		if numbers != nil {
			t.notes.add(fmt.Sprintf("ignoring %s in the rows where it has no value: %s", c.heading, units.Values(numbers)))
		}
	}
}

// keepStarvationRule predicts the starved share by the rule that measured it. The commands in our own tables name
// that rule, unless it is the former one; see suggest.CommandWithRule.
func (t *table) keepStarvationRule() {
	const name = "starvation-rule"
	hasStarved := slices.ContainsFunc(t.columns, func(c column) bool { return c.role == metricColumn && c.metric.CountsStarved() })
	if !hasStarved {
		return
	}
	for _, m := range t.measurements {
		if m.command != nil && !m.command.has(name) && !m.settings.has(name) {
			m.command.Add(name, result.RuleLate)
		}
	}
}

func newMeasurement(row sheet.Row, protocol string) *measurement {
	m := &measurement{Row: row, protocol: protocol, values: map[metric.Metric]float64{}, halves: map[metric.Metric]float64{}}
	if protocol != "" {
		m.settings.Add(protocolName, protocol)
	}
	return m
}

// measurementsOf returns the measurement in a row or, if protocols have their own columns, one for each protocol.
// It leaves out those without a value.
func (h *header) measurementsOf(row sheet.Row) (all []*measurement, _ error) {
	var protocols []string
	for _, c := range h.columns {
		if !slices.Contains(protocols, c.protocol) {
			protocols = append(protocols, c.protocol)
		}
	}
	for _, protocol := range protocols {
		m := newMeasurement(row, protocol)
		m.settings = m.settings.overriddenBy(h.vocabulary.rows.selecting(protocol))
		for i := range h.columns {
			c := &h.columns[i]
			if c.protocol != "" && c.protocol != protocol {
				continue
			}
			if err := m.read(h, c, i); err != nil {
				return nil, cellError(row.Number, i, err)
			}
		}
		if len(m.values) > 0 {
			all = append(all, m)
		}
	}
	return all, nil
}

// read adds the cell of column c, which is at position i.
func (m *measurement) read(h *header, c *column, i int) error {
	cell := m.Cells[i]
	switch {
	case cell == "" || c.role == ignoredColumn:
		return nil
	case c.algorithm && algorithmNumber().MatchString(cell): // editAlgorithms reads it
		return nil
	case c.role == commandColumn:
		m.command = parseCommand(cell)
		return nil
	case c.role == verdictColumn:
		if pool.FailedCheck(&reports.Result{Verdict: result.Verdict(strings.ToLower(cell)), Committed: 1}) {
			return fmt.Errorf("%s: %.50q says that the run failed a check: want ok, or --ignore %s", c.heading, cell, shell.Portable(c.heading))
		}
		return nil
	}
	if settings := h.vocabulary.rowIn(cell, c); settings != nil {
		return m.add(settings)
	}
	number, err := h.cells.Number(c.withoutSpread(cell), i, c.scale())
	if err != nil {
		return fmt.Errorf("%s: %w", c.heading, err)
	}
	if c.setting.Setting == protocolName && !strings.ContainsAny(cell, ",:") { // these marks belong to lists
		number = cmp.Or(h.vocabulary.protocol(wordsOf(cell)), number)
	}
	switch {
	case c.role == settingColumn:
		settings, err := c.settingsOf(number)
		if err != nil && sheet.IsBlank(cell) { // tested last, because none is a value of some settings
			return nil
		}
		return cmp.Or(err, m.add(settings))
	case isPlaceholder(cell):
	case c.role == metricColumn:
		m.values[c.metric], err = c.valueOf(number)
	default:
		m.halves[c.metric], err = c.valueOf(number)
	}
	return err
}

// dropConstant removes the costs to be fitted from the measurements if they are the same in all, so that the fit
// starts from the spec file. A file in the format csv-wide always has some costs.
func (t *table) dropConstant(costs []cost) {
	var dropped []string
	for _, c := range costs {
		for _, name := range c.settings {
			values := map[string]bool{}
			for _, m := range t.measurements {
				values[m.command.overriddenBy(m.settings).except(func(c spec.Change) bool { return c.Setting != name }).String()] = true
			}
			if len(values) > 1 || values[""] {
				continue
			}
			dropped = append(dropped, name)
			for _, m := range t.measurements {
				m.settings, m.command = m.settings.without(name), m.command.without(name)
			}
		}
	}
	if dropped != nil {
		t.notes.add("the fit starts from the spec, and ignores the file's " + strings.Join(dropped, ", "))
	}
}

// assumeDefaults notes what has to be assumed without a spec file, and returns any flag that this takes.
func (t *table) assumeDefaults(source Source) (assumed Settings) {
	// csv-wide does not say which release wrote it, and its commands leave out that release's defaults.
	if slices.ContainsFunc(t.columns, func(c column) bool { return c.heading == "digest" }) {
		t.notes.add(`assuming this release's defaults; if an earlier one wrote the table, add a --spec with its version, such as "version: 0.7.0"`)
	}
	const name = "distribution"
	isGiven := func(m *measurement) bool { return m.command != nil || m.settings.has(name) || m.settings.has("theta") }
	if source.Flags.has(name) || source.Flags.has("theta") || slices.ContainsFunc(t.measurements, isGiven) {
		return nil
	}
	// By default, simulate run sweeps two distributions, but a row needs one.
	e, _ := source.expand(source.Flags.overriddenBy(t.measurements[0].settings)) // rowsOf reports the error
	if slices.ContainsFunc(e.runs, func(r spec.Run) bool { return r.Get(name) != e.runs[0].Get(name) }) {
		assumed.Add(name, "uniform")
		t.notes.add("assuming the default workload and cluster, with uniform keys; describe the measured ones with --spec or flags")
	}
	return assumed
}

// comparableMetrics returns the measured metrics that the rows' runs can predict.
func (t *table) comparableMetrics(rows []*row) (metrics []metric.Metric, _ error) {
	var totals []string
	for i, c := range t.columns {
		if c.role != metricColumn || slices.Contains(metrics, c.metric) {
			continue
		}
		measured := slices.DeleteFunc(slices.Clone(rows), func(r *row) bool { return r.values(c.metric) == nil })
		if c.metric.Total && slices.ContainsFunc(measured, func(r *row) bool { return !r.hasFixedLength() }) {
			totals = append(totals, c.heading)
			continue
		}
		for _, r := range measured {
			if c.metric.Class == metric.All && !c.metric.Faults && !c.metric.NeedsZones() {
				break // every run has the metric, and the check is slow
			}
			if err := search.CheckMetrics(&r.runs[0], c.metric); err != nil {
				return nil, cellError(r.number(), i, fmt.Errorf("%s: %w", c.heading, err))
			}
		}
		if len(measured) > 0 {
			metrics = append(metrics, c.metric)
		}
	}
	const advice = "totals depend on the length of a run: want a column requests or duration, or a total per commit, such as deadlocks/commit"
	if metrics == nil {
		return nil, errors.New("no metric can be compared, because " + advice)
	}
	if totals != nil {
		t.notes.add("not comparing " + units.Values(totals) + ", because " + advice)
	}
	calreport.SortMetrics(metrics)
	return metrics, nil
}
