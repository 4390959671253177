package sql

import (
	"cmp"
	"crypto/md5"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/webcore"
)

func nodeName(n nodes.Node) string { return reflect.TypeOf(n).String() }

// function describes a built-in function. Use scalar or special to make one.
type function struct {
	on          systems // that have it
	least, most int     // number of arguments

	// A scalar function has apply, and any other has compile.
	kind    Kind
	certain bool
	apply   func(f *frame, args []Value) Value
	compile func(eb *builder, name string, args []*expression) *expression
}

// scalar describes a strict function that every dialect has: apply computes it from the values of its
// arguments, and it is null if any of them is. A result kind of Null means that of the first argument.
// total says that apply never fails. typeArguments derives the argument types from the result kind.
func scalar(minArgs, maxArgs int, result Kind, total bool, apply func(*frame, []Value) Value) function {
	return function{on: onAll, least: minArgs, most: maxArgs, kind: result, certain: total, apply: apply}
}

// special describes a function that only some systems have, or that checks its own arguments: compile
// builds its expression from theirs, usually with builder.strict.
func special(on systems, minArgs, maxArgs int, compile func(*builder, string, []*expression) *expression) function {
	return function{on: on, least: minArgs, most: maxArgs, compile: compile}
}

// functions is the table of all built-in functions but the aggregates. To add a function, add an entry.
var functions map[string]function

