package expr

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

func (c *Compiler) specialFunction(name string, fn function, list *nodes.List) *Expr {
	var args []*Expr
	for i, n := range ast.Items(list) {
		if unit, ok := n.(*nodes.ColumnRef); ok && i == 0 && name == "timestampdiff" { // the unit is a keyword, which parses as a column
			n = &nodes.A_Const{Val: &nodes.String{Str: strings.ToLower(ast.LastName(unit.Fields))}}
		}
		args = append(args, c.Compile(n))
	}
	c.RefuseIf(len(args) < fn.minArgs || len(args) > fn.maxArgs, name, fmt.Sprintf("function %s with %d arguments", name, len(args)))
	return fn.compile(c.Build, name, args)
}

func concat(eb *Builder, name string, args []*Expr) *Expr {
	rules := eb.Semantics
	e := eb.derive(args, name, func(f *Frame) value.Value {
		var b strings.Builder
		for _, a := range args {
			switch v := a.Eval(f); {
			case !v.IsNull():
				b.WriteString(value.Display(value.DropGuardDigits(v), rules.PrintsBooleansAsIntegers))
			case rules.StrictConcat:
				return v
			}
			if b.Len() > rowstore.MaxValue {
				break
			}
		}
		return f.chargeString(value.NewText(b.String()))
	})
	e.Kind = value.Text
	return e
}

func (eb *Builder) coalesce(name string, args []*Expr) *Expr {
	return eb.unifyBranches(eb.derive(args, name, func(f *Frame) value.Value {
		for _, a := range args {
			if v := a.Eval(f); !v.IsNull() {
				return v
			}
		}
		return value.Value{}
	}), args)
}

// conditional compiles if(condition, then, else).
func conditional(eb *Builder, name string, args []*Expr) *Expr {
	condition := eb.asCondition(args[0])
	return eb.unifyBranches(eb.derive(args, name, func(f *Frame) value.Value {
		if condition.Eval(f).IsTrue() {
			return args[1].Eval(f)
		}
		return args[2].Eval(f)
	}), args[1:])
}

// uuid compiles a call that generates a version 4 UUID from the session's random stream.
func uuid(eb *Builder, name string, _ []*Expr) *Expr {
	e := &Expr{Name: name, Kind: value.Text, Eval: func(f *Frame) value.Value {
		a, b := f.Env.Random().Uint64(), f.Env.Random().Uint64()
		return value.NewText(fmt.Sprintf("%08x-%04x-4%03x-%04x-%012x", a>>32, a>>16&0xffff, a&0xfff, 0x8000|b>>50, b&(1<<48-1)))
	}}
	if name == "uuid" {
		eb.Caveat(diag.InnoDB, "uuid() is random here; MySQL derives it from the time")
	} else {
		e.Origin = &Attribute{Type: value.BuiltinTypes["uuid"]}
	}
	return e
}

func jsonValid(eb *Builder, name string, args []*Expr) *Expr {
	return eb.strict(name, value.Bool, args, func(_ *Frame, v []value.Value) value.Value { return value.NewBool(json.Valid([]byte(v[0].String()))) })
}

// UnknownRowid represents the rowid in a table without an INTEGER PRIMARY KEY, which is not modelled.
const UnknownRowid = math.MinInt64

func lastInsertID(eb *Builder, name string, _ []*Expr) *Expr {
	return &Expr{Name: name, Kind: value.Int, Eval: func(f *Frame) value.Value {
		if f.Env.LastInsertID() == UnknownRowid {
			panic(diag.Refusal(-1, "last_insert_rowid() after an insert into a table without an INTEGER PRIMARY KEY"))
		}
		return value.NewInt(f.Env.LastInsertID())
	}}
}

// advisoryLock compiles pg_advisory_xact_lock and its try and shared variants.
func advisoryLock(eb *Builder, name string, args []*Expr) *Expr {
	eb.RefuseIf(eb.Advisory == nil, name, "function "+name+" in this context")
	eb.Advisory.Function = name
	eb.Advisory.count++
	mode, tries, kind, keyType := txnproto.AdvisoryExclusive, strings.HasPrefix(name, "pg_try"), value.Text, value.BuiltinTypes["int8"]
	if strings.HasSuffix(name, "_shared") {
		mode = txnproto.AdvisoryShared
	}
	if tries {
		kind = value.Bool
	}
	if len(args) == 2 { // two 32-bit keys are distinct from any 64-bit key
		keyType = value.BuiltinTypes["int4"]
	}
	for _, a := range args {
		eb.RefuseIf(a.Kind != value.Int && a.Kind != value.Null && !a.Literal, name, "an advisory key of type "+a.Kind.String())
	}
	return eb.strict(name, kind, args, func(f *Frame, v []value.Value) value.Value {
		key := keyType.Coerce(v[0]).String()
		if len(v) == 2 {
			key += ", " + keyType.Coerce(v[1]).String()
		}
		granted := f.Env.AdvisoryLock(key, mode, tries)
		if !tries {
			return value.NewText("")
		}
		return value.NewBool(granted)
	})
}

// sessionLock refuses a call of a session-level lock function, whose locks outlive the transaction.
func sessionLock(eb *Builder, name string, _ []*Expr) *Expr {
	eb.Unsupported(name, "the session-level lock function "+name)
	return nil
}

// hashtext compiles PostgreSQL's hashtext, which is commonly used to turn a name into an advisory lock key. It
// uses a different hash function from PostgreSQL's.
func hashtext(eb *Builder, name string, args []*Expr) *Expr {
	eb.RefuseIf(args[0].Kind != value.Text && args[0].Kind != value.Null, name, "function hashtext on "+args[0].Kind.String())
	eb.Caveat(diag.AllSystems, "hashtext returns other numbers than PostgreSQL's")
	return eb.strict(name, value.Int, args, func(_ *Frame, v []value.Value) value.Value {
		return value.NewInt(int64(int32(rng.Seed(0).Key(v[0].String()))))
	})
}
