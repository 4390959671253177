package sql

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

func (c *exprCompiler) builtin(name string, fn function, list *nodes.List) *expression {
	var args []*expression
	for i, n := range items(list) {
		if unit, ok := n.(*nodes.ColumnRef); ok && i == 0 && name == "timestampdiff" { // a keyword
			n = &nodes.A_Const{Val: &nodes.String{Str: strings.ToLower(lastName(unit.Fields))}}
		}
		args = append(args, c.expression(n))
	}
	c.refuseIf(len(args) < fn.least || len(args) > fn.most, name, fmt.Sprintf("function %s with %d arguments", name, len(args)))
	return fn.compile(c.build, name, args)
}

// strict returns a function of args that is null if any of them is.
func (eb *builder) strict(name string, kind Kind, args []*expression, apply func(*frame, []Value) Value) *expression {
	e := eb.over(args, name, func(f *frame) Value {
		values := evaluate(args, f)
		if slices.ContainsFunc(values, Value.IsNull) {
			return Value{}
		}
		return apply(f, values)
	})
	e.kind, e.certain = kind, false
	return e
}

func (eb *builder) concat(name string, args []*expression) *expression {
	rules := eb.semantics
	e := eb.over(args, name, func(f *frame) Value {
		var b strings.Builder
		for _, a := range args {
			switch v := a.eval(f); {
			case !v.IsNull():
				b.WriteString(display(v.shown(), rules.PrintsBooleansAsIntegers))
			case rules.StrictConcat:
				return v
			}
			if b.Len() > maxValue {
				break
			}
		}
		return f.computed(TextValue(b.String()))
	})
	e.kind = Text
	return e
}

func (eb *builder) coalesce(name string, args []*expression) *expression {
	return eb.unify(eb.over(args, name, func(f *frame) Value {
		for _, a := range args {
			if v := a.eval(f); !v.IsNull() {
				return v
			}
		}
		return Value{}
	}), args)
}

// conditional compiles if(condition, then, else).
func (eb *builder) conditional(name string, args []*expression) *expression {
	condition := eb.truth(args[0])
	return eb.unify(eb.over(args, name, func(f *frame) Value {
		if condition.eval(f).IsTrue() {
			return args[1].eval(f)
		}
		return args[2].eval(f)
	}), args[1:])
}

// uuid draws a version 4 UUID from the session's stream.
func (eb *builder) uuid(name string, _ []*expression) *expression {
	e := &expression{name: name, kind: Text, eval: func(f *frame) Value {
		a, b := f.run.Random().Uint64(), f.run.Random().Uint64()
		return TextValue(fmt.Sprintf("%08x-%04x-4%03x-%04x-%012x", a>>32, a>>16&0xffff, a&0xfff, 0x8000|b>>50, b&(1<<48-1)))
	}}
	if name == "uuid" {
		eb.caveat(onInnoDB, "uuid() is random here; MySQL derives it from the time")
	} else {
		e.origin = &attribute{typ: types["uuid"]}
	}
	return e
}

func (eb *builder) jsonValid(name string, args []*expression) *expression {
	return eb.strict(name, Bool, args, func(_ *frame, v []Value) Value { return BoolValue(json.Valid([]byte(v[0].String()))) })
}

// hiddenRowid stands for the rowid of a table without an INTEGER PRIMARY KEY, which is not modelled.
const hiddenRowid = math.MinInt64

func (eb *builder) lastInsertID(name string, _ []*expression) *expression {
	return &expression{name: name, kind: Int, eval: func(f *frame) Value {
		if f.run.LastInsertID() == hiddenRowid {
			panic(refusal(-1, "last_insert_rowid() after an insert into a table without an INTEGER PRIMARY KEY"))
		}
		return IntValue(f.run.LastInsertID())
	}}
}
