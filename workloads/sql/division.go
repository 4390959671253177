package sql

import "math/big"

// MySQL's / gives a decimal with four more places than the dividend, but computes guard digits beyond
// them: 1/3 is shown as 0.3333 and held as 0.333333333, so 1/3*3 is shown as 1.0000. Arithmetic and
// assignment use the guard digits. They are rounded away in a result, a temporary table or a string,
// and by MariaDB in a comparison. MySQL 9.6 keeps them only for AVG.

const (
	divPrecisionIncrement = 4
	digitsPerWord         = 9 // the servers divide in whole words

	mysqlDivisionByZero Code = "1365"
)

// dividesAsMySQL reports whether / is MySQL's. A setup statement with generate_series cannot have
// been written for MySQL, and keeps PostgreSQL's integer division.
func (c *exprCompiler) dividesAsMySQL() bool {
	return c.build.semantics.DecimalDivision && !c.names.GeneratesInitialRows()
}

// mysqlDivision compiles a / b, a % b or, as "div", the integer quotient.
func (eb *builder) mysqlDivision(op string, a, b *expression) *expression {
	e := eb.over([]*expression{a, b}, "?column?", func(f *frame) Value {
		switch x, y := alike(a.eval(f), b.eval(f)); {
		case x.IsNull() || y.IsNull():
			return Value{}
		case !x.kind.isNumber() || !y.kind.isNumber():
			return arithmetic('/', x, y) // for its error
		case order(y, IntValue(0)) == 0:
			return f.divisionByZero()
		case op == "%":
			return arithmetic('%', x, y)
		case op == "div" && (x.kind != Int || y.kind != Int):
			return convert(arithmetic('/', arithmetic('-', x, arithmetic('%', x, y)), y), Int, "bigint")
		case op == "div" || x.kind == Float || y.kind == Float:
			return arithmetic('/', x, y)
		case f.semantics().DecimalDivision && f.server().DropsGuardDigits:
			return mysqlQuotient(x, y).shown()
		default:
			return mysqlQuotient(x, y)
		}
	})
	if e.kind = max(a.kind, b.kind); a.kind == Null || b.kind == Null {
		e.kind = Null
	}
	switch op {
	case "/":
		e.kind, e.quotient, e.places = max(e.kind, Numeric), true, a.decimals()+divPrecisionIncrement
	case "div":
		e.kind, e.quotient = Int, false
	}
	e.certain = e.certain && op != "/" && b.isConstant() && b.kind == Int && b.eval(&frame{}).n != 0
	return e
}

// divisionByZero returns null, or raises the error that strict mode gives a write.
func (f *frame) divisionByZero() Value {
	if f.hasEnv() && f.run.StrictMode() {
		raise(mysqlDivisionByZero, "Division by 0")
	}
	return Value{}
}

// mysqlQuotient divides two integers or decimals. REQUIRES: y is not zero.
func mysqlQuotient(x, y Value) Value {
	words := func(digits int) int { return (digits + digitsPerWord - 1) / digitsPerWord }
	sx, sy := int(x.scale), int(y.scale)
	scale := digitsPerWord * max(words(sx)+words(sy), words(sx+sy+divPrecisionIncrement))
	q := new(big.Int).Mul(big.NewInt(x.n), power10(scale+sy-sx))
	return withGuardDigits(q.Quo(q, big.NewInt(y.n)), scale, x.places()+divPrecisionIncrement)
}

// withGuardDigits returns a number of the given scale of which only some places are shown. It drops
// the guard digits that do not fit.
func withGuardDigits(digits *big.Int, scale, places int) Value {
	const maxScale = 38
	for ten := big.NewInt(10); scale > places+1 && (!digits.IsInt64() || scale > maxScale); scale-- {
		digits.Quo(digits, ten)
	}
	v := numeric(digits, scale, scale)
	if int(v.scale) < places || places > maxScale {
		raise(TooLarge, "a quotient exceeds the limit of 18 digits")
	}
	v.months = int16(int(v.scale) - places)
	return v
}

// places returns how many decimal places of a number are shown.
func (v Value) places() int { return int(v.scale) - int(v.months) }

// decimals returns the decimal places of e's type in MySQL. A script variable counts as having none.
func (e *expression) decimals() int {
	if e.kind != Numeric && e.kind != Null || e.rounded {
		return 0
	}
	return max(e.places, 0)
}

// padded returns a decimal with at least so many places shown, and any other value unchanged.
func (v Value) padded(places int) Value {
	switch {
	case v.kind != Numeric || v.places() >= places:
		return v
	case int(v.scale) < places:
		return rescale(v, places)
	}
	v.months = int16(int(v.scale) - places)
	return v
}

// padded returns e with all decimal places of its type.
func (e *expression) padded() *expression {
	eval, places, wide := e.eval, e.decimals(), *e
	wide.unpadded, wide.eval = false, func(f *frame) Value { return convert(eval(f), Numeric, "numeric").padded(places) }
	return &wide
}

// asOperand returns e as an operand of arithmetic.
func (e *expression) asOperand() *expression {
	if e.unpadded {
		return e.padded()
	}
	return e
}

// withPlacesOf gives e the most decimal places of its branches. MySQL shows the value of IF or CASE
// as it is, unless that is an operand.
func (e *expression) withPlacesOf(branches []*expression) *expression {
	e.places = 0
	for _, b := range branches {
		e.places = max(e.places, b.decimals())
	}
	if e.places == 0 || e.kind != Numeric {
		return e
	}
	result := e.padded()
	if wide := result.eval; e.name == "if" || e.name == "case" {
		result.unpadded, result.eval = true, func(f *frame) Value {
			if f.semantics().PadsDecimals && f.server().UnpaddedBranches {
				return e.eval(f)
			}
			return wide(f)
		}
	}
	return result
}

// shown rounds away the guard digits, if there are any.
func (v Value) shown() Value {
	if v.kind != Numeric || v.months == 0 {
		return v
	}
	return rescale(v, v.places())
}

// shown returns e without guard digits.
func (e *expression) shown() *expression {
	if !e.quotient {
		return e
	}
	rounded := *e
	rounded.quotient, rounded.eval = false, func(f *frame) Value { return e.eval(f).shown() }
	return &rounded
}

// compared returns e as an operand of a binary comparison.
func (e *expression) compared() *expression {
	if !e.quotient {
		return e
	}
	operand := *e
	operand.eval = func(f *frame) Value {
		if f.server().ComparesGuardDigits {
			return e.eval(f)
		}
		return e.eval(f).shown()
	}
	return &operand
}

// roundQuotients is for a query whose rows go to the client or into a temporary table.
func (q *query) roundQuotients() {
	for i, e := range q.output {
		q.output[i] = e.shown()
	}
}
