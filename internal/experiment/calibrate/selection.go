package calibrate

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/quantity"
	"interleave/sim/spec"
)

// condition is one comparison of --on, such as clients<=4 or protocol=2pl,occ.
type condition struct {
	op     metric.Operator
	values []string // only = may have several
	// valuesOf returns the values of a row that are compared. The condition holds if one of them meets it.
	valuesOf func(*row) []string
}

// selectRows marks the rows that meet all conditions as used for the fit.
func selectRows(rows []*row, t *table, args []string) error {
	var conditions []condition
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
				return err
			}
			conditions = append(conditions, c)
		}
	}
	for _, r := range rows {
		r.usedForFit = !slices.ContainsFunc(conditions, func(c condition) bool { return !slices.ContainsFunc(c.valuesOf(r), c.holds) })
	}
	if !slices.ContainsFunc(rows, func(r *row) bool { return r.usedForFit }) {
		return fmt.Errorf("%q selects no row: want a condition that some rows meet", strings.Join(args, " and "))
	}
	return nil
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
	switch label := t.ignoredColumn(parts.Name); {
	case label >= 0:
		c.values = strings.Split(strings.ReplaceAll(parts.Value, ", ", ","), ",")
		c.valuesOf = func(r *row) (cells []string) {
			for _, m := range r.measurements {
				cells = append(cells, m.Cells[label])
			}
			return cells
		}
	case !known || named.role != settingColumn || isParam(named.setting) && named.setting.Param == "":
		suggestion := names.Suggestion(parts.Name, t.vocabulary.settings)
		if synonym := t.vocabulary.synonym(parts.Name); synonym != "" {
			suggestion = fmt.Sprintf(" (did you mean %q?)", synonym)
		}
		return c, fmt.Errorf("%q is not a setting%s: want a setting, a parameter or an ignored column", parts.Name, suggestion)
	case named.setting.Setting == seedName:
		return c, errors.New("seed cannot select rows, because rows that differ only in their seed are one measurement: want another setting")
	default:
		c.valuesOf = func(r *row) []string { return []string{valueIn(&r.runs[0], named.setting)} }
		if c.values, err = canonicalValues(named.setting, parts.Value); err != nil {
			return c, err
		}
	}
	if _, isNumber := quantity.Parse(c.values[0], false); c.op != "=" && (!isNumber || len(c.values) > 1) {
		return c, fmt.Errorf("%q is not allowed: want one number or duration after %s", text, c.op)
	}
	return c, nil
}

// ignoredColumn returns the position of the ignored column with a heading, or -1.
func (t *table) ignoredColumn(heading string) int {
	return slices.IndexFunc(t.columns, func(c column) bool {
		return c.role == ignoredColumn && c.heading != "" && input.Choice(heading, []string{c.heading}) == c.heading
	})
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

func (c condition) holds(value string) bool {
	x, isNumber := quantity.Parse(value, false)
	return slices.ContainsFunc(c.values, func(text string) bool {
		bound, boundIsNumber := quantity.Parse(text, false)
		return c.op == "=" && value == text || isNumber && boundIsNumber && c.op.Holds(x.Size, bound.Size)
	})
}
