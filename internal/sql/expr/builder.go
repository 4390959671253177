package expr

import (
	"slices"

	"interleave/internal/sql/diag"
	"interleave/internal/sql/value"
)

// Builder builds typed expressions from compiled operands. It resolves types and collations, and reports
// what the simulator would evaluate differently from a server. One builder serves a whole statement.
type Builder struct {
	*diag.Reporter
	Semantics *Semantics
	Clock     *Clock
	Times     *value.TimeMode
	Advisory  *AdvisoryCalls // nil in the expressions of a schema, which cannot take locks
}

// AdvisoryCalls records the calls of advisory lock functions that a statement contains.
type AdvisoryCalls struct {
	count    int
	Function string // the last one compiled
}

// Calls returns the number of calls compiled so far. a may be nil.
func (a *AdvisoryCalls) Calls() int {
	if a == nil {
		return 0
	}
	return a.count
}

// over returns an expression that depends on what args depend on.
func (eb *Builder) over(args []*Expression, name string, eval func(*Frame) value.Value) *Expression {
	e := &Expression{Eval: eval, Name: name, Certain: true}
	for _, a := range args {
		e.Parts |= a.Parts
		e.Outside = e.Outside || a.Outside
		e.Certain = e.Certain && a.Certain
		e.Quotient, e.Places = e.Quotient || a.Quotient, max(e.Places, a.Decimals())
	}
	eb.DeriveCollation(e, args...)
	return e
}

// strict returns a function of args that is null if any of them is.
func (eb *Builder) strict(name string, kind value.Kind, args []*Expression, apply func(*Frame, []value.Value) value.Value) *Expression {
	e := eb.over(args, name, func(f *Frame) value.Value {
		values := Evaluate(args, f)
		if slices.ContainsFunc(values, value.Value.IsNull) {
			return value.Value{}
		}
		return apply(f, values)
	})
	e.Kind, e.Certain = kind, false
	return e
}

// common is the kind that values of several expressions have together.
func common(args []*Expression) value.Kind {
	k := value.Null
	for _, a := range args {
		if !a.Literal && (a.Kind > k || a.Kind == value.Text) {
			k = a.Kind
		}
	}
	return k
}
