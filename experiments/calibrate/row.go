package calibrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
	"interleave/workloads"
)

// row is the measurements of one combination of settings that --on treats alike, with the runs that predict them:
// one for each seed, at the starting costs.
type row struct {
	expansion
	measurements []*measurement
	// own are the settings that come from the file. They include the value in effect for each setting that only
	// other rows give.
	own Settings
	// flags are the settings that apply on top of the spec file: those of the command line and of the file.
	flags      Settings
	usedForFit bool
}

// number returns the row's first position in the file.
func (r *row) number() int { return r.measurements[0].Number }

// values returns the row's measurements of a metric.
func (r *row) values(m metric.Metric) (values []float64) {
	for _, one := range r.measurements {
		if x, ok := one.values[m]; ok {
			values = append(values, x)
		}
	}
	return values
}

// hasFixedLength reports whether the user chose the length of the runs, so that totals can be compared.
func (r *row) hasFixedLength() bool {
	return r.own.has("duration") || r.own.has(requestsName) && !r.runs[0].Length().ExtendsRequests() && r.runs[0].Precision == 0
}

// grouper turns measurements into rows.
type grouper struct {
	source Source
	table  *table
	// method lists the settings in which a flag takes precedence over the file. They say how to simulate a row, and
	// not what was measured.
	method   []string
	expanded map[string]expansion // by flags
}

// isMethod reports whether a setting says how to measure, and not what.
func isMethod(setting string) bool {
	return slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == setting && f.Group == "Measurement" })
}

func newGrouper(source Source, t *table) *grouper {
	g := &grouper{source: source, table: t, expanded: map[string]expansion{}}
	for _, c := range source.Flags {
		if isMethod(c.Setting) {
			g.method = append(g.method, c.Setting)
		}
	}
	if slices.ContainsFunc(lengthSettings, source.Flags.has) {
		g.method = append(g.method, lengthSettings...)
	}
	return g
}

// rowsOf returns the rows in the order of their first measurements. A row has only measurements for which
// usedForFit is true, or only others.
func (g *grouper) rowsOf(usedForFit func(*measurement, *spec.Run) bool) (rows []*row, _ error) {
	type key struct {
		identity   string
		usedForFit bool
	}
	byKey := map[key]*row{}
	for _, m := range g.table.measurements {
		own, e, err := g.expandMeasurement(m)
		if err := cmp.Or(g.checkEmptyCells(m, e), err); err != nil {
			return nil, err
		}
		k := key{seeds.Key(e.runs[0]), usedForFit(m, &e.runs[0])}
		r := byKey[k]
		if r == nil {
			r = &row{own: own.without(seedName), usedForFit: k.usedForFit}
			byKey[k], rows = r, append(rows, r)
		}
		r.measurements = append(r.measurements, m)
		for _, c := range own {
			if c.Setting == seedName && !slices.Contains(r.own, c) {
				r.own = append(r.own, c)
			}
		}
	}
	if err := g.expandRows(rows); err != nil {
		return nil, err
	}
	completeSettings(rows)
	if length := commonLength(rows, &g.table.notes); length != nil {
		g.source.Flags = g.source.Flags.overriddenBy(length)
		if err := g.expandRows(rows); err != nil {
			return nil, err
		}
	}
	return rows, g.checkUse(rows)
}

func atRow(number int, err error) error { return fmt.Errorf("row %d: %w", number, err) }

// expandMeasurement returns the settings that a measurement gives, and their runs.
func (g *grouper) expandMeasurement(m *measurement) (own Settings, e expansion, err error) {
	if own, err = g.settingsOf(m); err != nil {
		return nil, e, err
	}
	if e, err = g.expand(g.source.Flags.overriddenBy(own.without(seedName))); err != nil {
		return nil, e, g.locate(m, own.without(seedName), err)
	}
	return own, e, g.checkSingle(m, e.runs)
}

// locate gives a position to the error of expanding a measurement's settings. It names each column without whose
// setting the outcome would be different.
func (g *grouper) locate(m *measurement, own Settings, err error) error {
	var columns []int
	for _, c := range own {
		_, otherwise := g.expand(g.source.Flags.overriddenBy(own.except(Settings{c}.assigns)))
		if i := g.table.columnOf(m, c); i >= 0 && (otherwise == nil || otherwise.Error() != err.Error()) {
			columns = append(columns, i)
		}
	}
	slices.Sort(columns)
	position := fmt.Sprintf("row %d", m.Number)
	for n, i := range slices.Compact(columns) {
		if n == 0 {
			position += fmt.Sprintf(", column %d", i+1)
		} else {
			position += fmt.Sprintf(" and column %d", i+1)
		}
	}
	return fmt.Errorf("%s: %w", position, err)
}

func (g *grouper) expand(flags Settings) (e expansion, err error) {
	e, known := g.expanded[flags.String()]
	if !known {
		if e, err = g.source.expand(flags); err == nil {
			g.expanded[flags.String()] = e
		}
	}
	return e, err
}

func (g *grouper) expandRows(rows []*row) (err error) {
	for _, r := range rows {
		given := r.own.except(func(c spec.Change) bool {
			return r.runs != nil && !r.flags.assigns(c) // added by completeSettings, and in effect anyway
		})
		r.flags = g.source.Flags.overriddenBy(given)
		if r.expansion, err = g.expand(r.flags); err != nil {
			return g.locate(r.measurements[0], given, err)
		}
	}
	return nil
}

