package expr

import (
	"interleave/internal/sql/diag"
	"interleave/internal/sql/value"
)

// DividesAsMySQL reports whether / is MySQL's. A setup statement with generate_series cannot have
// been written for MySQL, and keeps PostgreSQL's integer division.
func (c *Compiler) DividesAsMySQL() bool {
	return c.Build.Semantics.DecimalDivision && !c.Names.GeneratesInitialRows()
}

// mysqlDivision compiles a / b, a % b or, as "div", the integer quotient.
func (eb *Builder) mysqlDivision(op string, a, b *Expression) *Expression {
	e := eb.over([]*Expression{a, b}, "?column?", func(f *Frame) value.Value {
		switch x, y := value.Alike(a.Eval(f), b.Eval(f)); {
		case x.IsNull() || y.IsNull():
			return value.Value{}
		case !value.IsNumber(x.Kind()) || !value.IsNumber(y.Kind()):
			return value.Arithmetic('/', x, y) // for its error
		case value.Order(y, value.IntValue(0)) == 0:
			return f.divisionByZero()
		case op == "%":
			return value.Arithmetic('%', x, y)
		case op == "div" && (x.Kind() != value.Int || y.Kind() != value.Int):
			return value.Convert(value.Arithmetic('/', value.Arithmetic('-', x, value.Arithmetic('%', x, y)), y), value.Int, "bigint")
		case op == "div" || x.Kind() == value.Float || y.Kind() == value.Float:
			return value.Arithmetic('/', x, y)
		case f.semantics().DecimalDivision && f.server().DropsGuardDigits:
			return value.Shown(value.MySQLQuotient(x, y))
		default:
			return value.MySQLQuotient(x, y)
		}
	})
	if e.Kind = max(a.Kind, b.Kind); a.Kind == value.Null || b.Kind == value.Null {
		e.Kind = value.Null
	}
	switch op {
	case "/":
		e.Kind, e.Quotient, e.Places = max(e.Kind, value.Numeric), true, a.Decimals()+value.DivPrecisionIncrement
	case "div":
		e.Kind, e.Quotient = value.Int, false
	}
	e.Certain = e.Certain && op != "/" && b.IsConstant() && b.Kind == value.Int && b.Eval(&Frame{}).Int() != 0
	return e
}

// divisionByZero returns null, or raises the error that strict mode gives a write.
func (f *Frame) divisionByZero() value.Value {
	if f.hasEnv() && f.Run.StrictMode() {
		diag.Raise(value.MySQLDivisionByZero, "Division by 0")
	}
	return value.Value{}
}

// Decimals returns the decimal places of e's type in MySQL. A script variable counts as having none.
func (e *Expression) Decimals() int {
	if e.Kind != value.Numeric && e.Kind != value.Null || e.Rounded {
		return 0
	}
	return max(e.Places, 0)
}

// padded returns e with all decimal places of its type.
func (e *Expression) padded() *Expression {
	eval, places, wide := e.Eval, e.Decimals(), *e
	wide.unpadded, wide.Eval = false, func(f *Frame) value.Value {
		return value.Padded(value.Convert(eval(f), value.Numeric, "numeric"), places)
	}
	return &wide
}

// asOperand returns e as an operand of arithmetic.
func (e *Expression) asOperand() *Expression {
	if e.unpadded {
		return e.padded()
	}
	return e
}

// withPlacesOf gives e the most decimal places of its branches. MySQL shows the value of IF or CASE
// as it is, unless that is an operand.
func (e *Expression) withPlacesOf(branches []*Expression) *Expression {
	e.Places = 0
	for _, b := range branches {
		e.Places = max(e.Places, b.Decimals())
	}
	if e.Places == 0 || e.Kind != value.Numeric {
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

// Shown returns e without guard digits.
func (e *Expression) Shown() *Expression {
	if !e.Quotient {
		return e
	}
	rounded := *e
	rounded.Quotient, rounded.Eval = false, func(f *Frame) value.Value { return value.Shown(e.Eval(f)) }
	return &rounded
}

// Compared returns e as an operand of a binary comparison.
func (e *Expression) Compared() *Expression {
	if !e.Quotient {
		return e
	}
	operand := *e
	operand.Eval = func(f *Frame) value.Value {
		if f.server().ComparesGuardDigits {
			return e.Eval(f)
		}
		return value.Shown(e.Eval(f))
	}
	return &operand
}
