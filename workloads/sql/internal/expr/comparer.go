package expr

import (
	"slices"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// Comparer compares the operands of one predicate, by their collation and the dialect's implicit conversions.
type Comparer struct {
	fold value.Folder
	// toNumber is Semantics.StringToNumber if the predicate may compare a string with a number, and otherwise nil.
	toNumber func(f *Frame, s string, other value.Value) value.Value
}

// Comparer returns the comparer for the operands of a predicate.
func (eb *Builder) Comparer(operands ...*Expr) Comparer {
	c := Comparer{fold: eb.Folder(operands...)}
	hasNumber := slices.ContainsFunc(operands, (*Expr).IsNumber)
	if eb.ConvertsStrings(operands...) {
		if c.toNumber = eb.Semantics.StringToNumber; hasNumber {
			eb.RefuseOn(diag.Postgres|diag.SQLite, "where", "comparing text with a number")
		}
	}
	for _, e := range operands {
		if hasNumber && e.TextType() != "" { // MySQL would compare an enum's position, or a date's digits
			eb.RefuseUnder(diag.InnoDB, e.Name, "comparing a value of type "+e.TextType()+" with a number")
		}
	}
	return c
}

// Comparands is CoerceLiterals for the operands of a comparison. It makes a script variable refuse at run time what
// Comparer refuses if it knows the types.
func (eb *Builder) Comparands(operands ...*Expr) []*Expr {
	operands = slices.Clone(operands)
	typed := slices.IndexFunc(operands, func(e *Expr) bool { return e.TextType() != "" })
	for i, e := range operands {
		if typed >= 0 && eb.Semantics.StringToNumber != nil && e.Kind == value.Null && !e.IsNullLiteral {
			checked := *e
			checked.Infallible, checked.Eval = false, func(f *Frame) value.Value { return eb.CheckComparand(operands[typed], e.Eval(f)) }
			operands[i] = &checked
		}
	}
	return CoerceLiterals(operands...)
}

// CheckComparand returns v, which is about to be compared with e. It refuses a number as Comparer does.
func (eb *Builder) CheckComparand(e *Expr, v value.Value) value.Value {
	if eb.Semantics.StringToNumber != nil && (value.IsNumber(v.Kind()) || v.IsBool()) && e.TextType() != "" {
		panic(diag.Refusal(-1, "under innodb, comparing a value of type "+e.TextType()+" with a number"))
	}
	return v
}

// ConvertsStrings reports whether comparing the operands may convert a string to a number. If one of them is a script
// variable, that is decided at run time.
func (eb *Builder) ConvertsStrings(operands ...*Expr) bool {
	return eb.Semantics.StringToNumber != nil && slices.ContainsFunc(operands, (*Expr).IsString) &&
		slices.ContainsFunc(operands, func(e *Expr) bool { return e.IsNumber() || e.Kind == value.Null && !e.IsNullLiteral }) &&
		!slices.ContainsFunc(operands, func(e *Expr) bool { return e.TextType() != "" || e.Kind == value.Interval })
}

// IsString reports whether e is a character string other than a literal. Dates, enums and other types that are
// represented as text are not strings.
func (e *Expr) IsString() bool { return e.Kind == value.Text && !e.Literal && e.TextType() == "" }

// IsNumber reports whether e is a number or a boolean.
func (e *Expr) IsNumber() bool { return value.IsNumber(e.Kind) || e.Kind == value.Bool }

// Compare returns -1, 0 or 1 as x is less than, equal to or greater than y. Neither may be null.
func (c Comparer) Compare(f *Frame, x, y value.Value) int {
	switch {
	case c.toNumber == nil || (x.Kind() == value.Text) == (y.Kind() == value.Text):
		x, y = value.CoercePair(x, y)
	case x.Kind() == value.Text:
		x = c.toNumber(f, x.Text(), y)
	default:
		y = c.toNumber(f, y.Text(), x)
	}
	return value.Compare(c.fold.Fold(x), c.fold.Fold(y))
}

// Equal reports whether two values are equal. Two nulls are equal.
func (c Comparer) Equal(f *Frame, x, y value.Value) bool {
	if x.IsNull() || y.IsNull() {
		return x.IsNull() && y.IsNull()
	}
	return c.Compare(f, x, y) == 0
}

// Predicate marks e as a boolean that c computes, and returns it.
func (c Comparer) Predicate(e *Expr) *Expr {
	if e.Kind = value.Bool; c.toNumber != nil {
		e.ConvertsString, e.Infallible = true, false
	}
	return e
}

// between compiles x BETWEEN low AND high. If either end is a number, a string is compared with both as a number.
func (eb *Builder) between(x, low, high *Expr) *Expr {
	like := func(end, other *Expr) *Expr {
		if !x.IsString() || end.IsNumber() || !eb.ConvertsStrings(x, end, other) {
			return end
		}
		return eb.derive([]*Expr{end, other}, end.Name, func(f *Frame) value.Value {
			v, w := end.Eval(f), other.Eval(f)
			if v.Kind() != value.Text || w.Kind() == value.Text || w.IsNull() {
				return v
			}
			return eb.Semantics.StringToNumber(f, v.Text(), w)
		})
	}
	return eb.and(eb.comparison(">=", x, like(low, high)), eb.comparison("<=", x, like(high, low)))
}

// NumericKey returns the string e as a key for searching a numeric column.
func (eb *Builder) NumericKey(e *Expr) *Expr {
	return eb.strict(e.Name, value.Float, []*Expr{e}, func(_ *Frame, v []value.Value) value.Value {
		return eb.Semantics.StringToNumber(nil, v[0].Text(), value.NewInt(0))
	})
}
