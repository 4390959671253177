package sql

import (
	"crypto/md5"
	"fmt"
	"math"
	"reflect"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/pgplex/pgparser/nodes"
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
	text := func(v Value) string { return convert(v, Text, "text").s }
	functions = map[string]function{
		"abs": {1, 1, Null, false, func(_ *running, a []Value) Value {
			if a[0].Float() < 0 {
				return arithmetic('-', IntValue(0), a[0])
			}
			return a[0]
		}},
		"mod":    {2, 2, Null, false, func(_ *running, a []Value) Value { return arithmetic('%', a[0], a[1]) }},
		"div":    {2, 2, Null, false, func(_ *running, a []Value) Value { return arithmetic('/', a[0], a[1]) }},
		"floor":  {1, 1, Null, false, rounding(math.Floor)},
		"ceil":   {1, 1, Null, false, rounding(math.Ceil)},
		"round":  {1, 2, Null, false, round},
		"length": {1, 1, Int, true, func(_ *running, a []Value) Value { return IntValue(int64(utf8.RuneCountInString(text(a[0])))) }},
		"lower":  {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(strings.ToLower(text(a[0]))) }},
		"upper":  {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(strings.ToUpper(text(a[0]))) }},
		"md5":    {1, 1, Text, true, func(_ *running, a []Value) Value { return TextValue(fmt.Sprintf("%x", md5.Sum([]byte(text(a[0]))))) }},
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
		case Numeric:
			return rescale(convert(FloatValue(f(v.Float())), Numeric, "numeric"), 0)
		default:
			return FloatValue(f(v.Float()))
		}
	}
}

func round(_ *running, a []Value) Value {
	switch v := a[0]; {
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
	d := time.Duration(a[0].Float() * float64(time.Second))
	if s, ok := r.store.(interface{ Think(time.Duration) }); ok && d > 0 {
		s.Think(d)
	}
	return TextValue("")
}

func (c *compiler) function(n *nodes.FuncCall) *expression {
	path := names(n.Funcname)
	name := path[len(path)-1]
	if n.Over != nil {
		c.beyond("over", "a window function")
	}
	if e := c.aggregate(name, n); e != nil {
		return e
	}
	if name == "nextval" && n.Args.Len() == 1 {
		return c.nextval(n)
	}
	if name == "concat" {
		args := c.list(n.Args)
		e := c.over(args, name, func(f *frame) Value {
			var b strings.Builder
			for _, a := range args {
				if b.WriteString(a.eval(f).String()); b.Len() > maxValue {
					break
				}
			}
			return f.computed(TextValue(b.String()))
		})
		e.kind = Text
		return e
	}
	if name == "now" || name == "clock_timestamp" || name == "statement_timestamp" || name == "transaction_timestamp" {
		return c.clock(nil)
	}
	fn, ok := functions[name]
	if !ok {
		c.beyond(name, "function "+name)
	}
	args := c.list(n.Args)
	if len(args) < fn.least || len(args) > fn.most {
		c.fail(UndefinedFunction, name, "function %s does not exist with %d arguments", name, len(args))
	}
	for i, a := range args {
		if a.literal && fn.kind != Text && name != "length" {
			args[i] = typed(a, fixed(FloatValue(0)))[0]
		}
	}
	e := c.over(args, name, func(f *frame) Value {
		values := make([]Value, len(args))
		for i, a := range args {
			if values[i] = a.eval(f); values[i].IsNull() {
				return Value{}
			}
		}
		return f.computed(fn.apply(f.run, values))
	})
	e.kind, e.certain = fn.kind, e.certain && fn.certain
	if e.kind == Null && len(args) > 0 {
		e.kind = args[0].kind
	}
	return e
}

// stillness is what every clock shows. A transaction must not see when it runs: it would do
// other things under other protocols.
const stillness = "2000-01-01 00:00:00"

func (c *compiler) clock(n *nodes.SQLValueFunction) *expression {
	now, name := stillness, "now"
	if n != nil {
		switch n.Op {
		case nodes.SVFOP_CURRENT_DATE:
			now, name = stillness[:10], "current_date"
		case nodes.SVFOP_CURRENT_TIMESTAMP, nodes.SVFOP_CURRENT_TIMESTAMP_N, nodes.SVFOP_LOCALTIMESTAMP, nodes.SVFOP_LOCALTIMESTAMP_N:
			name = "current_timestamp"
		default:
			c.beyond("", "a SQL value function other than CURRENT_TIMESTAMP or CURRENT_DATE")
		}
	}
	e := fixed(TextValue(now))
	e.name = name
	return e
}
