package expr

import "interleave/workloads/sql/internal/value"

// Aggregate is a call of count, sum, min, max or avg.
type Aggregate struct {
	Name     string
	Args     []*Expr
	Distinct bool
	Fold     value.Folder
	Decimal  bool // avg uses decimal division; see Semantics.DecimalDivision
}

// Accumulator is the state of an aggregate for one group.
type Accumulator struct {
	n    int64
	v    value.Value
	seen map[string]bool // the values so far, with DISTINCT
}

// IsAggregate reports whether name is that of a supported aggregate function.
func IsAggregate(name string) bool {
	return name == "count" || name == "sum" || name == "min" || name == "max" || name == "avg"
}

// Add adds the current row of f to an accumulator.
func (a *Aggregate) Add(t *Accumulator, f *Frame) {
	if len(a.Args) == 0 {
		t.n++
		return
	}
	v := a.Args[0].Eval(f)
	if v.IsNull() {
		return
	}
	if a.Distinct {
		if t.seen == nil {
			t.seen = map[string]bool{}
		}
		key := a.Fold.Fold(v).String()
		if t.seen[key] {
			return
		}
		t.seen[key] = true
	}
	t.n++
	switch {
	case t.v.IsNull():
		t.v = v
	case a.Name == "sum" || a.Name == "avg":
		t.v = value.Arithmetic('+', t.v, v)
	case a.Name == "min" && value.Compare(a.Fold.Fold(v), a.Fold.Fold(t.v)) < 0, a.Name == "max" && value.Compare(a.Fold.Fold(v), a.Fold.Fold(t.v)) > 0:
		t.v = v
	}
}

// Result returns the final value of an accumulator.
func (a *Aggregate) Result(t *Accumulator) value.Value {
	switch {
	case a.Name == "count":
		return value.NewInt(t.n)
	case a.Name == "avg" && t.n > 0:
		if a.Decimal && (t.v.Kind() == value.Int || t.v.Kind() == value.Numeric) {
			return value.GuardedQuotient(t.v, value.NewInt(t.n))
		}
		if t.v.Kind() == value.Int {
			return value.Arithmetic('/', value.Convert(t.v, value.Numeric, "numeric"), value.NewInt(t.n))
		}
		return value.Arithmetic('/', t.v, value.NewInt(t.n))
	default:
		return t.v
	}
}

// IsExtreme reports whether a is MIN or MAX of a plain column.
func (a *Aggregate) IsExtreme() bool {
	return (a.Name == "min" || a.Name == "max") && len(a.Args) == 1 && a.Args[0].Origin != nil && a.Args[0].Name == a.Args[0].Origin.Name
}
