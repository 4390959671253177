package pgbench

import (
	"math"

	"interleave/workloads/sql"
)

// An expression yields null, a boolean, an integer or a double. Integers and doubles convert to
// each other; only a condition converts a number to a boolean.

// truth is the value of a condition of \if, \elif or CASE.
func truth(v sql.Value) bool { return v.Float() != 0 }

func isDouble(v sql.Value) bool { return v.Kind() == sql.Float }

func boolean(v sql.Value) bool {
	if !v.IsBool() {
		mistakef("cannot coerce %v to boolean: want a comparison, such as :x <> 0", v)
	}
	return v.IsTrue()
}

func double(v sql.Value) float64 {
	if v.IsNull() || v.IsBool() {
		mistakef("cannot coerce %s to a number", variableText(v))
	}
	return v.Float()
}

func whole(v sql.Value) int64 {
	if v.Kind() == sql.Int {
		return v.Int()
	}
	x := math.RoundToEven(double(v))
	if !(x >= -1<<63 && x < 1<<63) {
		mistakef("%v is out of range: want a 64-bit integer", v)
	}
	return int64(x)
}

func infix(op string, x, y expression) expression {
	apply := arithmetic
	switch binding[op] {
	case bindOr, bindAnd:
		return logical(op == "or", x, y)
	case bindComparison:
		apply = comparison
	case bindBitwise:
		apply = bitwise
	}
	return func(v *evaluation) sql.Value {
		a, b := x(v), y(v)
		if a.IsNull() || b.IsNull() {
			return sql.Value{}
		}
		return apply(op, a, b)
	}
}

// logical stops at the first operand that is null or decisive. Unlike in SQL, NULL OR TRUE is null.
func logical(decisive bool, x, y expression) expression {
	return func(v *evaluation) sql.Value {
		for _, e := range [...]expression{x, y} {
			if a := e(v); a.IsNull() || boolean(a) == decisive {
				return a
			}
		}
		return sql.BoolValue(!decisive)
	}
}

func negation(x expression) expression {
	return func(v *evaluation) sql.Value {
		if a := x(v); !a.IsNull() {
			return sql.BoolValue(!boolean(a))
		}
		return sql.Value{}
	}
}

func comparison(op string, a, b sql.Value) sql.Value {
	if isDouble(a) || isDouble(b) {
		return sql.BoolValue(compareNumbers(op, double(a), double(b)))
	}
	return sql.BoolValue(compareNumbers(op, whole(a), whole(b)))
}

func compareNumbers[T int64 | float64](op string, x, y T) bool {
	switch op {
	case "<":
		return x < y
	case "<=":
		return x <= y
	case ">":
		return x > y
	case ">=":
		return x >= y
	case "=":
		return x == y
	default:
		return x != y
	}
}

// bitwise takes shift counts modulo 64, as pgbench does on x86-64.
func bitwise(op string, a, b sql.Value) sql.Value {
	switch x, y := whole(a), whole(b); op {
	case "|":
		return sql.IntValue(x | y)
	case "#":
		return sql.IntValue(x ^ y)
	case "&":
		return sql.IntValue(x & y)
	case "<<":
		return sql.IntValue(x << (y & 63))
	default:
		return sql.IntValue(x >> (y & 63))
	}
}

// arithmetic fails on integer overflow and division by zero. Doubles become infinite instead.
func arithmetic(op string, a, b sql.Value) sql.Value {
	if op == "%" || !isDouble(a) && !isDouble(b) {
		v, err := sql.Operate(op, sql.IntValue(whole(a)), sql.IntValue(whole(b)))
		if err != nil {
			mistakef("%s", err.Text)
		}
		return v
	}
	switch x, y := double(a), double(b); op {
	case "+":
		return sql.FloatValue(x + y)
	case "-":
		return sql.FloatValue(x - y)
	case "*":
		return sql.FloatValue(float64(x * y))
	default:
		return sql.FloatValue(x / y)
	}
}