func init() {
	if webcore.Enabled {
		return // the table would link the whole engine
	}
	const many = 1000
	text := func(v Value) string { return convert(v, Text, "text").s }
	characters := func(_ *frame, a []Value) Value { return IntValue(int64(utf8.RuneCountInString(text(a[0])))) }
	functions = map[string]function{
		"abs": scalar(1, 1, Null, false, func(_ *frame, a []Value) Value {
			if a[0].Float() < 0 {
				return arithmetic('-', IntValue(0), a[0])
			}
			return a[0]
		}),
		"mod":              scalar(2, 2, Null, false, func(_ *frame, a []Value) Value { return arithmetic('%', a[0], a[1]) }),
		"div":              scalar(2, 2, Null, false, func(_ *frame, a []Value) Value { return arithmetic('/', a[0], a[1]) }),
		"floor":            scalar(1, 1, Null, false, rounding(math.Floor)),
		"ceil":             scalar(1, 1, Null, false, rounding(math.Ceil)),
		"round":            scalar(1, 2, Null, false, round),
		"length":           scalar(1, 1, Int, true, characters),
		"char_length":      scalar(1, 1, Int, true, characters),
		"character_length": scalar(1, 1, Int, true, characters),
		"lower":            scalar(1, 1, Text, true, func(_ *frame, a []Value) Value { return TextValue(strings.ToLower(text(a[0]))) }),
		"upper":            scalar(1, 1, Text, true, func(_ *frame, a []Value) Value { return TextValue(strings.ToUpper(text(a[0]))) }),
		"md5":              scalar(1, 1, Text, true, func(_ *frame, a []Value) Value { return TextValue(fmt.Sprintf("%x", md5.Sum([]byte(text(a[0]))))) }),
		"repeat": scalar(2, 2, Text, false, func(_ *frame, a []Value) Value {
			if min(max(a[1].n, 0), 1<<21)*int64(len(text(a[0]))) > 1<<20 {
				raise(TooLarge, "the result of repeat is longer than the limit of 1 MiB")
			}
			return TextValue(strings.Repeat(text(a[0]), int(max(a[1].n, 0))))
		}),
		"lpad": scalar(2, 3, Text, false, func(_ *frame, a []Value) Value {
			s, fill := []rune(text(a[0])), " "
			if len(a) > 2 {
				fill = text(a[2])
			}
			n := int(min(max(a[1].n, 0), 1<<20))
			if len(s) >= n || fill == "" {
				return TextValue(string(s[:min(n, len(s))]))
			}
			pad := []rune(strings.Repeat(fill, n/utf8.RuneCountInString(fill)+1))
			return TextValue(string(pad[:n-len(s)]) + string(s))
		}),
		"random":   scalar(0, 0, Float, false, func(f *frame, _ []Value) Value { return FloatValue(f.run.Random().Float64()) }),
		"pg_sleep": scalar(1, 1, Text, false, sleep),

		"now":                   special(onAll, 0, 1, clockFunction(timestampTZ, transactionStart)),
		"transaction_timestamp": special(onPostgres, 0, 0, clockFunction(timestampTZ, transactionStart)),
		"statement_timestamp":   special(onPostgres, 0, 0, clockFunction(timestampTZ, statementStart)),
		"clock_timestamp":       special(onPostgres, 0, 0, clockFunction(timestampTZ, evaluation)),
		"current_timestamp":     special(onInnoDB, 0, 1, clockFunction(timestamp, statementStart)),
		"utc_timestamp":         special(onInnoDB, 0, 1, clockFunction(timestamp, statementStart)),
		"sysdate":               special(onInnoDB, 0, 1, clockFunction(timestamp, evaluation)),
		"curdate":               special(onInnoDB, 0, 0, clockFunction(date, statementStart)),
		"utc_date":              special(onInnoDB, 0, 0, clockFunction(date, statementStart)),

		"extract":        special(onPostgres|onInnoDB, 2, 2, (*builder).extract),
		"date_part":      special(onPostgres, 2, 2, (*builder).extract),
		"date_trunc":     special(onPostgres, 2, 2, (*builder).dateTrunc),
		"timezone":       special(onPostgres, 2, 2, (*builder).atTimeZone),
		"to_timestamp":   special(onPostgres, 1, 1, (*builder).fromEpoch),
		"from_unixtime":  special(onInnoDB, 1, 1, (*builder).fromEpoch),
		"unix_timestamp": special(onInnoDB, 0, 1, (*builder).unixTimestamp),
		"mysql_interval": special(onInnoDB, 2, 2, (*builder).mysqlInterval),
		"date_add":       special(onInnoDB, 2, 2, (*builder).dateAdd),
		"date_sub":       special(onInnoDB, 2, 2, (*builder).dateAdd),
		"adddate":        special(onInnoDB, 2, 2, (*builder).dateAdd),
		"subdate":        special(onInnoDB, 2, 2, (*builder).dateAdd),
		"datediff":       special(onInnoDB, 2, 2, (*builder).mysqlTimeDiff),
		"timestampdiff":  special(onInnoDB, 3, 3, (*builder).mysqlTimeDiff),
		"date":           special(onAll, 0, many, (*builder).dateOf),
		"time":           special(onSQLite, 0, many, (*builder).sqliteTime),
		"datetime":       special(onSQLite, 0, many, (*builder).sqliteTime),
		"unixepoch":      special(onSQLite, 0, many, (*builder).sqliteTime),
		"strftime":       special(onSQLite, 1, many, (*builder).sqliteTime),

		"concat":           special(onAll, 1, many, (*builder).concat),
		"ifnull":           special(onInnoDB|onSQLite, 2, 2, (*builder).coalesce),
		"if":               special(onInnoDB|onSQLite, 3, 3, (*builder).conditional),
		"iif":              special(onSQLite, 3, 3, (*builder).conditional),
		"gen_random_uuid":  special(onPostgres, 0, 0, (*builder).uuid),
		"uuid_generate_v4": special(onPostgres, 0, 0, (*builder).uuid),
		"json_valid":       special(onInnoDB|onSQLite, 1, 1, (*builder).jsonValid),
		"uuid":             special(onInnoDB, 0, 0, (*builder).uuid),

		"pg_advisory_xact_lock":            special(onPostgres, 1, 2, (*builder).advisoryLock),
		"pg_advisory_xact_lock_shared":     special(onPostgres, 1, 2, (*builder).advisoryLock),
		"pg_try_advisory_xact_lock":        special(onPostgres, 1, 2, (*builder).advisoryLock),
		"pg_try_advisory_xact_lock_shared": special(onPostgres, 1, 2, (*builder).advisoryLock),
		"hashtext":                         special(onPostgres, 1, 1, (*builder).hashtext),

		"last_insert_id":    special(onInnoDB, 0, 0, (*builder).lastInsertID),
		"last_insert_rowid": special(onSQLite, 0, 0, (*builder).lastInsertID),
	}
	for _, name := range strings.Fields(`pg_advisory_lock pg_advisory_lock_shared pg_try_advisory_lock pg_try_advisory_lock_shared
		pg_advisory_unlock pg_advisory_unlock_shared pg_advisory_unlock_all get_lock release_lock`) {
		functions[name] = special(onAll, 0, 2, (*builder).sessionLock)
	}
}

// rounding makes a number whole.
func rounding(f func(float64) float64) func(*frame, []Value) Value {
	return func(_ *frame, a []Value) Value {
		switch v := a[0]; v.kind {
		case Int:
			return v
		case Numeric: // only the sign of the fraction matters, and a float may not hold all digits
			fraction := arithmetic('%', v, IntValue(1))
			return arithmetic('+', rescale(arithmetic('-', v, fraction), 0), IntValue(int64(f(float64(cmp.Compare(fraction.n, 0))/2))))
		default:
			return FloatValue(f(v.Float()))
		}
	}
}

