package stepwise

import (
	"math/big"
	"slices"

	"interleave/internal/course/schedule"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// workload is the database and the programs of a schedule. The items are the
// keys from 0 up, in the order of ranges: nothing lies between two that the schedule
// does not name. It implements txnproto.Workload and txnproto.Sparse.
type workload struct {
	r       *execution
	items   []schedule.Item
	initial []txnproto.Value // by key
	absent  []bool           // by key
	// placeholders are the items that only give an empty range a key to read. They never have a row.
	placeholders []schedule.Item
	// values are those of all versions. A row holds an index, so that values can be fractions.
	// The first is nil: unknown.
	values []*big.Rat
}

// store returns what a row holds for v.
func (w *workload) store(v *big.Rat) txnproto.Value {
	w.values = append(w.values, v)
	return txnproto.Value(len(w.values) - 1)
}

// value describes a row.
func (w *workload) value(row txnproto.Row, it schedule.Item) schedule.ItemValue {
	switch {
	case row.Skipped:
		return schedule.ItemValue{Item: it, State: stateSkipped}
	case !row.Exists:
		return schedule.ItemValue{Item: it, State: stateAbsent}
	default:
		return schedule.NewItemValue(it, w.values[row.Value])
	}
}

// newWorkload places the items. An item whose first change is an insert holds
// no row before, unless it has an initial value; every other does.
func newWorkload(r *execution) *workload {
	w := &workload{r: r, items: r.s.Items(), values: []*big.Rat{nil}}
	for _, op := range r.s.Ops {
		if lo, hi := w.span(op.Item, op.End); op.Kind == schedule.Scan && lo == hi && readsEmptyRanges(r.protocol.Name) {
			w.items, w.placeholders = slices.Insert(w.items, int(lo), op.Item), append(w.placeholders, op.Item)
		}
	}
	for _, it := range w.items {
		value, given := txnproto.Value(0), false
		for _, in := range r.s.Initial {
			if in.Item == it {
				value, given = w.store(big.NewRat(in.Value, 1)), true
			}
		}
		first := slices.IndexFunc(r.s.Ops, func(op schedule.Op) bool { return op.Kind.Writes() && op.Item == it })
		w.initial = append(w.initial, value)
		w.absent = append(w.absent, !given && (first >= 0 && r.s.Ops[first].Kind == schedule.Insert || slices.Contains(w.placeholders, it)))
	}
	return w
}

// span is the keys of a range of items, lo included, hi not.
func (w *workload) span(from, to schedule.Item) (lo, hi txnproto.Key) {
	i, _ := slices.BinarySearchFunc(w.items, from, schedule.CompareItems)
	j, in := slices.BinarySearchFunc(w.items, to, schedule.CompareItems)
	if in {
		j++
	}
	return txnproto.Key(i), txnproto.Key(j)
}

// key is an item's key. REQUIRES: the schedule names it outside of a range's ends.
func (w *workload) key(it schedule.Item) txnproto.Key {
	k, _ := w.span(it, it)
	return k
}

// name is what a key is called; what lies past the last is the end.
func (w *workload) name(k txnproto.Key) string {
	if w.isGap(k) {
		return endOfKeys
	}
	return string(w.items[k])
}

// isGap reports whether k stands for the gap after the last item.
func (w *workload) isGap(k txnproto.Key) bool { return uint64(k) >= uint64(len(w.items)) }

func (w *workload) Classes() []string                     { return []string{"schedule"} }
func (w *workload) InitialKeys() uint64                   { return uint64(len(w.items)) }
func (w *workload) Initial(k txnproto.Key) txnproto.Value { return w.initial[k] }
func (w *workload) ValueBytes() int                       { return 8 }
func (w *workload) Check(txnproto.View) error             { return nil }

// From implements txnproto.Sparse.
func (w *workload) From(k txnproto.Key) (txnproto.Key, bool) {
	for k < txnproto.Key(len(w.absent)) && w.absent[k] {
		k++
	}
	return k, k < txnproto.Key(len(w.absent))
}

// Generator returns the client's one program.
func (w *workload) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return source{w.r.programs[c]}
}

type source struct{ p *program }

func (s source) Next(txnproto.Program) txnproto.Program { return s.p }
