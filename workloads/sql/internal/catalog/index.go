package catalog

import (
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Index maps the values of some columns to rows. A table's rows are stored in its primary index. If the table has
// no primary key, its rows are keyed by row number.
//
// Each index has its own key range. Entries are ordered within it by their column values, with nulls first. An
// entry's offset in the range has one of the layouts below. Labels and ranks are explained at rowstore.Labels, and
// "the row" is the result of shortRowID.
//
//	layout     index                        offset (56 bits)
//	direct     unique, one integer          the value
//	narrow     other, one 32-bit integer    32: the value           24: the row
//	labelled   unique                       38: the values' label   18: its rank
//	           other                        32: the values' label   24: the row
type Index struct {
	Name    string
	Columns []int
	Unique  bool
	RangeID int // the number of its key range

	// Where is the predicate of a partial index, which has entries only for the rows that satisfy it.
	Where     *expr.Expr
	WhereTree nodes.Node

	Table          *Table
	Direct, Narrow bool
	Labels         rowstore.Labels
	fold           value.Folder // the collation of the columns that have FoldCase
	LastSeen       txnproto.Key // a hint for backward scans: the last key that such a scan found
	Nulls          uint64       // bit set of the columns that have been null in some entry; see MaxUsedColumn
	tiedLowest     bool         // a narrow index has held MinInt32, which shares its offset with MinInt32+1
}

// The layout of a key: the number of its range, and then OffsetBits of offset. See Index.
const (
	OffsetBits = txnproto.RelationBits
	OffsetMask = 1<<OffsetBits - 1
	ZeroOffset = 1 << (OffsetBits - 1) // the offset of the value 0
	rankBits   = 18
	RowBits    = 24
	MaxRanges  = 127 // tables and indexes of a schema
)

// AllocateRange gives an index its key range. The argument rows is true for the primary index.
func (d *Catalog) AllocateRange(t *Table, x *Index, rows bool) {
	if len(d.Ranges) == MaxRanges {
		diag.Raise(diag.NotSupported, "more than the limit of %d tables and indexes", MaxRanges)
	}
	x.RangeID, x.fold = len(d.Ranges), d.Semantics.Fold
	r := rangeOwner{Table: t, Index: x}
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

// Primary reports whether the index stores the table's rows.
func (x *Index) Primary() bool { return x == &x.Table.Key }

// Ordered reports whether the order of the keys is exactly that of the values, so that a key range contains no
// extra entries.
func (x *Index) Ordered() bool { return len(x.Labels.Counts) == 0 && !x.tiedLowest }

// Start returns the first key of the index's range.
func (x *Index) Start() txnproto.Key { return txnproto.Key(x.RangeID) << OffsetBits }

// End returns the key after the last one of the index's range.
func (x *Index) End() txnproto.Key { return txnproto.Key(x.RangeID+1) << OffsetBits }

// lowBits returns the number of bits that distinguish the entries with the same label or narrow value.
func (x *Index) lowBits() int {
	if x.Unique {
		return rankBits
	}
	return RowBits
}

func (x *Index) label(values []value.Value, s rowstore.Side) *rowstore.Label {
	return x.Labels.LabelOf(x.Folded(values), s, 1<<(OffsetBits-x.lowBits()))
}

// Folded returns values in the form in which the index's collations compare them.
func (x *Index) Folded(values []value.Value) []value.Value {
	for i, at := range x.Columns[:min(len(values), len(x.Columns))] {
		if x.Table.Columns[at].FoldCase && values[i].Kind() == value.Text {
			values = slices.Clone(values)
			values[i] = x.fold.Fold(values[i])
		}
	}
	return values
}

// span returns the range of the keys with the given label or narrow value.
func (x *Index) span(n uint64) rowstore.KeyRange {
	k := x.Start() | txnproto.Key(n)<<x.lowBits()
	return rowstore.KeyRange{First: k, End: k + 1<<x.lowBits()}
}

// KeysOf returns the key range of the entries whose leading columns have the given values. The range may
// include other entries, unless the values are a complete unique key without nulls.
func (x *Index) KeysOf(values []value.Value) rowstore.KeyRange {
	switch {
	case x.Direct && values[0].IsNull():
		return rowstore.KeyRange{First: x.Start(), End: x.Start() + 1<<RowBits}
	case x.Direct:
		k := x.Start() | x.DirectOffset(values[0])
		return rowstore.KeyRange{First: k, End: k + 1}
	case x.Narrow && values[0].IsNull():
		return x.span(0)
	case x.Narrow:
		return x.span(uint64(min(max(values[0].Int()+1<<31, 1), math.MaxUint32)))
	case len(values) < len(x.Columns), x.Unique && len(values) == len(x.Columns) && slices.ContainsFunc(values, value.Value.IsNull):
		return rowstore.KeyRange{First: x.span(x.label(values, rowstore.Before).Value).First, End: x.span(x.label(values, rowstore.After).Value).End}
	}
	l := x.label(values, rowstore.Exactly)
	if !x.Unique {
		return x.span(l.Value)
	}
	if l.Rank >= 1<<rankBits {
		diag.Raise(diag.TooLarge, "%s: more than the limit of 2^%d keys inserted between two neighbouring keys", x.Name, rankBits)
	}
	k := x.span(l.Value).First | txnproto.Key(l.Rank)
	return rowstore.KeyRange{First: k, End: k + 1}
}

// LowestDirect is the least value of a direct index. Entries with a null lie below it.
const LowestDirect = -ZeroOffset + 1<<RowBits

// DirectOffset returns the offset of an integer in a direct index.
func (x *Index) DirectOffset(v value.Value) txnproto.Key {
	if v.Int() >= ZeroOffset || v.Int() < LowestDirect {
		diag.Raise(diag.TooLarge, "%s: key %d is out of range: want %d to %d", x.Name, v.Int(), LowestDirect, ZeroOffset-1)
	}
	return txnproto.Key(v.Int() + ZeroOffset)
}

// RangeEnd is the lower or upper bound of a range of values. A null Value means that the range is unbounded on
// that side.
type RangeEnd struct {
	Value value.Value
	Open  bool // the value itself is excluded
}

// KeysBetween returns the key range of the entries that start with values, and whose next column is not null
// and lies between low and high. REQUIRES: the bounds for a direct or narrow index are integers.
func (x *Index) KeysBetween(values []value.Value, low, high RangeEnd) rowstore.KeyRange {
	if x.Direct || x.Narrow {
		return x.keysBetweenIntegers(low, high)
	}
	bound := func(l RangeEnd, closed rowstore.Side) *rowstore.Label {
		if l.Open {
			closed = -closed
		}
		return x.label(append(slices.Clip(values), l.Value), closed)
	}
	low.Open = low.Open || low.Value.IsNull()
	first := bound(low, rowstore.Before)
	var last *rowstore.Label
	if high.Value.IsNull() {
		last = x.label(values, rowstore.After)
	} else {
		last = bound(high, rowstore.After)
	}
	if !first.Less(last) {
		return rowstore.KeyRange{}
	}
	return rowstore.KeyRange{First: x.span(first.Value).First, End: x.span(last.Value).End}
}

func (x *Index) keysBetweenIntegers(low, high RangeEnd) rowstore.KeyRange {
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
		return rowstore.KeyRange{}
	}
	return rowstore.KeyRange{First: x.KeysOf([]value.Value{value.NewInt(first)}).First, End: x.KeysOf([]value.Value{value.NewInt(last)}).End}
}

// Values returns the row's values in the columns of the index, and whether none is null.
func (x *Index) Values(row []value.Value) ([]value.Value, bool) {
	values := make([]value.Value, len(x.Columns), len(x.Columns)+1)
	for i, c := range x.Columns {
		values[i] = row[c]
	}
	return values, !slices.ContainsFunc(values, value.Value.IsNull)
}

// Covers reports whether the index has an entry for a row, which a partial index may not.
func (x *Index) Covers(d *Catalog, row []value.Value) bool {
	return x.Where == nil || x.Where.Eval(&expr.Frame{Env: d.NewEnv(), Rows: [][]value.Value{row}}).IsTrue()
}

// Changes reports whether an update that keeps the primary key replaces the row's entry.
func (x *Index) Changes(d *Catalog, old, row []value.Value) bool {
	return value.ColumnsDiffer(old, row, x.Columns) || x.Covers(d, old) != x.Covers(d, row)
}

// Entry returns the key of a row's index entry, and false if the index omits the row. Entries that contain a
// null never conflict with each other.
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

// shortRowID returns an ID for a row that fits in RowBits. Small integer keys keep their order.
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

// MaxUsedColumn is the highest bit in a bit set of columns. That bit stands for column 63 and all later columns.
const MaxUsedColumn = 63

// EntryValue returns the value of an index entry, which is the key of its row.
func EntryValue(k txnproto.Key) txnproto.Value { return txnproto.Value(k) }

// SearchKey converts v to the type of the index's column i. It reports false if no value of that column can
// equal v.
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

// DuplicateKeyError returns the error for a row that violates a unique index.
func DuplicateKeyError(t *Table, x *Index, row []value.Value) *diag.Error {
	var columns, values []string
	for _, at := range x.Columns {
		columns, values = append(columns, t.Columns[at].Name), append(values, row[at].String())
	}
	return diag.Errorf(diag.UniqueViolation, "duplicate key value violates unique constraint %q: (%s)=(%s) already exists",
		x.Name, strings.Join(columns, ", "), strings.Join(values, ", "))
}
