package expr

import "interleave/internal/sql/value"

// Expression is a part of a statement that has a value, ready to be evaluated.
type Expression struct {
	Eval    func(*Frame) value.Value
	Kind    value.Kind // Null: as it turns out
	Name    string     // of the column that it makes in a result
	Literal bool       // a text in quotes, which takes the type of what it is compared with
	Parts   uint64     // of the from clause that it depends on, as a set
	Outside bool       // it depends on the query around this one
	Certain bool       // its value follows from the rows, and it never fails where they have no nulls
	// Of a whole number from generate_series, or a fixed distance from it: the distance.
	Follows  bool
	Distance int64

	Origin  *Attribute // that it reads; of a cast or the clock, only the type is set
	Narrow  bool       // an integer of at most 32 bits
	Widened bool       // an integer here, but numeric or double precision in PostgreSQL
	Rounded bool       // it has no fractional part, whatever its kind
	floored bool       // it is the argument of floor

	Null     bool // the constant NULL
	Quotient bool // it may have the guard digits of MySQL's division
	Foldable bool // a fraction or script variable as written, which MySQL's optimizer compares with a column's type
	unpadded bool // it may show fewer decimal places than its type has
	Places   int  // see decimals

	Subquery  any  // the plan of a scalar subquery, which only the planner interprets
	Semijoin  bool // it is IN with a subquery
	Collation collation
	wholeDays bool // an interval in days or a larger unit
}

// IsConstant reports whether e can be evaluated without a frame.
func (e *Expression) IsConstant() bool { return e.Certain && e.Parts == 0 && !e.Outside }

// Attribute is the part of a column definition that expressions depend on. Its address identifies the
// column.
type Attribute struct {
	Name      string
	Type      value.Type
	NotNull   bool
	FoldCase  bool   // the collation is case-insensitive
	Collation string // as declared, or "" for the default
}

func Fixed(v value.Value) *Expression {
	return &Expression{Eval: func(*Frame) value.Value { return v }, Kind: v.Kind(), Name: "?column?", Certain: !v.IsNull(), Places: value.Places(v)}
}

// fraction is fixed for a literal with a decimal point or an exponent.
func fraction(v value.Value) *Expression {
	e := Fixed(v)
	e.Foldable = true
	return e
}

func Evaluate(list []*Expression, f *Frame) []value.Value {
	row := make([]value.Value, len(list))
	for i, e := range list {
		row[i] = e.Eval(f)
	}
	return row
}

func Holds(conditions []*Expression, f *Frame) bool {
	for _, c := range conditions {
		if !c.Eval(f).IsTrue() {
			return false
		}
	}
	return true
}
