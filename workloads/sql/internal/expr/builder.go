package expr

import (
	"slices"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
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
	Function string // the name of the function that was compiled last
}

// Calls returns the number of calls compiled so far. a may be nil.
func (a *AdvisoryCalls) Calls() int {
	if a == nil {
		return 0
	}
	return a.count
}

// derive returns an expression that inherits the dependencies, scale and collation of args.
func (eb *Builder) derive(args []*Expr, name string, eval func(*Frame) value.Value) *Expr {
	e := &Expr{Eval: eval, Name: name, Infallible: true}
	for _, a := range args {
		e.Relations |= a.Relations
		e.Correlated = e.Correlated || a.Correlated
		e.Infallible = e.Infallible && a.Infallible
		e.ConvertsString = e.ConvertsString || a.ConvertsString
		e.HasGuardDigits, e.Scale = e.HasGuardDigits || a.HasGuardDigits, max(e.Scale, a.DisplayScale())
	}
	eb.DeriveCollation(e, args...)
	return e
}

// strict returns a call of a strict function, which is null if any argument is null.
func (eb *Builder) strict(name string, kind value.Kind, args []*Expr, apply func(*Frame, []value.Value) value.Value) *Expr {
	e := eb.derive(args, name, func(f *Frame) value.Value {
		values := Evaluate(args, f)
		if slices.ContainsFunc(values, value.Value.IsNull) {
			return value.Value{}
		}
		return apply(f, values)
	})
	e.Kind, e.Infallible = kind, false
	return e
}

// commonKind returns the kind to which the values of several expressions are converted.
func commonKind(args []*Expr) value.Kind {
	k := value.Null
	for _, a := range args {
		if !a.Literal && (a.Kind > k || a.Kind == value.Text) {
			k = a.Kind
		}
	}
	return k
}
