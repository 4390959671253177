package rowstore

import (
	"cmp"
	"slices"
	"sort"

	"github.com/tidwall/btree"

	"interleave/workloads/sql/internal/value"
)

// Labels is an order-preserving map from tuples of column values to integers, called labels. Any range of an index
// is thus a range of keys, and gap locks cover the right entries.
//
// A tuple gets its label when it is first used, between the labels of its neighbours, and keeps it. If no
// integer is free there, it shares a neighbour's label. The range between two labels then still contains every
// tuple between them, present or future, but may contain others too.
type Labels struct {
	tree   any // a *labelTree, or nil if there is no label; package keytree says why its type is hidden
	hint   btree.PathHint
	Counts map[uint64]uint64 // by label, the number of entries after the first that share it
	tied   []value.Value     // first-column values of those entries; incomplete if longer than maxTied
}

type labelTree = btree.BTreeG[*Label]

const maxTied = 16

// MayTie reports whether entries with the given first column may share a label.
func (l *Labels) MayTie(first value.Value) bool {
	return len(l.tied) > maxTied || slices.ContainsFunc(l.tied, func(v value.Value) bool { return compareNullsFirst(&v, &first) == 0 })
}

// Label is the position of an entry's tuple, or of a bound.
type Label struct {
	Tuple []value.Value
	side  Side
	Value uint64
	Rank  uint64 // distinguishes the entries that have the same Value
	age   int    // the insertion order; higher is newer

	// run is the length of the sequence of adjacent insertions that ends with this label, as when keys are
	// inserted in order. It is positive for an ascending sequence and negative for a descending one. groups is
	// like run, but counts only the insertions that differ from their predecessor before the last column.
	run, groups int32
}

// Side says whether a bound lies before or after all the tuples that start with its values.
type Side int8

// The sides. Exactly is the position of an entry itself.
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

// commonColumns returns the length of the common prefix of two tuples, or -1 if b is nil.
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

// Less orders labels by their tuples and sides.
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

// LabelOf returns the label of a tuple. If the tuple has no label yet, LabelOf copies the tuple and assigns it a
// label less than limit.
func (l *Labels) LabelOf(tuple []value.Value, s Side, limit uint64) *Label {
	if l.tree == nil {
		l.tree = btree.NewBTreeGOptions((*Label).Less, btree.Options{NoLocks: true})
	}
	tree := l.tree.(*labelTree)
	added := &Label{Tuple: tuple, side: s, age: tree.Len()}
	var lower, upper *Label
	if at := tree.Iter(); !at.SeekHint(added, &l.hint) {
		lower, _ = tree.Max()
	} else if upper = at.Item(); !added.Less(upper) {
		return upper
	} else if at.Prev() {
		lower = at.Item()
	}
	added.Tuple = append([]value.Value(nil), tuple...)
	shares := added.place(lower, upper, limit)
	tree.SetHint(added, &l.hint)
	if shares && s == Exactly {
		l.rank(added)
	}
	return added
}

// place chooses the value of a new label, and reports whether a neighbour has the same value. It normally takes
// the midpoint of the gap. That would exhaust a gap after a few dozen ascending keys, so during a run of adjacent
// insertions it takes smaller steps as the run grows.
func (a *Label) place(lower, upper *Label, limit uint64) (shares bool) {
	first, end := uint64(0), limit // the range of unused values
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

// arrivesLate reports whether a falls between two labels of an ascending run, as when concurrent clients insert
// slightly out of order. Such a gap is too small for the run to continue there.
func (a *Label) arrivesLate(lower, upper *Label) bool {
	return lower != nil && upper != nil && lower.run >= longRun && upper.age > lower.age &&
		len(upper.Tuple) == len(a.Tuple) && a.commonColumns(upper) >= len(a.Tuple)-1
}

// longRun is the length at which a run of adjacent insertions is assumed to continue.
const longRun = 4

// rank gives an entry the next rank among the entries that share its label.
func (l *Labels) rank(a *Label) {
	shares := l.Counts[a.Value] > 0
	visit := func(x *Label) bool {
		shares = shares || x != a && x.Value == a.Value && x.side == Exactly
		return !shares && x.Value == a.Value
	}
	tree := l.tree.(*labelTree)
	tree.Ascend(a, visit)
	tree.Descend(a, visit)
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

// Find returns the tuple of the entry with the given label and rank, or nil.
func (l *Labels) Find(text, rank uint64) []value.Value {
	tree, ok := l.tree.(*labelTree)
	if !ok {
		return nil
	}
	first, _ := sort.Find(tree.Len(), func(i int) int {
		x, _ := tree.GetAt(i)
		return cmp.Compare(text, x.Value)
	})
	for i := first; i < tree.Len(); i++ {
		x, _ := tree.GetAt(i)
		if x.Value != text {
			break
		}
		if x.side == Exactly && x.Rank == rank {
			return x.Tuple
		}
	}
	return nil
}
