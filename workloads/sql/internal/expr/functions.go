package expr

import (
	"cmp"
	"crypto/md5"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// function describes a built-in function. Use scalar or special to make one.
type function struct {
	systems          diag.Systems // the systems that have the function
	minArgs, maxArgs int          // number of arguments

	// A scalar function has apply, and any other has compile.
	params     params
	kind       value.Kind
	infallible bool
	isLength   bool // it counts characters, or bytes in a binary string
	apply      func(f *Frame, args []value.Value) value.Value
	compile    func(eb *Builder, name string, args []*Expr) *Expr
}

// param is the type of a scalar function's parameter.
type param uint8

const (
	textParam    param = iota
	integerParam       // only an integer
	numberParam        // any number; a quoted literal is read as a floating-point number
	exactParam         // any number; a quoted literal is read as an integer
)

type params = []param

// scalar describes a strict function that every dialect has. The first minArgs of its parameters are required.
// apply computes the result from the argument values, and the result is null if any argument is null. If result is
// value.Null, the result has the kind of the first argument. infallible is true if apply never fails.
func scalar(minArgs int, p params, result value.Kind, infallible bool, apply func(*Frame, []value.Value) value.Value) function {
	return function{systems: diag.AllSystems, minArgs: minArgs, maxArgs: len(p), params: p, kind: result, infallible: infallible, apply: apply}
}

// special describes a function that only some systems have, or that checks its own arguments. compile builds the
// expression for the call from the compiled arguments, usually with Builder.strict.
func special(on diag.Systems, minArgs, maxArgs int, compile func(*Builder, string, []*Expr) *Expr) function {
	return function{systems: on, minArgs: minArgs, maxArgs: maxArgs, compile: compile}
}

// functions is the table of all built-in functions but the aggregates. To add a function, add an entry, list
// it in docs/reference/sql.md, and test it in workloads/sql/testdata/basics.sql.
var functions map[string]function

func init() {
	const many = 1000
	text := func(v value.Value) string { return value.Convert(v, value.Text, "text").Text() }
	length := scalar(1, params{textParam}, value.Int, true, func(_ *Frame, a []value.Value) value.Value {
		return value.NewInt(int64(utf8.RuneCountInString(text(a[0]))))
	})
	length.isLength = true
	functions = map[string]function{
		"abs": scalar(1, params{numberParam}, value.Null, false, func(_ *Frame, a []value.Value) value.Value {
			if a[0].Float() < 0 {
				return value.Arithmetic('-', value.NewInt(0), a[0])
			}
			return a[0]
		}),
		"mod":              scalar(2, params{exactParam, exactParam}, value.Null, false, func(_ *Frame, a []value.Value) value.Value { return value.Arithmetic('%', a[0], a[1]) }),
		"div":              scalar(2, params{exactParam, exactParam}, value.Null, false, func(_ *Frame, a []value.Value) value.Value { return value.Arithmetic('/', a[0], a[1]) }),
		"floor":            scalar(1, params{numberParam}, value.Null, false, roundWith(math.Floor)),
		"ceil":             scalar(1, params{numberParam}, value.Null, false, roundWith(math.Ceil)),
		"round":            scalar(1, params{numberParam, exactParam}, value.Null, false, round),
		"length":           length,
		"char_length":      length,
		"character_length": length,
		"lower":            scalar(1, params{textParam}, value.Text, true, func(_ *Frame, a []value.Value) value.Value { return value.NewText(strings.ToLower(text(a[0]))) }),
		"upper":            scalar(1, params{textParam}, value.Text, true, func(_ *Frame, a []value.Value) value.Value { return value.NewText(strings.ToUpper(text(a[0]))) }),
		"md5": scalar(1, params{textParam}, value.Text, true, func(_ *Frame, a []value.Value) value.Value {
			return value.NewText(fmt.Sprintf("%x", md5.Sum([]byte(text(a[0])))))
		}),
		"repeat": scalar(2, params{textParam, integerParam}, value.Text, false, func(_ *Frame, a []value.Value) value.Value {
			const maxRepeatBytes = 1 << 20 // bytes of the result of the function repeat
			if min(max(a[1].Int(), 0), 2*maxRepeatBytes)*int64(len(text(a[0]))) > maxRepeatBytes {
				diag.Raise(diag.TooLarge, "the result of repeat is longer than the limit of %d MiB", maxRepeatBytes>>20)
			}
			return value.NewText(strings.Repeat(text(a[0]), int(max(a[1].Int(), 0))))
		}),
		"lpad": scalar(2, params{textParam, integerParam, textParam}, value.Text, false, func(_ *Frame, a []value.Value) value.Value {
			s, fill := []rune(text(a[0])), " "
			if len(a) > 2 {
				fill = text(a[2])
			}
			n := int(min(max(a[1].Int(), 0), 1<<20))
			if len(s) >= n || fill == "" {
				return value.NewText(string(s[:min(n, len(s))]))
			}
			pad := []rune(strings.Repeat(fill, n/utf8.RuneCountInString(fill)+1))
			return value.NewText(string(pad[:n-len(s)]) + string(s))
		}),
		"random":   scalar(0, nil, value.Float, false, func(f *Frame, _ []value.Value) value.Value { return value.NewFloat(f.Env.Random().Float64()) }),
		"pg_sleep": scalar(1, params{numberParam}, value.Text, false, sleep),

		"now":                   special(diag.AllSystems, 0, 1, clockFunction(value.TimestampTZ, TransactionStart)),
		"transaction_timestamp": special(diag.Postgres, 0, 0, clockFunction(value.TimestampTZ, TransactionStart)),
		"statement_timestamp":   special(diag.Postgres, 0, 0, clockFunction(value.TimestampTZ, StatementStart)),
		"clock_timestamp":       special(diag.Postgres, 0, 0, clockFunction(value.TimestampTZ, evaluation)),
		"current_timestamp":     special(diag.InnoDB, 0, 1, clockFunction(value.Timestamp, StatementStart)),
		"utc_timestamp":         special(diag.InnoDB, 0, 1, clockFunction(value.Timestamp, StatementStart)),
		"sysdate":               special(diag.InnoDB, 0, 1, clockFunction(value.Timestamp, evaluation)),
		"curdate":               special(diag.InnoDB, 0, 0, clockFunction(value.Date, StatementStart)),
		"utc_date":              special(diag.InnoDB, 0, 0, clockFunction(value.Date, StatementStart)),

		"extract":        special(diag.Postgres|diag.InnoDB, 2, 2, extract),
		"date_part":      special(diag.Postgres, 2, 2, extract),
		"date_trunc":     special(diag.Postgres, 2, 2, dateTrunc),
		"timezone":       special(diag.Postgres, 2, 2, atTimeZone),
		"to_timestamp":   special(diag.Postgres, 1, 1, fromEpoch),
		"from_unixtime":  special(diag.InnoDB, 1, 1, fromEpoch),
		"unix_timestamp": special(diag.InnoDB, 0, 1, unixTimestamp),
		"mysql_interval": special(diag.InnoDB, 2, 2, mysqlInterval),
		"date_add":       special(diag.InnoDB, 2, 2, dateAdd),
		"date_sub":       special(diag.InnoDB, 2, 2, dateAdd),
		"adddate":        special(diag.InnoDB, 2, 2, dateAdd),
		"subdate":        special(diag.InnoDB, 2, 2, dateAdd),
		"datediff":       special(diag.InnoDB, 2, 2, mysqlTimeDiff),
		"timestampdiff":  special(diag.InnoDB, 3, 3, mysqlTimeDiff),
		"date":           special(diag.AllSystems, 0, many, dateOf),
		"time":           special(diag.SQLite, 0, many, sqliteTime),
		"datetime":       special(diag.SQLite, 0, many, sqliteTime),
		"unixepoch":      special(diag.SQLite, 0, many, sqliteTime),
		"strftime":       special(diag.SQLite, 1, many, sqliteTime),

		"concat":           special(diag.AllSystems, 1, many, concat),
		"ifnull":           special(diag.InnoDB|diag.SQLite, 2, 2, (*Builder).coalesce),
		"if":               special(diag.InnoDB|diag.SQLite, 3, 3, conditional),
		"iif":              special(diag.SQLite, 3, 3, conditional),
		"gen_random_uuid":  special(diag.Postgres, 0, 0, uuid),
		"uuid_generate_v4": special(diag.Postgres, 0, 0, uuid),
		"json_valid":       special(diag.InnoDB|diag.SQLite, 1, 1, jsonValid),
		"uuid":             special(diag.InnoDB, 0, 0, uuid),

		"pg_advisory_xact_lock":            special(diag.Postgres, 1, 2, advisoryLock),
		"pg_advisory_xact_lock_shared":     special(diag.Postgres, 1, 2, advisoryLock),
		"pg_try_advisory_xact_lock":        special(diag.Postgres, 1, 2, advisoryLock),
		"pg_try_advisory_xact_lock_shared": special(diag.Postgres, 1, 2, advisoryLock),
		"hashtext":                         special(diag.Postgres, 1, 1, hashtext),

		"last_insert_id":    special(diag.InnoDB, 0, 0, lastInsertID),
		"last_insert_rowid": special(diag.SQLite, 0, 0, lastInsertID),
	}
	for _, name := range strings.Fields(`pg_advisory_lock pg_advisory_lock_shared pg_try_advisory_lock pg_try_advisory_lock_shared
		pg_advisory_unlock pg_advisory_unlock_shared pg_advisory_unlock_all get_lock release_lock`) {
		functions[name] = special(diag.AllSystems, 0, 2, sessionLock)
	}
}

// roundWith returns a SQL function that rounds to an integer as f does.
func roundWith(f func(float64) float64) func(*Frame, []value.Value) value.Value {
	return func(_ *Frame, a []value.Value) value.Value {
		switch v := a[0]; v.Kind() {
		case value.Int:
			return v
		case value.Numeric: // only the sign of the fraction matters, and a float may not hold all digits
			fraction := value.Arithmetic('%', v, value.NewInt(1))
			return value.Arithmetic('+', value.Rescale(value.Arithmetic('-', v, fraction), 0), value.NewInt(int64(f(float64(cmp.Compare(fraction.Int(), 0))/2))))
		default:
			return value.NewFloat(f(v.Float()))
		}
	}
}

func round(f *Frame, a []value.Value) value.Value {
	switch v := a[0]; {
	case len(a) == 2 && a[1].Int() < 0:
		panic(diag.Refusal(-1, "round with a negative number of places"))
	case v.Kind() == value.Int && len(a) == 2 && f.semantics().RoundsIntegersAsNumeric:
		return value.Rescale(v, int(min(a[1].Int(), 17)))
	case v.Kind() == value.Numeric && len(a) == 2 && f.semantics().PadsDecimals && f.server().RoundKeepsScale:
		return value.Rescale(v, int(min(a[1].Int(), int64(value.DisplayScale(v)))))
	case v.Kind() == value.Numeric && len(a) == 2:
		return value.Rescale(v, int(min(max(a[1].Int(), 0), 17)))
	case v.Kind() == value.Numeric:
		return value.Rescale(v, 0)
	case v.Kind() == value.Int:
		return v
	case len(a) == 2:
		diag.Raise(diag.UndefinedFunction, "function round(double precision, integer) does not exist")
	}
	return value.NewFloat(math.RoundToEven(a[0].Float()))
}

// sleep implements pg_sleep. The transaction keeps its locks during the pause.
func sleep(f *Frame, a []value.Value) value.Value {
	f.Env.Sleep(time.Duration(a[0].Float() * float64(time.Second)))
	return value.NewText("")
}

func (c *Compiler) function(n *nodes.FuncCall) *Expr {
	name := ast.LastName(n.Funcname)
	if IsAggregate(name) {
		return c.Names.Aggregate(name, n)
	}
	if name == "nextval" && n.Args.Len() == 1 {
		return c.Names.NextValue(n)
	}
	if name == "make_interval" {
		return c.makeInterval(n)
	}

	c.RefuseIf(name == "unnest" || name == "generate_series", name, name+" anywhere but in FROM, as in SELECT * FROM "+name+"(…),")
	fn, ok := functions[name]
	if !ok {
		c.Unsupported(name, "function "+name)
	}
	if fn.compile != nil {
		return c.specialFunction(name, fn, n.Args)
	}
	args := c.CompileList(n.Args)
	if len(args) < fn.minArgs || len(args) > fn.maxArgs {
		c.Fail(diag.UndefinedFunction, name, "function %s does not exist with %d arguments", name, len(args))
	}
	c.Build.CheckOpaque(name, args...)
	c.Build.typeArguments(name, fn.params, args)
	switch {
	case (name == "div" || name == "mod") && c.Build.Semantics.DecimalDivision:
		e := c.Build.decimalDivision(strings.Replace(name, "mod", "%", 1), args[0], args[1])
		e.Name = name
		return e
	case fn.isLength && (args[0].TextType() == value.BlobType || name == "length" && c.Build.Semantics.LengthInBytes):
		fn.apply = byteLength(args[0])
	}
	e := c.Build.strict(name, fn.kind, args, func(f *Frame, values []value.Value) value.Value { return f.chargeString(fn.apply(f, values)) })
	e.Infallible = fn.infallible && !slices.ContainsFunc(args, func(a *Expr) bool { return !a.Infallible })
	if e.Kind == value.Null && len(args) > 0 {
		e.Kind = args[0].Kind
	}
	e.Integral = name == "floor" || name == "ceil" || name == "round" && len(args) == 1
	if name == "round" && len(args) == 2 && args[1].IsConstant() {
		e.Scale = min(e.Scale, int(args[1].Eval(&Frame{}).Int()))
	}
	if name == "floor" {
		args[0].floored = true
	}
	e.Widened = e.Kind == value.Int && (name == "floor" || name == "ceil" || name == "round" || name == "div")
	if eval := e.Eval; e.Integral && e.HasGuardDigits && e.Kind == value.Numeric { // the result is an integer in MySQL
		e.Kind, e.HasGuardDigits, e.Eval = value.Int, false, func(f *Frame) value.Value { return value.Convert(eval(f), value.Int, "bigint") }
	}
	return e
}

// byteLength implements length(e) in bytes, which depends on the character set of a text.
func byteLength(e *Expr) func(*Frame, []value.Value) value.Value {
	return func(f *Frame, a []value.Value) value.Value {
		text := value.Convert(a[0], value.Text, "text").Text()
		if f.hasEnv() && e.TextType() != value.BlobType && !e.Literal && utf8.RuneCountInString(text) < len(text) {
			if e.Origin == nil || !strings.HasPrefix(e.Origin.Collation, "utf8") && !(e.Origin.Collation == "" && f.server().DefaultsToUTF8) {
				f.Env.Caveat("length counts the bytes of UTF-8; the server counts those of the column's character set, by default latin1 in some builds of MariaDB 10.11")
			}
		}
		return value.NewInt(int64(len(text)))
	}
}

// typeArguments converts a function's literal arguments, and refuses those of another type.
func (eb *Builder) typeArguments(name string, p params, args []*Expr) {
	if name == "round" || name == "mod" {
		eb.Caveat(diag.SQLite, PrecisionCaveat)
	}
	for i, a := range args {
		wantsText := p[i] == textParam
		if wantsText {
			args[i] = a.WithoutGuardDigits()
		}
		switch feature := "function " + name + " on " + a.Kind.String(); {
		case a.Kind == value.Null:
		case wantsText && a.Kind != value.Text:
			eb.RefuseOn(diag.Postgres, name, feature)
		case wantsText:
		case a.Literal && p[i] != numberParam:
			args[i] = CoerceLiterals(a, LiteralValue(value.NewInt(0)))[0]
		case a.Literal:
			args[i] = CoerceLiterals(a, LiteralValue(value.NewFloat(0)))[0]
		default:
			eb.RefuseIf(!value.IsNumber(a.Kind) || (name == "div" && !a.HasGuardDigits || p[i] == integerParam) && a.Kind != value.Int, name, feature)
		}
	}
}

// syntacticFunctions are compiled from their syntax trees, and so have no entry in functions.
var syntacticFunctions = []string{"nextval", "make_interval", "generate_series", "unnest"}

// FunctionSystems returns the systems that have a built-in function, and false if there is none by that name.
func FunctionSystems(name string) (diag.Systems, bool) {
	if fn, ok := functions[name]; ok {
		return fn.systems, true
	}
	return diag.AllSystems, slices.Contains(syntacticFunctions, name)
}
