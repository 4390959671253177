package storage

import (
	"cmp"
	"slices"
	"sort"

	"github.com/tidwall/btree"

	"interleave/internal/sql/value"
)

// Labels maps tuples of column values to integers in the same order, so that any range of an index
// is a range of keys and gaps lie between the right entries.
//
// A tuple gets its label when it is first used, between those of its neighbours, and keeps it. If
// no integer is left there, it shares a neighbour's. The range between two labels then still holds
// every tuple between them, present or future, but may hold others too.
type Labels struct {
	tree   *btree.BTreeG[*Label]
	hint   btree.PathHint
	Counts map[uint64]uint64 // of the entries that share a label, beyond the first
	tied   []value.Value     // the first columns of those entries; beyond maxTied, the list is incomplete
}

const maxTied = 16

// MayTie reports whether entries with that first column may share a label.
func (l *Labels) MayTie(first value.Value) bool {
	return len(l.tied) > maxTied || slices.ContainsFunc(l.tied, func(v value.Value) bool { return compareNullsFirst(&v, &first) == 0 })
}

// Label is the position of an entry's tuple, or of a bound.
type Label struct {
	Tuple []value.Value
	side  Side
	Value uint64
	Rank  uint64 // among the entries with the same value
	age   int    // higher is newer

	// The number of insertions in a row that led here, each beside the one before; negative if
	// they descend. groups counts only those that changed more than the last column.
	run, groups int32
}

// Side places a bound relative to all the tuples that start with its values.
type Side int8

const (
	Before Side = iota - 1
	Exactly
	After
)

func compareNullsFirst(a, b *value.Value) int {
	switch {
	case a.Kind() == value.Int && b.Kind() == value.Int:
		return cmp.Compare(a.Int(), b.Int())
	case a.IsNull() && b.IsNull():
		return 0
	case a.IsNull():
		return -1
	case b.IsNull():
		return 1
	default:
		return value.Compare(*a, *b)
	}
}

// commonColumns is the length of the common prefix, or -1 if b is nil.
func (a *Label) commonColumns(b *Label) int {
	if b == nil {
		return -1
	}
	n := 0
	for n < min(len(a.Tuple), len(b.Tuple)) && compareNullsFirst(&a.Tuple[n], &b.Tuple[n]) == 0 {
		n++
	}
	return n
}

func (a *Label) Less(b *Label) bool {
	n := min(len(a.Tuple), len(b.Tuple))
	for i := range n {
		if c := compareNullsFirst(&a.Tuple[i], &b.Tuple[i]); c != 0 {
			return c < 0
		}
	}
	switch {
	case n < len(b.Tuple):
		return a.side != After
	case n < len(a.Tuple):
		return b.side == After
	default:
		return a.side < b.side
	}
}

// LabelOf returns the label of a tuple, which is below limit. The tuple is copied.
func (l *Labels) LabelOf(tuple []value.Value, s Side, limit uint64) *Label {
	if l.tree == nil {
		l.tree = btree.NewBTreeGOptions((*Label).Less, btree.Options{NoLocks: true})
	}
	added := &Label{Tuple: tuple, side: s, age: l.tree.Len()}
	var lower, upper *Label
	if at := l.tree.Iter(); !at.SeekHint(added, &l.hint) {
		lower, _ = l.tree.Max()
	} else if upper = at.Item(); !added.Less(upper) {
		return upper
	} else if at.Prev() {
		lower = at.Item()
	}
	added.Tuple = append([]value.Value(nil), tuple...)
	shares := added.place(lower, upper, limit)
	l.tree.SetHint(added, &l.hint)
	if shares && s == Exactly {
		l.rank(added)
	}
	return added
}

// place chooses a's value, and reports whether that is a neighbour's. Bisection would exhaust a gap
// after a few dozen ascending keys, so the step shrinks with the length of the run.
func (a *Label) place(lower, upper *Label, limit uint64) (shares bool) {
	first, end := uint64(0), limit // the free values
	if lower != nil {
		first = lower.Value + 1
	}
	if upper != nil {
		end = upper.Value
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
		if a.commonColumns(from) < len(a.Tuple)-1 {
			a.groups += direction
			run = a.groups
		} else if len(a.Tuple) < len(from.Tuple) { // a bound must leave room for the rest of its group
			run = a.groups
		}
	}
	if first >= end {
		nearest := lower
		if a.commonColumns(upper) > a.commonColumns(lower) {
			nearest = upper
		}
		a.Value = nearest.Value
		return true
	}
	step := (end - first) / 2
	if run *= direction; run >= longRun {
		step = (end - first) / (8 * uint64(run))
	}
	if a.Value = first + step; direction < 0 {
		a.Value = end - 1 - step
	}
	return false
}

// arrivesLate reports whether a falls between two steps of an ascending run, as when concurrent
// clients insert slightly out of order. That gap is too small to continue the run in.
func (a *Label) arrivesLate(lower, upper *Label) bool {
	return lower != nil && upper != nil && lower.run >= longRun && upper.age > lower.age &&
		len(upper.Tuple) == len(a.Tuple) && a.commonColumns(upper) >= len(a.Tuple)-1
}

// longRun is the length from which a run of insertions is expected to continue.
const longRun = 4

// rank numbers an entry among those with the same value.
func (l *Labels) rank(a *Label) {
	shares := l.Counts[a.Value] > 0
	visit := func(x *Label) bool {
		shares = shares || x != a && x.Value == a.Value && x.side == Exactly
		return !shares && x.Value == a.Value
	}
	l.tree.Ascend(a, visit)
	l.tree.Descend(a, visit)
	if !shares {
		return
	}
	if l.Counts == nil {
		l.Counts = map[uint64]uint64{}
	}
	if !l.MayTie(a.Tuple[0]) {
		l.tied = append(l.tied, a.Tuple[0])
	}
	l.Counts[a.Value]++
	a.Rank = l.Counts[a.Value]
}

// Find returns the tuple of an entry, or nil.
func (l *Labels) Find(text, rank uint64) []value.Value {
	if l.tree == nil {
		return nil
	}
	first, _ := sort.Find(l.tree.Len(), func(i int) int {
		x, _ := l.tree.GetAt(i)
		return cmp.Compare(text, x.Value)
	})
	for i := first; i < l.tree.Len(); i++ {
		x, _ := l.tree.GetAt(i)
		if x.Value != text {
			break
		}
		if x.side == Exactly && x.Rank == rank {
			return x.Tuple
		}
	}
	return nil
}