// settingsOf returns the settings that a measurement gives. Beside a command, a column counts only where it differs
// from it. csv-wide lists defaults too, and giving some of those, such as requests, would change the run.
func (g *grouper) settingsOf(m *measurement) (Settings, error) {
	cells, command := m.settings.without(g.method...), m.command.without(g.method...)
	if m.command == nil {
		return cells, nil
	}
	e, err := g.expand(g.source.Flags.overriddenBy(command.without(seedName)))
	if err != nil {
		column := slices.IndexFunc(g.table.columns, func(c column) bool { return c.role == commandColumn })
		return nil, cellError(m.Number, column, fmt.Errorf("command: %w", err))
	}
	return command.overriddenBy(cells.except(func(c spec.Change) bool {
		differs := func(r spec.Run) bool { return valueIn(&r, c) != c.Value } // the spec may sweep the setting
		return c.Setting != seedName && !command.assigns(c) && !slices.ContainsFunc(e.runs, differs)
	})), nil
}

// checkEmptyCells refuses an empty cell of a setting that the row needs. It may come from merged cells, so that the
// default would be wrong. e is the row's expansion, if it has one.
func (g *grouper) checkEmptyCells(m *measurement, e expansion) error {
	t := g.table
	for i, c := range t.columns {
		name := c.setting.Setting
		if c.role != settingColumn || c.isMacro() || isParam(c.setting) || name == seedName || m.command != nil || m.settings.has(name) ||
			g.source.Flags.has(name) || slices.Contains(g.method, name) {
			continue
		}
		other := slices.IndexFunc(t.measurements, func(o *measurement) bool { return o.settings.has(name) })
		if other < 0 || len(e.runs) == 0 || e.runs[0].Get(name) == "" {
			continue
		}
		example := t.measurements[other].settings.except(func(c spec.Change) bool { return c.Setting != name })[0]
		if changed, err := e.spec.Vary(&e.runs[0], example); err != nil || changed.Get(name) == example.Value {
			return cellError(m.Number, i, fmt.Errorf("%s: the cell is empty: want a value, or --%s for the rows without one", c.heading, names.Shown(name)))
		}
	}
	return nil
}

// checkSingle refuses runs that differ in more than their seed.
func (g *grouper) checkSingle(m *measurement, runs []spec.Run) error {
	for _, name := range spec.RunSettings() {
		for i := range runs {
			if name != seedName && runs[i].Get(name) != runs[0].Get(name) {
				err := fmt.Errorf("%s: has several values, such as %q and %q: want one, from a column or from --%[1]s",
					names.Shown(name), runs[0].Get(name), runs[i].Get(name))
				return g.table.settingError(m, spec.Change{Setting: name}, err)
			}
		}
	}
	return nil
}

// completeSettings gives every row a value for each setting that any row gives, if its runs have one.
func completeSettings(rows []*row) {
	var named Settings
	for _, r := range rows {
		named = named.overriddenBy(r.own.without(seedName).except(named.assigns))
	}
	for _, r := range rows {
		for _, c := range named {
			if c.Value = valueIn(&r.runs[0], c); c.Value != "" && !r.own.assigns(c) && !slices.Contains(lengthSettings, c.Setting) && c.Setting != "warmup" {
				r.own = append(r.own, c)
			}
		}
	}
}

// checkUse refuses a flag or a column that no row has a use for, and notes those that only some rows use.
func (g *grouper) checkUse(rows []*row) error {
	var checked Settings
	for _, r := range rows {
		for _, c := range r.unused.except(checked.assigns) {
			checked = append(checked, c)
			given := func(o *row) bool { return o.flags.assigns(c) }
			unused := func(o *row) bool { return o.unused.assigns(c) }
			if countFunc(rows, given) == countFunc(rows, unused) && !g.table.isBoilerplate(r.measurements[0], c) {
				return g.table.settingError(r.measurements[0], c, g.whyUnused(r, c))
			}
			g.table.notes.add(fmt.Sprintf("%s has no effect in %s", names.Shown(c.Name()), units.Plural(countFunc(rows, unused), "row")))
		}
	}
	for _, c := range g.source.Flags {
		if !slices.ContainsFunc(rows, func(r *row) bool { return !r.own.assigns(c) || slices.Contains(r.flags, c) }) {
			g.table.notes.add(fmt.Sprintf("ignoring %s: every row has its own %s", search.Reference(c).String(), names.Shown(c.Name())))
		}
	}
	return nil
}

// whyUnused returns the error for one of the unused settings of a row.
func (g *grouper) whyUnused(r *row, c spec.Change) error {
	var owners []string
	for _, w := range workloads.Workloads() {
		if c.Setting == workloadParam && slices.Contains(param.Names(w.Params), c.Param) {
			owners = append(owners, w.Name)
		}
	}
	if workload := r.runs[0].Workload; owners != nil && !slices.Contains(owners, workload) {
		return fmt.Errorf("%s: workload %s has no such parameter: want it left out, or the workload %s", c.Param, workload, strings.Join(owners, " or "))
	}
	// The row's own refusal may be about another of its unused settings.
	e, _ := g.expand(append(r.flags.except(r.unused.assigns), c))
	return cmp.Or(e.refusal, r.refusal)
}

func countFunc(rows []*row, selected func(*row) bool) (n int) {
	for _, r := range rows {
		if selected(r) {
			n++
		}
	}
	return n
}
