package expr

import "interleave/internal/sql/value"

// Expr is a part of a statement that has a value, ready to be evaluated.
type Expr struct {
	Eval       func(*Frame) value.Value
	Kind       value.Kind // Null: as it turns out
	Name       string     // of the column that it makes in a result
	Literal    bool       // a text in quotes, which takes the type of what it is compared with
	Relations  uint64     // of the from clause that it depends on, as a set
	Correlated bool       // it depends on the query around this one
	Infallible bool       // its value follows from the rows, and it never fails where they have no nulls
	// Of a whole number from generate_series, or a fixed distance from it: the distance.
	FromSeries   bool
	SeriesOffset int64

	Origin   *Attribute // that it reads; of a cast or the clock, only the type is set
	Is32Bit  bool       // an integer of at most 32 bits
	Widened  bool       // an integer here, but numeric or double precision in PostgreSQL
	Integral bool       // it has no fractional part, whatever its kind
	floored  bool       // it is the argument of floor

	IsNullLiteral  bool // the constant NULL
	HasGuardDigits bool // it may have the guard digits of MySQL's division
	Foldable       bool // a fraction or script variable as written, which MySQL's optimizer compares with a column's type
	unpadded       bool // it may show fewer decimal places than its type has
	Scale          int  // see decimals

	Subquery  any  // the plan of a scalar subquery, which only the planner interprets
	Semijoin  bool // it is IN with a subquery
	Collation collation
	wholeDays bool // an interval in days or a larger unit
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

func LiteralValue(v value.Value) *Expr {
	return &Expr{Eval: func(*Frame) value.Value { return v }, Kind: v.Kind(), Name: "?column?", Infallible: !v.IsNull(), Scale: value.DisplayScale(v)}
}

// fractionLiteral is fixed for a literal with a decimal point or an exponent.
func fractionLiteral(v value.Value) *Expr {
	e := LiteralValue(v)
	e.Foldable = true
	return e
}

func Evaluate(list []*Expr, f *Frame) []value.Value {
	row := make([]value.Value, len(list))
	for i, e := range list {
		row[i] = e.Eval(f)
	}
	return row
}

func AllTrue(conditions []*Expr, f *Frame) bool {
	for _, c := range conditions {
		if !c.Eval(f).IsTrue() {
			return false
		}
	}
	return true
}
