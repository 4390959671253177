package stepwise

import (
	"math/big"
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// workload is the database and the programs of a schedule. It implements txnproto.Workload and txnproto.Sparse.
//
// The items that the schedule names are the keys 0, 1, 2 and so on, in the order that range reads use. The database
// has no other keys.
type workload struct {
	r       *execution
	items   []schedule.Item
	initial []txnproto.Value // by key
	absent  []bool           // by key
	// placeholders are the items that only give an empty range a key to read. They never have a row.
	placeholders []schedule.Item
	// values are those of all versions. A row holds an index, so that values can be fractions.
	// The first is nil, and stands for an unknown value.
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

// newWorkload assigns the keys. Every item starts with a row, except one that has no initial value and whose first
// write is an insert.
func newWorkload(r *execution) *workload {
	w := &workload{r: r, items: r.input.Items(), values: []*big.Rat{nil}}
	for _, op := range r.input.Ops {
		if lo, hi := w.span(op.Item, op.End); op.Kind == schedule.Scan && lo == hi && readsEmptyRanges(r.protocol.Name) {
			w.items = slices.Insert(w.items, int(lo), op.Item)
			w.placeholders = append(w.placeholders, op.Item)
		}
	}
	for _, it := range w.items {
		value, given := txnproto.Value(0), false
		for _, in := range r.input.Initial {
			if in.Item == it {
				value, given = w.store(big.NewRat(in.Value, 1)), true
			}
		}
		w.initial = append(w.initial, value)
		w.absent = append(w.absent, r.input.StartsAbsent(it) || !given && slices.Contains(w.placeholders, it))
	}
	return w
}

// span returns the keys of a range of items, as the half-open interval from lo to hi.
func (w *workload) span(from, to schedule.Item) (lo, hi txnproto.Key) {
	i, _ := slices.BinarySearchFunc(w.items, from, schedule.CompareItems)
	j, in := slices.BinarySearchFunc(w.items, to, schedule.CompareItems)
	if in {
		j++
	}
	return txnproto.Key(i), txnproto.Key(j)
}

// key returns an item's key. REQUIRES: the schedule names the item other than as the bound of a range.
func (w *workload) key(it schedule.Item) txnproto.Key {
	k, _ := w.span(it, it)
	return k
}

// name returns the item of a key, or endOfKeys for the gap after the last item.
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
