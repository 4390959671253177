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

// function is one that works on single values.
type function struct {
	least, most int  // arguments
	kind        Kind // of its value; Null: that of its first argument
	certain     bool // it never fails
	apply       func(r *running, args []Value) Value
}

// functions are those that there are. All but coalesce and its like are null where an argument is.
var functions map[string]function

func init() {
	if webcore.Enabled {
		return // the table would link the whole engine
	}
	text := func(v Value) string { return convert(v, Text, "text").s }
	characters := func(_ *running, a []Value) Value { return IntValue(int64(utf8.RuneCountInString(text(a[0])))) }
	functions = map[string]function{
		"abs": {1, 1, Null, false, func(_ *running, a []Value) Value {
			if a[0].Float() < 0 {
				return arithmetic('-', IntValue(0), a[0])
			}
			return a[0]
		}},
		"mod":              {2, 2, Null, false, func(_ *running, a []Value) Value { return arithmetic('%', a[0], a[1]) }},
		"div":              {2, 2, Null, false, func(_ *running, a []Value) Value { return arithmetic('/', a[0], a[1]) }},
		"floor":            {1, 1, Null, false, rounding(math.Floor)},
		"ceil":             {1, 1, Null, false, rounding(math.Ceil)},
		"round":            {1, 2, Null, false, round},
		"length":           {1, 1, Int, true, characters},
		"char_length":      {1, 1, Int, true, characters},
		"character_length": {1, 1, Int, true, characters},
		"lower":            {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(strings.ToLower(text(a[0]))) }},
		"upper":            {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(strings.ToUpper(text(a[0]))) }},
		"md5":              {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(fmt.Sprintf("%x", md5.Sum([]byte(text(a[0]))))) }},
		"repeat": {2, 2, Text, false, func(_ *running, a []Value) Value {
			if min(max(a[1].n, 0), 1<<21)*int64(len(text(a[0]))) > 1<<20 {
				raise(TooLarge, "the result of repeat is longer than the limit of 1 MiB")
			}
			return TextValue(strings.Repeat(text(a[0]), int(max(a[1].n, 0))))
		}},
		"lpad": {2, 3, Text, false, func(_ *running, a []Value) Value {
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
		}},
		"random":   {0, 0, Float, false, func(r *running, _ []Value) Value { return FloatValue(r.random()) }},
		"pg_sleep": {1, 1, Text, false, sleep},
	}
}

// rounding makes a number whole.
func rounding(f func(float64) float64) func(*running, []Value) Value {
	return func(_ *running, a []Value) Value {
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

func round(r *running, a []Value) Value {
	switch v := a[0]; {
	case len(a) == 2 && a[1].n < 0:
		panic(refusal(-1, "round with a negative number of places"))
	case v.kind == Int && len(a) == 2 && (&frame{run: r}).under(onPostgres):
		return rescale(v, int(min(a[1].n, 17)))
	case v.kind == Numeric && len(a) == 2 && (&frame{run: r}).under(onInnoDB) && r.mysql():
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
func sleep(r *running, a []Value) Value {
	think(r.store, time.Duration(a[0].Float()*float64(time.Second)))
	return TextValue("")
}

func think(store Store, d time.Duration) {
	if s, ok := store.(interface{ Think(time.Duration) }); ok && d > 0 {
		s.Think(d)
	}
}

func (c *compiler) function(n *nodes.FuncCall) *expression {
	name := lastName(n.Funcname)
	if isAggregate(name) {
		return c.aggregate(name, n)
	}
	if name == "nextval" && n.Args.Len() == 1 {
		return c.nextval(n)
	}
	if name == "make_interval" {
		return c.makeInterval(n)
	}
	if b, ok := builtins[name]; ok {
		return c.builtin(name, b, n.Args)
	}
	fn, ok := functions[name]
	if !ok {
		c.beyond(name, "function "+name)
	}
	args := c.list(n.Args)
	if len(args) < fn.least || len(args) > fn.most {
		c.fail(UndefinedFunction, name, "function %s does not exist with %d arguments", name, len(args))
	}
	c.checkOpaque(name, args...)
	c.typeArguments(name, args)
	switch {
	case (name == "div" || name == "mod") && c.targetsSystem(onInnoDB):
		e := c.mysqlDivision(strings.Replace(name, "mod", "%", 1), args[0], args[1])
		e.name = name
		return e
	case fn.kind == Int && (args[0].textType() == blobType || name == "length" && c.targetsSystem(onInnoDB)):
		fn.apply = byteLength(args[0])
	}
	e := c.strict(name, fn.kind, args, func(f *frame, values []Value) Value { return f.computed(fn.apply(f.run, values)) })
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
func byteLength(e *expression) func(*running, []Value) Value {
	return func(r *running, a []Value) Value {
		text := convert(a[0], Text, "text").s
		if r != nil && e.textType() != blobType && !e.literal && utf8.RuneCountInString(text) < len(text) {
			r.caveatIf(e.origin == nil || !strings.HasPrefix(e.origin.collation, "utf8") && !(e.origin.collation == "" && r.mysql()),
				"length counts the bytes of UTF-8; the server counts those of the column's character set, by default latin1 in MariaDB 10.11")
		}
		return IntValue(int64(len(text)))
	}
}

// typeArguments converts a function's literal arguments, and refuses those of another type.
func (c *compiler) typeArguments(name string, args []*expression) {
	if name == "round" || name == "mod" {
		c.caveat(onSQLite, precisionCaveat)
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
			c.refuseOn(onPostgres, name, feature)
		case wantsText:
		case a.literal && (i == 1 || name == "mod" || name == "div"):
			args[i] = typed(a, fixed(IntValue(0)))[0]
		case a.literal:
			args[i] = typed(a, fixed(FloatValue(0)))[0]
		default:
			c.refuseIf(!a.kind.isNumber() || (name == "div" && !a.quotient || onText) && a.kind != Int, name, feature)
		}
	}
}