func round(f *frame, a []Value) Value {
	switch v := a[0]; {
	case len(a) == 2 && a[1].n < 0:
		panic(refusal(-1, "round with a negative number of places"))
	case v.kind == Int && len(a) == 2 && f.semantics().RoundsIntegersAsNumeric:
		return rescale(v, int(min(a[1].n, 17)))
	case v.kind == Numeric && len(a) == 2 && f.semantics().PadsDecimals && f.server().RoundKeepsScale:
		return rescale(v, int(min(a[1].n, int64(v.places()))))
	case v.kind == Numeric && len(a) == 2:
		return rescale(v, int(min(max(a[1].n, 0), 17)))
	case v.kind == Numeric:
		return rescale(v, 0)
	case v.kind == Int:
		return v
	case len(a) == 2:
		raise(UndefinedFunction, "function round(double precision, integer) does not exist")
	}
	return FloatValue(math.RoundToEven(a[0].Float()))
}

// sleep is pg_sleep: a pause of the transaction, which keeps its locks.
func sleep(f *frame, a []Value) Value {
	f.run.Sleep(time.Duration(a[0].Float() * float64(time.Second)))
	return TextValue("")
}

func think(store Store, d time.Duration) {
	if s, ok := store.(interface{ Think(time.Duration) }); ok && d > 0 {
		s.Think(d)
	}
}

func (c *exprCompiler) function(n *nodes.FuncCall) *expression {
	name := lastName(n.Funcname)
	if isAggregate(name) {
		return c.names.Aggregate(name, n)
	}
	if name == "nextval" && n.Args.Len() == 1 {
		return c.names.NextValue(n)
	}
	if name == "make_interval" {
		return c.makeInterval(n)
	}

	fn, ok := functions[name]
	if !ok {
		c.beyond(name, "function "+name)
	}
	if fn.compile != nil {
		return c.builtin(name, fn, n.Args)
	}
	args := c.list(n.Args)
	if len(args) < fn.least || len(args) > fn.most {
		c.fail(UndefinedFunction, name, "function %s does not exist with %d arguments", name, len(args))
	}
	c.build.checkOpaque(name, args...)
	c.build.typeArguments(name, args)
	switch {
	case (name == "div" || name == "mod") && c.build.semantics.DecimalDivision:
		e := c.build.mysqlDivision(strings.Replace(name, "mod", "%", 1), args[0], args[1])
		e.name = name
		return e
	case fn.kind == Int && (args[0].textType() == blobType || name == "length" && c.build.semantics.LengthInBytes):
		fn.apply = byteLength(args[0])
	}
	e := c.build.strict(name, fn.kind, args, func(f *frame, values []Value) Value { return f.computed(fn.apply(f, values)) })
	e.certain = fn.certain && !slices.ContainsFunc(args, func(a *expression) bool { return !a.certain })
	if e.kind == Null && len(args) > 0 {
		e.kind = args[0].kind
	}
	e.rounded = name == "floor" || name == "ceil" || name == "round" && len(args) == 1
	if name == "round" && len(args) == 2 && args[1].isConstant() {
		e.places = min(e.places, int(args[1].eval(&frame{}).n))
	}
	if name == "floor" {
		args[0].floored = true
	}
	e.widened = e.kind == Int && (name == "floor" || name == "ceil" || name == "round" || name == "div")
	if eval := e.eval; e.rounded && e.quotient && e.kind == Numeric { // an integer in MySQL
		e.kind, e.quotient, e.eval = Int, false, func(f *frame) Value { return convert(eval(f), Int, "bigint") }
	}
	return e
}

// byteLength implements length(e) in bytes, which depends on the character set of a text.
func byteLength(e *expression) func(*frame, []Value) Value {
	return func(f *frame, a []Value) Value {
		text := convert(a[0], Text, "text").s
		if f.hasEnv() && e.textType() != blobType && !e.literal && utf8.RuneCountInString(text) < len(text) {
			if e.origin == nil || !strings.HasPrefix(e.origin.collation, "utf8") && !(e.origin.collation == "" && f.server().DefaultsToUTF8) {
				f.run.Caveat("length counts the bytes of UTF-8; the server counts those of the column's character set, by default latin1 in MariaDB 10.11")
			}
		}
		return IntValue(int64(len(text)))
	}
}

// typeArguments converts a function's literal arguments, and refuses those of another type.
func (eb *builder) typeArguments(name string, args []*expression) {
	if name == "round" || name == "mod" {
		eb.caveat(onSQLite, precisionCaveat)
	}
	onText := functions[name].kind == Int || functions[name].kind == Text && name != "pg_sleep"
	for i, a := range args {
		wantsText := onText && i != 1
		if wantsText {
			args[i] = a.shown()
		}
		switch feature := "function " + name + " on " + a.kind.String(); {
		case a.kind == Null:
		case wantsText && a.kind != Text:
			eb.refuseOn(onPostgres, name, feature)
		case wantsText:
		case a.literal && (i == 1 || name == "mod" || name == "div"):
			args[i] = typed(a, fixed(IntValue(0)))[0]
		case a.literal:
			args[i] = typed(a, fixed(FloatValue(0)))[0]
		default:
			eb.refuseIf(!a.kind.isNumber() || (name == "div" && !a.quotient || onText) && a.kind != Int, name, feature)
		}
	}
}
