package catalog

import (
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/diag"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Index leads from the values of some columns to rows. A table's own rows are the index of its
// primary key; without one they are numbered.
//
// An index has a range of keys, and an entry's place in it follows the order of its columns, with
// nulls first:
//
//	layout     index                        place (56 bits)
//	direct     unique, one integer          the value
//	narrow     other, one 32-bit integer    32: the value           24: the row
//	labelled   unique                       38: the values' label   18: its rank
//	           other                        32: the values' label   24: the row
type Index struct {
	Name    string
	Columns []int
	Unique  bool
	RangeID int // of its range

	// A partial index has entries only for the rows that satisfy where.
	Where     *expr.Expr
	WhereTree nodes.Node

	Table          *Table
	Direct, Narrow bool
	Labels         storage.Labels
	fold           value.Folder // for columns with FoldCase
	LastSeen       txnproto.Key // where lastRecord starts its search
	Nulls          uint64       // the set of the table's columns, as in part.used, in which an entry has had a null
	tiedLowest     bool         // narrow: the lowest value, which shares the place of the next, has been used
}

const (
	OffsetBits = txnproto.RelationBits
	OffsetMask = 1<<OffsetBits - 1
	ZeroOffset = 1 << (OffsetBits - 1) // the place of 0
	rankBits   = 18
	RowBits    = 24
	MaxRanges  = 127
)

// AllocateRange gives the index its range of keys.
func (d *Catalog) AllocateRange(t *Table, x *Index, rows bool) {
	if len(d.Ranges) == MaxRanges {
		diag.Raise(diag.NotSupported, "more than the limit of %d tables and indexes", MaxRanges)
	}
	x.RangeID, x.fold = len(d.Ranges), d.Semantics.Fold
	r := rangeOwner{t, x}
	if rows {
		r.Index = nil
	}
	d.Ranges = append(d.Ranges, r)
	x.ChooseLayout(t)
}

// ChooseLayout decides how the values of the index's columns map to keys.
func (x *Index) ChooseLayout(t *Table) {
	x.Table, x.Direct, x.Narrow = t, len(x.Columns) == 0, false
	if len(x.Columns) == 1 {
		typ := &t.Columns[x.Columns[0]].Type
		x.Direct = x.Unique && (typ.Kind == value.Int || typ.Kind == value.Bool)
		x.Narrow = !x.Unique && (typ.Kind == value.Bool || typ.Kind == value.Int && typ.Bits <= 32)
	}
}

// Primary reports whether the index holds the rows themselves.
func (x *Index) Primary() bool { return x == &x.Table.Key }

// Ordered reports whether keys follow the values strictly, so that a range holds no other entries.
func (x *Index) Ordered() bool { return len(x.Labels.Counts) == 0 && !x.tiedLowest }

// Start is the first key of the index's range, and end the one after its last.
func (x *Index) Start() txnproto.Key { return txnproto.Key(x.RangeID) << OffsetBits }

func (x *Index) End() txnproto.Key { return txnproto.Key(x.RangeID+1) << OffsetBits }

// lowBits is the number of bits that tell apart the entries with one label or narrow value.
func (x *Index) lowBits() int {
	if x.Unique {
		return rankBits
	}
	return RowBits
}

func (x *Index) label(values []value.Value, s storage.Side) *storage.Label {
	return x.Labels.LabelOf(x.Folded(values), s, 1<<(OffsetBits-x.lowBits()))
}

// Folded returns values as the index compares them.
func (x *Index) Folded(values []value.Value) []value.Value {
	for i, at := range x.Columns[:min(len(values), len(x.Columns))] {
		if x.Table.Columns[at].FoldCase && values[i].Kind() == value.Text {
			values = slices.Clone(values)
			values[i] = x.fold.Fold(values[i])
		}
	}
	return values
}

// span returns the keys that have one label or narrow value.
func (x *Index) span(n uint64) storage.KeyRange {
	k := x.Start() | txnproto.Key(n)<<x.lowBits()
	return storage.KeyRange{First: k, End: k + 1<<x.lowBits()}
}

// KeysOf returns the keys of the entries with those values in the first columns. Unless they are all
// the columns of a unique index and none is null, the keys may include other entries.
func (x *Index) KeysOf(values []value.Value) storage.KeyRange {
	switch {
	case x.Direct && values[0].IsNull():
		return storage.KeyRange{First: x.Start(), End: x.Start() + 1<<RowBits}
	case x.Direct:
		k := x.Start() | x.DirectOffset(values[0])
		return storage.KeyRange{First: k, End: k + 1}
	case x.Narrow && values[0].IsNull():
		return x.span(0)
	case x.Narrow:
		return x.span(uint64(min(max(values[0].Int()+1<<31, 1), math.MaxUint32)))
	case len(values) < len(x.Columns), x.Unique && len(values) == len(x.Columns) && slices.ContainsFunc(values, value.Value.IsNull):
		return storage.KeyRange{First: x.span(x.label(values, storage.Before).Value).First, End: x.span(x.label(values, storage.After).Value).End}
	}
	l := x.label(values, storage.Exactly)
	if !x.Unique {
		return x.span(l.Value)
	}
	if l.Rank >= 1<<rankBits {
		diag.Raise(diag.TooLarge, "%s: more than the limit of 2^%d keys inserted between two neighbouring keys", x.Name, rankBits)
	}
	k := x.span(l.Value).First | txnproto.Key(l.Rank)
	return storage.KeyRange{First: k, End: k + 1}
}

// LowestDirect is the least value of a direct index. Entries with a null lie below it.
const LowestDirect = -ZeroOffset + 1<<RowBits

// DirectOffset is the place of an integer in a direct index.
func (x *Index) DirectOffset(v value.Value) txnproto.Key {
	if v.Int() >= ZeroOffset || v.Int() < LowestDirect {
		diag.Raise(diag.TooLarge, "%s: key %d is out of range: want %d to %d", x.Name, v.Int(), LowestDirect, ZeroOffset-1)
	}
	return txnproto.Key(v.Int() + ZeroOffset)
}

// RangeEnd is one end of a range of values. A null value means that there is none.
type RangeEnd struct {
	Value value.Value
	Open  bool // the value itself is excluded
}

// KeysBetween returns the keys that start with values and whose next column is not null and within the
// limits. REQUIRES: the limits of a direct or narrow index are integers.
func (x *Index) KeysBetween(values []value.Value, low, high RangeEnd) storage.KeyRange {
	if x.Direct || x.Narrow {
		return x.keysBetweenIntegers(low, high)
	}
	bound := func(l RangeEnd, closed storage.Side) *storage.Label {
		if l.Open {
			closed = -closed
		}
		return x.label(append(slices.Clip(values), l.Value), closed)
	}
	low.Open = low.Open || low.Value.IsNull()
	first := bound(low, storage.Before)
	var last *storage.Label
	if high.Value.IsNull() {
		last = x.label(values, storage.After)
	} else {
		last = bound(high, storage.After)
	}
	if !first.Less(last) {
		return storage.KeyRange{}
	}
	return storage.KeyRange{First: x.span(first.Value).First, End: x.span(last.Value).End}
}

func (x *Index) keysBetweenIntegers(low, high RangeEnd) storage.KeyRange {
	first, last := int64(LowestDirect), int64(ZeroOffset-1)
	if x.Narrow {
		first, last = math.MinInt32, math.MaxInt32
	}
	if n := low.Value.Int(); !low.Value.IsNull() && n >= first {
		if first = min(n, last+1); low.Open {
			first++
		}
	}
	if n := high.Value.Int(); !high.Value.IsNull() && n <= last {
		if last = max(n, first-1); high.Open {
			last--
		}
	}
	if first > last {
		return storage.KeyRange{}
	}
	return storage.KeyRange{First: x.KeysOf([]value.Value{value.NewInt(first)}).First, End: x.KeysOf([]value.Value{value.NewInt(last)}).End}
}

// Values returns the row's values in the columns of the index, and whether none is null.
func (x *Index) Values(row []value.Value) ([]value.Value, bool) {
	values := make([]value.Value, len(x.Columns), len(x.Columns)+1)
	for i, c := range x.Columns {
		values[i] = row[c]
	}
	return values, !slices.ContainsFunc(values, value.Value.IsNull)
}

// Covers reports whether a row has an entry.
func (x *Index) Covers(d *Catalog, row []value.Value) bool {
	return x.Where == nil || x.Where.Eval(&expr.Frame{Env: d.NewEnv(), Rows: [][]value.Value{row}}).IsTrue()
}

// Changes reports whether an update that keeps the primary key replaces the row's entry.
func (x *Index) Changes(d *Catalog, old, row []value.Value) bool {
	return value.ColumnsDiffer(old, row, x.Columns) || x.Covers(d, old) != x.Covers(d, row)
}

// Entry returns the key of the entry that leads to a row, and false if the index omits the row.
// Entries with a null never collide.
func (x *Index) Entry(d *Catalog, row []value.Value, key txnproto.Key) (txnproto.Key, bool) {
	if !x.Covers(d, row) {
		return 0, false
	}
	values, complete := x.Values(row)
	for i := 0; !complete && i < len(values); i++ {
		if values[i].IsNull() {
			x.Nulls |= 1 << min(x.Columns[i], MaxUsedColumn)
		}
	}
	switch {
	case !x.Unique:
		x.tiedLowest = x.tiedLowest || x.Narrow && values[0].Int() == math.MinInt32
		return x.KeysOf(values).First | d.shortRowID(key), true
	case complete:
		return x.KeysOf(values).First, true
	case x.Direct:
		return x.Start() | d.shortRowID(key), true
	default:
		return x.KeysOf(append(values, value.NewInt(int64(key)))).First, true
	}
}

// shortRowID identifies a row in RowBits. Small integer keys keep their order.
func (d *Catalog) shortRowID(key txnproto.Key) txnproto.Key {
	const half = 1 << (RowBits - 1)
	t := d.Ranges[key>>OffsetBits].Table
	if place := key&OffsetMask - ZeroOffset; place < half && t.Key.Direct {
		return place
	}
	id, ok := t.ShortIDs[key]
	if !ok {
		if len(t.ShortIDs) == half {
			diag.Raise(diag.TooLarge, "%s: more than the limit of 2^23 rows in a non-unique index", t.Name)
		}
		if t.ShortIDs == nil {
			t.ShortIDs = map[txnproto.Key]txnproto.Key{}
		}
		id = half | txnproto.Key(len(t.ShortIDs))
		t.ShortIDs[key] = id
	}
	return id
}

// describeKey returns the column values of the entry with key k, or "end" if there is no such entry.
func (x *Index) describeKey(k txnproto.Key) string {
	place := uint64(k & OffsetMask)
	var values []value.Value
	switch high := place >> x.lowBits(); {
	case x.Direct && place < 1<<RowBits, x.Narrow && high == 0:
		values = []value.Value{{}}
	case x.Direct:
		values = []value.Value{value.NewInt(int64(place) - ZeroOffset)}
	case x.Narrow:
		values = []value.Value{value.NewInt(int64(high) - 1<<31)}
	case x.Unique:
		values = x.Labels.Find(high, place&(1<<rankBits-1))
	default:
		values = x.Labels.Find(high, 0)
	}
	if values == nil || k == x.End()-1 {
		return "end"
	}
	texts := make([]string, len(x.Columns))
	for i := range texts {
		texts[i] = value.Display(values[i], false)
	}
	return strings.Join(texts, ", ")
}

const MaxUsedColumn = 63

// EntryValue is the word of an index's entry: the key of the row that it leads to.
func EntryValue(k txnproto.Key) txnproto.Value { return txnproto.Value(k) }

// SearchKey returns v as the index's column has it, and false where none can be equal to it.
func (x *Index) SearchKey(i int, v value.Value) (value.Value, bool) {
	t := &x.Table.Columns[x.Columns[i]].Type
	if v.IsNull() {
		return v, false
	}
	w := v
	if v.Kind() != t.Kind {
		w = value.Convert(v, t.Kind, t.Name)
	}
	w = t.Time.WithoutPrecision().Convert(w)
	if t.BlankPadded {
		w = value.TrimPadding(w)
	}
	return w, v.Kind() == value.Text || value.Compare(v, w) == 0
}

func DuplicateKeyError(t *Table, x *Index, row []value.Value) *diag.Error {
	var columns, values []string
	for _, at := range x.Columns {
		columns, values = append(columns, t.Columns[at].Name), append(values, row[at].String())
	}
	return diag.Errorf(diag.UniqueViolation, "duplicate key value violates unique constraint %q: (%s)=(%s) already exists",
		x.Name, strings.Join(columns, ", "), strings.Join(values, ", "))
}
