package schedule

import (
	"math/big"
	"slices"
)

// Workspace holds the local variables of one transaction. A read sets the variable that is named
// after its item, and so does a write. Values are exact rational numbers; nil is unknown.
type Workspace struct {
	log []binding // the last one of a name counts
	// explicit is set if the schedule has initial values and computations, and so says every change.
	explicit bool
}

// binding is an assignment to a variable, or a savepoint.
type binding struct {
	name      Item
	value     *big.Rat
	own       bool // the transaction wrote the value, so a rollback can undo it
	computed  bool
	absent    bool // the read found no row
	savepoint string
}

// NewWorkspace returns the variables with which a transaction of s begins: its constants.
func (s *Schedule) NewWorkspace() *Workspace {
	w := &Workspace{explicit: len(s.Initial) > 0 && s.HasComputation()}
	constants := s.constants()
	for _, in := range s.Initial {
		if constants[in.Item] {
			w.log = append(w.log, binding{name: in.Item, value: big.NewRat(in.Value, 1)})
		}
	}
	return w
}

// HasComputation reports whether s has a local computation, or a read into a variable.
func (s *Schedule) HasComputation() bool {
	return slices.ContainsFunc(s.Ops, func(op Op) bool { return op.Kind == Compute || op.Variable != "" })
}

// Read records that op has read a value of item; own is set if the transaction wrote it.
func (w *Workspace) Read(op Op, item Item, value *big.Rat, own bool) {
	w.log = append(w.log, binding{name: item, value: value, own: own})
	if op.Variable != "" {
		w.log = append(w.log, binding{name: op.Variable, value: value})
	}
}

// NotFound records that a read has found no row of item, which leaves its variable undefined.
func (w *Workspace) NotFound(op Op, item Item) {
	w.Read(op, item, nil, false)
	w.lookup(item).absent = true
}

// Apply performs an operation other than a read. It returns the value that op writes or computes,
// and the first variable that op uses although it is undefined. A write without a value writes
// its item's variable if a computation has assigned it, or if the schedule has initial values and
// computations. Otherwise r1(x) w1(x) does not say what is written.
func (w *Workspace) Apply(op Op) (value *big.Rat, undefined Item) {
	value = w.sum(op.Value, &undefined)
	switch op.Kind {
	case Compute:
		if op.Variable != "" {
			w.log = append(w.log, binding{name: op.Variable, value: value, computed: true})
		}
	case Write, Insert:
		if b := w.lookup(op.Item); op.Value == nil && b != nil && b.computed {
			return b.value, ""
		} else if op.Value == nil && b != nil && w.explicit {
			value = b.value
		}
		w.log = append(w.log, binding{name: op.Item, value: value, own: true})
	case Savepoint:
		w.log = append(w.log, binding{savepoint: op.Savepoint})
	case RollbackTo:
		w.dropFrom(w.savepoint(op.Savepoint)+1, func(b binding) bool { return b.own || b.savepoint != "" })
	case Release:
		w.dropFrom(w.savepoint(op.Savepoint), func(b binding) bool { return b.savepoint != "" })
	case Begin, Read, Scan, Delete, Commit, Abort:
	default:
		panic("schedule: unknown kind " + op.Kind.String())
	}
	return value, undefined
}

func (w *Workspace) lookup(name Item) *binding {
	for i := len(w.log) - 1; i >= 0; i-- {
		if w.log[i].name == name {
			return &w.log[i]
		}
	}
	return nil
}

func (w *Workspace) savepoint(name string) int {
	for i, b := range slices.Backward(w.log) {
		if b.savepoint == name {
			return i
		}
	}
	panic("schedule: no savepoint " + name)
}

func (w *Workspace) dropFrom(i int, drop func(binding) bool) {
	w.log = w.log[:i+len(slices.DeleteFunc(w.log[i:], drop))]
}

func (w *Workspace) sum(e Expr, undefined *Item) *big.Rat {
	if e == nil {
		return nil
	}
	sum := new(big.Rat)
	for _, t := range e {
		switch v := w.term(t, undefined); {
		case v == nil || sum == nil:
			sum = nil
		case t.Minus:
			sum = bounded(sum.Sub(sum, v))
		default:
			sum = bounded(sum.Add(sum, v))
		}
	}
	return sum
}

func (w *Workspace) term(t Term, undefined *Item) *big.Rat {
	switch {
	case t.Item != "":
		if b := w.lookup(t.Item); b != nil && !b.absent {
			return b.value
		}
		if *undefined == "" {
			*undefined = t.Item
		}
		return nil
	case t.Product == nil:
		scale := int64(1)
		for range t.Decimals {
			scale *= 10
		}
		return big.NewRat(t.Number, scale)
	}
	product := big.NewRat(1, 1)
	for _, f := range *t.Product {
		switch v := w.sum(f.Of, undefined); {
		case v == nil || product == nil || f.Divide && v.Sign() == 0:
			product = nil
		case f.Divide:
			product = bounded(product.Quo(product, v))
		default:
			product = bounded(product.Mul(product, v))
		}
	}
	return product
}

// bounded returns v, or nil if its numerator or denominator overflows 64 bits.
func bounded(v *big.Rat) *big.Rat {
	if v.Num().BitLen() > 63 || v.Denom().BitLen() > 63 {
		return nil
	}
	return v
}
