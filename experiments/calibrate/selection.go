package calibrate

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/reports/analysis/metric"
	"interleave/sim/spec"
	"interleave/sim/spec/quantity"
)

// condition is one comparison of --on, such as clients<=4 or protocol=2pl,occ.
type condition struct {
	op     metric.Operator
	values []string // only = may have several
	label  *column  // the ignored column that is compared, if it is one
	// valueOf returns the value that is compared, given a measurement and its run.
	valueOf func(*measurement, *spec.Run) string
}

// selection is the conditions of --on. It selects measurements and not rows, because measurements with equal settings
// can differ in a label or in their seed.
type selection []condition

func (s selection) selects(m *measurement, run *spec.Run) bool {
	return !slices.ContainsFunc(s, func(c condition) bool { return !c.holds(c.valueOf(m, run)) })
}

func (t *table) parseSelection(args []string) (conditions selection, _ error) {
	for _, arg := range args {
		var clauses []string
		for i, clause := range metric.Clauses(arg) {
			if i > 0 && !metric.HasOperator(clause) { // the comma continues a list
				clauses[len(clauses)-1] += "," + clause
			} else {
				clauses = append(clauses, clause)
			}
		}
		for _, clause := range clauses {
			c, err := t.parseCondition(clause)
			if err != nil {
				return nil, err
			}
			conditions = append(conditions, c)
		}
	}
	return conditions, nil
}

func (t *table) parseCondition(text string) (condition, error) {
	parts, err := metric.SplitComparison(text)
	if _, malformed := errors.AsType[metric.WantError](err); malformed || err == nil && parts.Value == "" {
		return condition{}, fmt.Errorf("%q is not allowed: want SETTING OPERATOR VALUE with <, <=, >, >= or =, such as clients=1; join several with 'and'", text)
	} else if err != nil {
		return condition{}, err
	}
	c := condition{op: parts.Op}
	named, known := t.vocabulary.column(parts.Name)
	if renamed := t.renamedColumn(parts.Name); renamed != nil {
		named, known = *renamed, true
	}
	switch label := t.ignoredColumn(parts.Name); {
	case label >= 0:
		c.label = &t.columns[label]
		c.values = strings.Split(strings.ReplaceAll(parts.Value, ", ", ","), ",")
		c.valueOf = func(m *measurement, _ *spec.Run) string { return m.Cells[label] }
	case t.vocabulary.rowIn(strings.Split(parts.Value, ",")[0], &named) != nil:
		for name := range strings.SplitSeq(parts.Value, ",") {
			row := t.vocabulary.rowIn(strings.TrimSpace(name), &named)
			if row == nil {
				return c, fmt.Errorf("%q is not a named row: want either named rows or protocols", name)
			}
			c.values = append(c.values, row.rowName())
		}
		c.valueOf = func(m *measurement, _ *spec.Run) string { return m.settings.rowName() }
	case !known || named.role != settingColumn || isParam(named.setting) && named.setting.Param == "":
		suggestion := names.Suggestion(parts.Name, t.vocabulary.settings)
		if synonym, ok := t.vocabulary.translate(parts.Name); ok && synonym.role == settingColumn {
			suggestion = didYouMean(synonym.name())
		}
		return c, fmt.Errorf("%q is not a setting%s: want a setting, a parameter or an ignored column", parts.Name, suggestion)
	default:
		c.valueOf = func(m *measurement, run *spec.Run) string {
			if c.op != "=" && t.saysUnlimited(m, named.setting) {
				return input.Unlimited[0]
			}
			// The run need not have the measurement's seed or length.
			given := m.command.overriddenBy(m.settings)
			if i := slices.IndexFunc(given, Settings{named.setting}.assigns); i >= 0 && isMethod(named.setting.Setting) {
				return given[i].Value
			}
			return valueIn(run, named.setting)
		}
		if c.values, err = canonicalValues(named.setting, parts.Value); err != nil {
			return c, err
		}
		if c.op != "=" && input.IsUnlimited(parts.Value) {
			c.values = []string{parts.Value}
		}
	}
	if _, isNumber := sizeOf(c.values[0]); c.op != "=" && (!isNumber || len(c.values) > 1) {
		return c, fmt.Errorf("%q is not allowed: want one number or duration after %s", text, c.op)
	}
	return c, nil
}

// ignoredColumn returns the position of the ignored column, or that of a macro, with a heading, or -1.
func (t *table) ignoredColumn(heading string) int {
	return slices.IndexFunc(t.columns, func(c column) bool {
		return (c.role == ignoredColumn || c.isMacro()) && c.heading != "" && input.Choice(heading, []string{c.heading}) == c.heading
	})
}

// renamedColumn returns the renamed column with a heading, or nil.
func (t *table) renamedColumn(heading string) *column {
	for i, c := range t.columns {
		if _, same := find(heading, []string{c.heading}); same && c.renamed {
			return &t.columns[i]
		}
	}
	return nil
}

// canonicalValues parses a list or a range as a sweep does.
func canonicalValues(c spec.Change, text string) (values []string, _ error) {
	c.Value = text
	s := spec.New()
	if err := s.Set(c.Setting, Argument(c)); err != nil {
		return nil, err
	}
	for _, value := range s.Texts(c.Setting) {
		if isParam(c) {
			_, value, _ = strings.Cut(value, "=")
		}
		if strings.Contains(value, ":") { // a distribution may contain a comma
			values = append(values, value)
		} else {
			values = append(values, strings.Split(value, ",")...)
		}
	}
	if values == nil {
		values = []string{text}
	}
	return values, nil
}

// saysUnlimited reports whether a measurement has that word for a setting. Its run has 0 instead.
func (t *table) saysUnlimited(m *measurement, setting spec.Change) bool {
	i := slices.IndexFunc(t.columns, func(c column) bool { return c.role == settingColumn && Settings{c.setting}.assigns(setting) })
	return i >= 0 && input.IsUnlimited(m.Cells[i])
}

func sizeOf(text string) (size float64, ok bool) {
	if input.IsUnlimited(text) {
		return math.Inf(1), true
	}
	q, ok := quantity.Parse(text, false)
	return q.Size, ok
}

func (c condition) holds(value string) bool {
	x, isNumber := sizeOf(value)
	return slices.ContainsFunc(c.values, func(text string) bool {
		bound, boundIsNumber := sizeOf(text)
		return c.op == "=" && value == text || isNumber && boundIsNumber && c.op.Holds(x, bound)
	})
}
