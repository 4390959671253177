package sql

import (
	"cmp"
	"slices"
	"sort"

	"github.com/tidwall/btree"
)

// labels maps tuples of column values to integers in the same order, so that any range of an index
// is a range of keys and gaps lie between the right entries.
//
// A tuple gets its label when it is first used, between those of its neighbours, and keeps it. If
// no integer is left there, it shares a neighbour's. The range between two labels then still holds
// every tuple between them, present or future, but may hold others too.
type labels struct {
	tree   *btree.BTreeG[*label]
	hint   btree.PathHint
	counts map[uint64]uint64 // of the entries that share a label, beyond the first
	tied   []Value           // the first columns of those entries; beyond maxTied, the list is incomplete
}

const maxTied = 16

// mayTie reports whether entries with that first column may share a label.
func (l *labels) mayTie(first Value) bool {
	return len(l.tied) > maxTied || slices.ContainsFunc(l.tied, func(v Value) bool { return compareNullsFirst(&v, &first) == 0 })
}

// label is the position of an entry's tuple, or of a bound.
type label struct {
	tuple []Value
	side  side
	value uint64
	rank  uint64 // among the entries with the same value
	age   int    // higher is newer

	// The number of insertions in a row that led here, each beside the one before; negative if
	// they descend. groups counts only those that changed more than the last column.
	run, groups int32
}

// side places a bound relative to all the tuples that start with its values.
type side int8

const (
	below side = iota - 1
	exactly
	above
)

func compareNullsFirst(a, b *Value) int {
	switch {
	case a.kind == Int && b.kind == Int:
		return cmp.Compare(a.n, b.n)
	case a.IsNull() && b.IsNull():
		return 0
	case a.IsNull():
		return -1
	case b.IsNull():
		return 1
	default:
		return order(*a, *b)
	}
}

// commonColumns is the length of the common prefix, or -1 if b is nil.
func (a *label) commonColumns(b *label) int {
	if b == nil {
		return -1
	}
	n := 0
	for n < min(len(a.tuple), len(b.tuple)) && compareNullsFirst(&a.tuple[n], &b.tuple[n]) == 0 {
		n++
	}
	return n
}

func (a *label) less(b *label) bool {
	n := min(len(a.tuple), len(b.tuple))
	for i := range n {
		if c := compareNullsFirst(&a.tuple[i], &b.tuple[i]); c != 0 {
			return c < 0
		}
	}
	switch {
	case n < len(b.tuple):
		return a.side != above
	case n < len(a.tuple):
		return b.side == above
	default:
		return a.side < b.side
	}
}

// of returns the label of a tuple, which is below limit. The tuple is copied.
func (l *labels) of(tuple []Value, s side, limit uint64) *label {
	if l.tree == nil {
		l.tree = btree.NewBTreeGOptions((*label).less, btree.Options{NoLocks: true})
	}
	added := &label{tuple: tuple, side: s, age: l.tree.Len()}
	var lower, upper *label
	if at := l.tree.Iter(); !at.SeekHint(added, &l.hint) {
		lower, _ = l.tree.Max()
	} else if upper = at.Item(); !added.less(upper) {
		return upper
	} else if at.Prev() {
		lower = at.Item()
	}
	added.tuple = append([]Value(nil), tuple...)
	shares := added.place(lower, upper, limit)
	l.tree.SetHint(added, &l.hint)
	if shares && s == exactly {
		l.rank(added)
	}
	return added
}

// place chooses a's value, and reports whether that is a neighbour's. Bisection would exhaust a gap
// after a few dozen ascending keys, so the step shrinks with the length of the run.
func (a *label) place(lower, upper *label, limit uint64) (shares bool) {
	first, end := uint64(0), limit // the free values
	if lower != nil {
		first = lower.value + 1
	}
	if upper != nil {
		end = upper.value
	}
	from, direction := lower, int32(1)
	if upper != nil && (lower == nil || upper.age > lower.age && lower.run < longRun) {
		from, direction = upper, -1
	}
	run := int32(0)
	if from != nil && !a.arrivesLate(lower, upper) {
		if from.run*direction > 0 {
			a.run, a.groups = from.run, from.groups
		}
		a.run += direction
		run = a.run
		if a.commonColumns(from) < len(a.tuple)-1 {
			a.groups += direction
			run = a.groups
		} else if len(a.tuple) < len(from.tuple) { // a bound must leave room for the rest of its group
			run = a.groups
		}
	}
	if first >= end {
		nearest := lower
		if a.commonColumns(upper) > a.commonColumns(lower) {
			nearest = upper
		}
		a.value = nearest.value
		return true
	}
	step := (end - first) / 2
	if run *= direction; run >= longRun {
		step = (end - first) / (8 * uint64(run))
	}
	if a.value = first + step; direction < 0 {
		a.value = end - 1 - step
	}
	return false
}

// arrivesLate reports whether a falls between two steps of an ascending run, as when concurrent
// clients insert slightly out of order. That gap is too small to continue the run in.
func (a *label) arrivesLate(lower, upper *label) bool {
	return lower != nil && upper != nil && lower.run >= longRun && upper.age > lower.age &&
		len(upper.tuple) == len(a.tuple) && a.commonColumns(upper) >= len(a.tuple)-1
}

// longRun is the length from which a run of insertions is expected to continue.
const longRun = 4

// rank numbers an entry among those with the same value.
func (l *labels) rank(a *label) {
	shares := l.counts[a.value] > 0
	visit := func(x *label) bool {
		shares = shares || x != a && x.value == a.value && x.side == exactly
		return !shares && x.value == a.value
	}
	l.tree.Ascend(a, visit)
	l.tree.Descend(a, visit)
	if !shares {
		return
	}
	if l.counts == nil {
		l.counts = map[uint64]uint64{}
	}
	if !l.mayTie(a.tuple[0]) {
		l.tied = append(l.tied, a.tuple[0])
	}
	l.counts[a.value]++
	a.rank = l.counts[a.value]
}

// find returns the tuple of an entry, or nil.
func (l *labels) find(value, rank uint64) []Value {
	if l.tree == nil {
		return nil
	}
	first, _ := sort.Find(l.tree.Len(), func(i int) int {
		x, _ := l.tree.GetAt(i)
		return cmp.Compare(value, x.value)
	})
	for i := first; i < l.tree.Len(); i++ {
		x, _ := l.tree.GetAt(i)
		if x.value != value {
			break
		}
		if x.side == exactly && x.rank == rank {
			return x.tuple
		}
	}
	return nil
}
