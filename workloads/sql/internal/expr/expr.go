package expr

import "interleave/workloads/sql/internal/value"

// Expr is a compiled expression.
type Expr struct {
	Eval       func(*Frame) value.Value
	Kind       value.Kind // Null if the kind is known only at run time
	Name       string     // its default name as a result column
	Literal    bool       // it is a string literal, which takes the type of the other operand
	Relations  uint64     // the bit set of the relations in FROM that it depends on
	Correlated bool       // it depends on an outer query
	Infallible bool       // its value depends only on the rows, and it cannot fail unless they have nulls
	// FromSeries means that it is the value of generate_series plus the constant SeriesOffset.
	FromSeries   bool
	SeriesOffset int64

	Origin   *Attribute // the column that it reads; for a cast or the clock, only the type is set
	Is32Bit  bool       // it is an integer of at most 32 bits
	Widened  bool       // it is an integer here, but numeric or double precision in PostgreSQL
	Integral bool       // it has no fractional part, whatever its kind
	floored  bool       // it is the argument of floor

	IsNullLiteral  bool // the constant NULL
	HasGuardDigits bool // it may have the guard digits of MySQL's division
	Foldable       bool // a fractional literal or script variable; MySQL constant-folds comparisons with it
	unpadded       bool // it may show fewer decimal places than its type has
	Scale          int  // see DisplayScale

	ConvertsString bool // it may compare a string with a number; see Comparer
	IsEquality     bool // it has the form column = value

	Subquery  any  // the plan of a scalar subquery, which only the planner interprets
	Semijoin  bool // it is IN with a subquery
	Collation collation
	wholeDays bool // it is an interval in days or a larger unit
}

// IsConstant reports whether e can be evaluated without a frame.
func (e *Expr) IsConstant() bool { return e.Infallible && e.Relations == 0 && !e.Correlated }

// Attribute is the part of a column definition that expressions depend on. Its address identifies the
// column.
type Attribute struct {
	Name      string
	Type      value.Type
	NotNull   bool
	FoldCase  bool   // the collation is case-insensitive
	Collation string // as declared, or "" for the default
}

// LiteralValue returns an expression with a constant value.
func LiteralValue(v value.Value) *Expr {
	return &Expr{Eval: func(*Frame) value.Value { return v }, Kind: v.Kind(), Name: "?column?", Infallible: !v.IsNull(), Scale: value.DisplayScale(v)}
}

// fractionLiteral returns a literal that has a decimal point or an exponent.
func fractionLiteral(v value.Value) *Expr {
	e := LiteralValue(v)
	e.Foldable = true
	return e
}

// Evaluate returns the values of a list of expressions.
func Evaluate(list []*Expr, f *Frame) []value.Value {
	row := make([]value.Value, len(list))
	for i, e := range list {
		row[i] = e.Eval(f)
	}
	return row
}

// AllTrue reports whether all conditions are true. It stops at the first that is not.
func AllTrue(conditions []*Expr, f *Frame) bool {
	for _, c := range conditions {
		if !c.Eval(f).IsTrue() {
			return false
		}
	}
	return true
}
