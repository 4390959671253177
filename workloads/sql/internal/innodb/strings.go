package innodb

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// The servers compare a string with a number by converting the string (MySQL 8.4 manual, sec. 14.3). Many strings
// equal the same number, such as '100', '0100' and '1e2', so an index on the string cannot find them.

// The errors of a conversion in strict mode.
const (
	mysqlTruncatedValue diag.Code = "1292"
	mariadbOverflow     diag.Code = "1916"
)

const whitespace = " \t\n\v\f\r"

// leadingNumber matches the number at the start of a string, and an exponent without digits after it.
var leadingNumber = lazyregexp.New(`^([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)([eE][+-]$)?`)

// stringToNumber implements expr.Semantics.StringToNumber. The result is the number at the start of s, or 0 if there
// is none. Any other text in s is an error in strict mode. MariaDB compares a string with an integer exactly, as a
// decimal. All other comparisons use double precision.
func stringToNumber(f *expr.Frame, s string, other value.Value) value.Value {
	strict, mysql := false, false
	if f != nil && f.Env != nil {
		strict, mysql = f.Env.StrictMode(), f.Env.Server().ComparesStringsAsDoubles
	}
	exact := !mysql && (other.Kind() == value.Int || other.IsBool())
	text, read, number := strings.Trim(s, whitespace), "", ""
	if m := leadingNumber().FindStringSubmatch(text); m != nil {
		read, number = m[0], m[1]
	}
	x, _ := strconv.ParseFloat(number, 64) // 0 if there is no number, and infinite if it is out of range
	const maxDecimal = 1e81
	switch {
	case !strict:
	case exact && math.Abs(x) >= maxDecimal:
		diag.Raise(mariadbOverflow, "Got overflow when converting '%s' to DECIMAL", s)
	case math.IsInf(x, 0), mysql && read != text, !mysql && (number != text || text == ""):
		typ := "DOUBLE"
		if exact {
			typ = "DECIMAL"
		}
		diag.Raise(mysqlTruncatedValue, "Truncated incorrect %s value: '%s'", typ, s)
	}
	if n, err := strconv.ParseInt(number, 10, 64); exact && err == nil {
		return value.NewInt(n)
	}
	const doubleDigits = 15
	if exact && x == other.Float() && (len(strings.TrimRight(number, "0")) > doubleDigits || math.Abs(x) > 1<<53) {
		panic(diag.Refusal(-1, "comparing an integer with the string '"+s+"', which has over 15 digits,"))
	}
	return value.NewFloat(max(-math.MaxFloat64, min(x, math.MaxFloat64)))
}

// comparesWithNumber reports whether b compares a string column with a script variable that holds a number. It ignores
// the values that depend on relations outside the bit set known.
func comparesWithNumber(b plan.Bound, f *expr.Frame, known uint64) bool {
	found := slices.ContainsFunc(b.Untyped, func(e *expr.Expr) bool {
		if e.Relations&^known != 0 {
			return false
		}
		v := e.Eval(f)
		return !v.IsNull() && v.Kind() != value.Text
	})
	if found && b.Unusable != "" {
		f.Env.Caveat(b.Unusable)
	}
	return found
}

// planConversions adapts a query whose conditions may convert strings to numbers. It removes the bounds that compare
// a string column with a number, and puts the conditions in the server's order, which decides whether a write converts
// an invalid string and fails.
func (en *engine) planConversions(q *plan.Query, f *expr.Frame) *plan.Query {
	if q.Planned || q == en.updating || !slices.ContainsFunc(q.Conditions, func(e *expr.Expr) bool { return e.ConvertsString }) {
		return q
	}
	numeric := func(b plan.Bound) bool { return comparesWithNumber(b, f, 0) }
	if slices.ContainsFunc(q.Bounds, numeric) {
		q = q.WithBounds(slices.DeleteFunc(slices.Clone(q.Bounds), numeric))
	}
	if !en.Run.Writes || en.lacksSemijoin(q) { // MariaDB's single-table writes keep the order of the statement
		return q
	}
	planned := *q
	planned.Steps = slices.Clone(q.Steps)
	for i, s := range q.Steps {
		first := func(e *expr.Expr) bool { return e.IsEquality && !e.ConvertsString }
		planned.Steps[i].Filters = append(slices.DeleteFunc(slices.Clone(s.Filters), func(e *expr.Expr) bool { return !first(e) }),
			slices.DeleteFunc(slices.Clone(s.Filters), first)...)
	}
	return &planned
}

// joinedStep returns the inner step s of a join, with another path if its bounds compare a string column with a number.
func joinedStep(q *plan.Query, s *plan.Step, f *expr.Frame) *plan.Step {
	numeric := func(b plan.Bound) bool { return comparesWithNumber(b, f, s.Known) }
	if s == &q.Steps[0] || !slices.ContainsFunc(s.Bounds, numeric) {
		return s
	}
	step := *s
	step.Path, _ = plan.BestPath(q.Relations[s.Relation], s.Relation, slices.DeleteFunc(slices.Clone(s.Bounds), numeric), s.Known)
	return &step
}
