package sql

import (
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// index leads from the values of some columns to rows. A table's own rows are the index of its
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
type index struct {
	name    string
	columns []int
	unique  bool
	number  int // of its range

	// A partial index has entries only for the rows that satisfy where.
	where     *expression
	whereTree nodes.Node

	table          *table
	direct, narrow bool
	labels         labels
	fold           folder       // for columns with foldCase
	lastSeen       txnproto.Key // where lastRecord starts its search
	nulls          uint64       // the set of the table's columns, as in part.used, in which an entry has had a null
	tiedLowest     bool         // narrow: the lowest value, which shares the place of the next, has been used
}

const (
	placeBits  = txnproto.RelationBits
	placeMask  = 1<<placeBits - 1
	middle     = 1 << (placeBits - 1) // the place of 0
	rankBits   = 18
	rowBits    = 24
	mostRanges = 127
)

// newIndex gives the index its range of keys.
func (d *catalogDB) newIndex(t *table, x *index, rows bool) {
	if len(d.ranges) == mostRanges {
		raise(NotSupported, "more than the limit of %d tables and indexes", mostRanges)
	}
	x.number, x.fold = len(d.ranges), d.semantics.Fold
	r := keyRange{t, x}
	if rows {
		r.index = nil
	}
	d.ranges = append(d.ranges, r)
	x.chooseLayout(t)
}

// chooseLayout decides how the values of the index's columns map to keys.
func (x *index) chooseLayout(t *table) {
	x.table, x.direct, x.narrow = t, len(x.columns) == 0, false
	if len(x.columns) == 1 {
		typ := &t.columns[x.columns[0]].typ
		x.direct = x.unique && (typ.kind == Int || typ.kind == Bool)
		x.narrow = !x.unique && (typ.kind == Bool || typ.kind == Int && typ.bits <= 32)
	}
}

// primary reports whether the index holds the rows themselves.
func (x *index) primary() bool { return x == &x.table.key }

// ordered reports whether keys follow the values strictly, so that a range holds no other entries.
func (x *index) ordered() bool { return len(x.labels.counts) == 0 && !x.tiedLowest }

// start is the first key of the index's range, and end the one after its last.
func (x *index) start() txnproto.Key { return txnproto.Key(x.number) << placeBits }
func (x *index) end() txnproto.Key   { return txnproto.Key(x.number+1) << placeBits }

// interval is the keys from first to the one before end.
type interval struct{ first, end txnproto.Key }

func (i interval) one() bool { return i.end == i.first+1 }

// lowBits is the number of bits that tell apart the entries with one label or narrow value.
func (x *index) lowBits() int {
	if x.unique {
		return rankBits
	}
	return rowBits
}

func (x *index) label(values []Value, s side) *label {
	return x.labels.of(x.folded(values), s, 1<<(placeBits-x.lowBits()))
}

// folded returns values as the index compares them.
func (x *index) folded(values []Value) []Value {
	for i, at := range x.columns[:min(len(values), len(x.columns))] {
		if x.table.columns[at].foldCase && values[i].kind == Text {
			values = slices.Clone(values)
			values[i] = x.fold.apply(values[i])
		}
	}
	return values
}

// span returns the keys that have one label or narrow value.
func (x *index) span(n uint64) interval {
	k := x.start() | txnproto.Key(n)<<x.lowBits()
	return interval{k, k + 1<<x.lowBits()}
}

// at returns the keys of the entries with those values in the first columns. Unless they are all
// the columns of a unique index and none is null, the keys may include other entries.
func (x *index) at(values []Value) interval {
	switch {
	case x.direct && values[0].IsNull():
		return interval{x.start(), x.start() + 1<<rowBits}
	case x.direct:
		k := x.start() | x.whole56(values[0])
		return interval{k, k + 1}
	case x.narrow && values[0].IsNull():
		return x.span(0)
	case x.narrow:
		return x.span(uint64(min(max(values[0].n+1<<31, 1), math.MaxUint32)))
	case len(values) < len(x.columns), x.unique && len(values) == len(x.columns) && slices.ContainsFunc(values, Value.IsNull):
		return interval{x.span(x.label(values, below).value).first, x.span(x.label(values, above).value).end}
	}
	l := x.label(values, exactly)
	if !x.unique {
		return x.span(l.value)
	}
	if l.rank >= 1<<rankBits {
		raise(TooLarge, "%s: more than the limit of 2^%d keys inserted between two neighbouring keys", x.name, rankBits)
	}
	k := x.span(l.value).first | txnproto.Key(l.rank)
	return interval{k, k + 1}
}

// lowestDirect is the least value of a direct index. Entries with a null lie below it.
const lowestDirect = -middle + 1<<rowBits

// whole56 is the place of an integer in a direct index.
func (x *index) whole56(v Value) txnproto.Key {
	if v.n >= middle || v.n < lowestDirect {
		raise(TooLarge, "%s: key %d is out of range: want %d to %d", x.name, v.n, lowestDirect, middle-1)
	}
	return txnproto.Key(v.n + middle)
}

// limit is one end of a range of values. A null value means that there is none.
type limit struct {
	value Value
	open  bool // the value itself is excluded
}

// within returns the keys that start with values and whose next column is not null and within the
// limits. REQUIRES: the limits of a direct or narrow index are integers.
func (x *index) within(values []Value, low, high limit) interval {
	if x.direct || x.narrow {
		return x.withinIntegers(low, high)
	}
	bound := func(l limit, closed side) *label {
		if l.open {
			closed = -closed
		}
		return x.label(append(slices.Clip(values), l.value), closed)
	}
	low.open = low.open || low.value.IsNull()
	first := bound(low, below)
	var last *label
	if high.value.IsNull() {
		last = x.label(values, above)
	} else {
		last = bound(high, above)
	}
	if !first.less(last) {
		return interval{}
	}
	return interval{x.span(first.value).first, x.span(last.value).end}
}

func (x *index) withinIntegers(low, high limit) interval {
	first, last := int64(lowestDirect), int64(middle-1)
	if x.narrow {
		first, last = math.MinInt32, math.MaxInt32
	}
	if n := low.value.n; !low.value.IsNull() && n >= first {
		if first = min(n, last+1); low.open {
			first++
		}
	}
	if n := high.value.n; !high.value.IsNull() && n <= last {
		if last = max(n, first-1); high.open {
			last--
		}
	}
	if first > last {
		return interval{}
	}
	return interval{x.at([]Value{IntValue(first)}).first, x.at([]Value{IntValue(last)}).end}
}

// values returns the row's values in the columns of the index, and whether none is null.
func (x *index) values(row []Value) ([]Value, bool) {
	values := make([]Value, len(x.columns), len(x.columns)+1)
	for i, c := range x.columns {
		values[i] = row[c]
	}
	return values, !slices.ContainsFunc(values, Value.IsNull)
}

// covers reports whether a row has an entry.
func (x *index) covers(d *catalogDB, row []Value) bool {
	return x.where == nil || x.where.eval(&frame{run: d.newEnv(), rows: [][]Value{row}}).IsTrue()
}

// changes reports whether an update that keeps the primary key replaces the row's entry.
func (x *index) changes(d *catalogDB, old, row []Value) bool {
	return differ(old, row, x.columns) || x.covers(d, old) != x.covers(d, row)
}

// entry returns the key of the entry that leads to a row, and false if the index omits the row.
// Entries with a null never collide.
func (x *index) entry(d *catalogDB, row []Value, key txnproto.Key) (txnproto.Key, bool) {
	if !x.covers(d, row) {
		return 0, false
	}
	values, complete := x.values(row)
	for i := 0; !complete && i < len(values); i++ {
		if values[i].IsNull() {
			x.nulls |= 1 << min(x.columns[i], maxUsedColumn)
		}
	}
	switch {
	case !x.unique:
		x.tiedLowest = x.tiedLowest || x.narrow && values[0].n == math.MinInt32
		return x.at(values).first | d.shortRow(key), true
	case complete:
		return x.at(values).first, true
	case x.direct:
		return x.start() | d.shortRow(key), true
	default:
		return x.at(append(values, IntValue(int64(key)))).first, true
	}
}

// shortRow identifies a row in rowBits. Small integer keys keep their order.
func (d *catalogDB) shortRow(key txnproto.Key) txnproto.Key {
	const half = 1 << (rowBits - 1)
	t := d.ranges[key>>placeBits].table
	if place := key&placeMask - middle; place < half && t.key.direct {
		return place
	}
	id, ok := t.short[key]
	if !ok {
		if len(t.short) == half {
			raise(TooLarge, "%s: more than the limit of 2^23 rows in a non-unique index", t.name)
		}
		if t.short == nil {
			t.short = map[txnproto.Key]txnproto.Key{}
		}
		id = half | txnproto.Key(len(t.short))
		t.short[key] = id
	}
	return id
}

// text returns the column values of the entry with key k, or "end" if there is no such entry.
func (x *index) text(k txnproto.Key) string {
	place := uint64(k & placeMask)
	var values []Value
	switch high := place >> x.lowBits(); {
	case x.direct && place < 1<<rowBits, x.narrow && high == 0:
		values = []Value{{}}
	case x.direct:
		values = []Value{IntValue(int64(place) - middle)}
	case x.narrow:
		values = []Value{IntValue(int64(high) - 1<<31)}
	case x.unique:
		values = x.labels.find(high, place&(1<<rankBits-1))
	default:
		values = x.labels.find(high, 0)
	}
	if values == nil || k == x.end()-1 {
		return "end"
	}
	texts := make([]string, len(x.columns))
	for i := range texts {
		texts[i] = display(values[i], false)
	}
	return strings.Join(texts, ", ")
}
