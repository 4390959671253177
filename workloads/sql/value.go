package sql

import (
	"time"

	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// Value is the value of a column or an expression. The zero Value is null.
//
// Kind returns its kind, and IsNull, IsBool and IsTrue test it. Int, Float and Text return its contents.
// String formats it as psql does, and Literal as a SQL literal.
type Value = value.Value

// Kind is the representation of a Value. Its String method returns the name of the SQL type.
type Kind = value.Kind

// The kinds of values. Dates and times are Text, in a format that sorts chronologically.
const (
	Null     = value.Null
	Bool     = value.Bool
	Int      = value.Int
	Numeric  = value.Numeric
	Float    = value.Float
	Text     = value.Text
	Interval = value.Interval
)

// BoolValue returns a boolean.
func BoolValue(b bool) Value { return value.NewBool(b) }

// IntValue returns an integer.
func IntValue(n int64) Value { return value.NewInt(n) }

// FloatValue returns a floating-point number.
func FloatValue(x float64) Value { return value.NewFloat(x) }

// TextValue returns a string.
func TextValue(s string) Value { return value.NewText(s) }

// ParseValue returns s as an integer or a floating-point number if it is one, and otherwise as a string.
func ParseValue(s string) Value { return value.Parse(s) }

// Operate applies one of the operators + - * / % = <> != < <= > >= to two values.
func Operate(op string, a, b Value) (v Value, err *Error) { return value.Operate(op, a, b) }

// DefaultStart is the date and time at which a run starts, in UTC.
const DefaultStart = expr.DefaultStart

// ParseStart parses the date and time at which a run starts.
func ParseStart(text string) (time.Time, error) { return expr.ParseStart(text) }
