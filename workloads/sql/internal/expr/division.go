package expr

import (
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// UsesDecimalDivision reports whether / follows Semantics.DecimalDivision. A schema statement with
// generate_series cannot have been written for MySQL, so it keeps PostgreSQL's integer division.
func (c *Compiler) UsesDecimalDivision() bool {
	return c.Build.Semantics.DecimalDivision && !c.Names.GeneratesInitialRows()
}

// decimalDivision compiles MySQL's division operators. op is "/", "%", or "div" for the integer quotient.
func (eb *Builder) decimalDivision(op string, a, b *Expr) *Expr {
	e := eb.derive([]*Expr{a, b}, "?column?", func(f *Frame) value.Value {
		switch x, y := value.CoercePair(a.Eval(f), b.Eval(f)); {
		case x.IsNull() || y.IsNull():
			return value.Value{}
		case !value.IsNumber(x.Kind()) || !value.IsNumber(y.Kind()):
			return value.Arithmetic('/', x, y) // raises the type error
		case value.Compare(y, value.NewInt(0)) == 0:
			return f.divisionByZero()
		case op == "%":
			return value.Arithmetic('%', x, y)
		case op == "div" && (x.Kind() != value.Int || y.Kind() != value.Int):
			return value.Convert(value.Arithmetic('/', value.Arithmetic('-', x, value.Arithmetic('%', x, y)), y), value.Int, "bigint")
		case op == "div" || x.Kind() == value.Float || y.Kind() == value.Float:
			return value.Arithmetic('/', x, y)
		case f.semantics().DecimalDivision && f.server().DropsGuardDigits:
			return value.DropGuardDigits(value.GuardedQuotient(x, y))
		default:
			return value.GuardedQuotient(x, y)
		}
	})
	if e.Kind = max(a.Kind, b.Kind); a.Kind == value.Null || b.Kind == value.Null {
		e.Kind = value.Null
	}
	switch op {
	case "/":
		e.Kind, e.HasGuardDigits, e.Scale = max(e.Kind, value.Numeric), true, a.DisplayScale()+value.DivPrecisionIncrement
	case "div":
		e.Kind, e.HasGuardDigits = value.Int, false
	}
	e.Infallible = e.Infallible && op != "/" && b.IsConstant() && b.Kind == value.Int && b.Eval(&Frame{}).Int() != 0
	return e
}

// divisionByZero returns null, or raises an error in a write under strict mode.
func (f *Frame) divisionByZero() value.Value {
	if f.hasEnv() && f.Env.StrictMode() {
		diag.Raise(value.MySQLDivisionByZero, "Division by 0")
	}
	return value.Value{}
}

// DisplayScale returns the decimal places of e's type in MySQL. A script variable counts as having none.
func (e *Expr) DisplayScale() int {
	if e.Kind != value.Numeric && e.Kind != value.Null || e.Integral {
		return 0
	}
	return max(e.Scale, 0)
}

// padded returns e padded to the scale of its type.
func (e *Expr) padded() *Expr {
	eval, places, wide := e.Eval, e.DisplayScale(), *e
	wide.unpadded, wide.Eval = false, func(f *Frame) value.Value {
		return value.PadScale(value.Convert(eval(f), value.Numeric, "numeric"), places)
	}
	return &wide
}

// asOperand returns e as an operand of arithmetic.
func (e *Expr) asOperand() *Expr {
	if e.unpadded {
		return e.padded()
	}
	return e
}

// withPlacesOf gives e the largest scale among its branches, and pads its value to that scale. MySQL pads the
// value of IF or CASE only when it is an operand of arithmetic.
func (e *Expr) withPlacesOf(branches []*Expr) *Expr {
	e.Scale = 0
	for _, b := range branches {
		e.Scale = max(e.Scale, b.DisplayScale())
	}
	if e.Scale == 0 || e.Kind != value.Numeric {
		return e
	}
	result := e.padded()
	if wide := result.Eval; e.Name == "if" || e.Name == "case" {
		result.unpadded, result.Eval = true, func(f *Frame) value.Value {
			if f.semantics().PadsDecimals && f.server().UnpaddedBranches {
				return e.Eval(f)
			}
			return wide(f)
		}
	}
	return result
}

// WithoutGuardDigits returns e rounded to its displayed scale. Guard digits are the hidden extra digits of a MySQL
// quotient; see value/guarddigits.go.
func (e *Expr) WithoutGuardDigits() *Expr {
	if !e.HasGuardDigits {
		return e
	}
	rounded := *e
	rounded.HasGuardDigits, rounded.Eval = false, func(f *Frame) value.Value { return value.DropGuardDigits(e.Eval(f)) }
	return &rounded
}

// AsComparand prepares e to be an operand of a binary comparison: it rounds away e's guard digits, unless the
// server compares them.
func (e *Expr) AsComparand() *Expr {
	if !e.HasGuardDigits {
		return e
	}
	operand := *e
	operand.Eval = func(f *Frame) value.Value {
		if f.server().ComparesGuardDigits {
			return e.Eval(f)
		}
		return value.DropGuardDigits(e.Eval(f))
	}
	return &operand
}
