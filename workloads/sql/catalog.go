package sql

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/input"
	"interleave/txnproto"
)

// Database is the tables, and the rows that they have before anybody works with them.
//
// Each table has a range of keys of its own, and so has each index: an entry of an index is a
// row that leads to another. What tells the rows of a range apart is their place in it, which
// follows from the columns of the index:
//
//	range │ place
//	    7 │ 56     one whole number (its order is that of the keys)
//	      │ 28 28  several columns, or texts: a number for all but the last, then the last
//	      │ 32 24  an index that is not unique: its columns, and the row
//
// A number that stands for values is given to them as they come up first (numbering).
type Database struct {
	tables  []*table // in order of creation
	ranges  []keyRange
	records records
	rows    Memory // at the start
	made    []generated

	dialect        *Dialect // of the schema; nil: PostgreSQL
	convertedTimes bool     // a date or time has been rewritten, which SQLite would not do

	sequences map[string]*sequence
	stored    usage // of the initial rows
	compiled  int   // expressions of the statement being prepared

	// deviations are those of the statement being prepared, which start with those of the schema.
	deviations, schemaDeviations []deviation
}

// keyRange is a table's rows, or an index's entries.
type keyRange struct {
	table *table
	index *index // nil: the rows
}

const (
	placeBits  = 56
	placeMask  = 1<<placeBits - 1
	middle     = 1 << (placeBits - 1) // the place of 0
	lastBits   = 28                   // of the last of several columns
	rowBits    = 24                   // of the row in an index that is not unique
	mostRanges = 127
)

// table is one table.
type table struct {
	schema   string // as written in create table; may be empty
	name     string
	columns  []column
	key      index // the rows themselves, by their primary key
	indexes  []*index
	checks   []check
	refers   []*reference   // to other tables
	referred []*reference   // by others
	written  []txnproto.Key // rows that clients have tried to write; see noteWrite
	rowid    rowid
	numbers  sequence  // of rows without a primary key
	short    numbering // of rows whose place is no small number, for indexes that are not unique
}

type column struct {
	name     string
	typ      Type
	notNull  bool
	fallback *expression // the default; nil: null
	sequence *sequence   // of a serial column, or one that is generated as identity

	generatedAlways bool
}

type check struct {
	name string
	cond *expression
}

// index leads from the values of some columns to rows. Of the table's rows themselves it is
// the primary key; without one they are numbered.
type index struct {
	name     string
	columns  []int
	unique   bool
	number   int       // of its range
	prefix   numbering // of all columns but the last, or of all of an index that is not unique
	last     numbering // of the last column, where that is no whole number
	direct   bool      // the place is the one column's value
	whole    bool      // the last of several columns is an integer
	hasNulls bool      // some row has had no entry because of a null
	ordered  bool      // not unique: by the value of its one column
}

// numbering gives numbers from 0 up to values, in the order in which they come up first.
type numbering map[string]uint64

func (n *numbering) of(values []Value) uint64 {
	var b strings.Builder
	for i := range values {
		v := &values[i]
		text := v.String()
		if v.kind == Numeric && v.scale > 0 {
			text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
		}
		fmt.Fprintf(&b, "%d:%s", len(text), text)
	}
	if *n == nil {
		*n = numbering{}
	}
	id, ok := (*n)[b.String()]
	if !ok {
		id = uint64(len(*n))
		(*n)[b.String()] = id
	}
	return id
}

// newIndex gives the index its range of keys.
func (d *Database) newIndex(t *table, x *index, rows bool) {
	if len(d.ranges) == mostRanges {
		raise(NotSupported, "more than the limit of %d tables and indexes", mostRanges)
	}
	x.number = len(d.ranges)
	r := keyRange{t, x}
	if rows {
		r.index = nil
	}
	d.ranges = append(d.ranges, r)
	x.chooseLayout(t)
}

// chooseLayout decides how the values of the index's columns map to keys.
func (x *index) chooseLayout(t *table) {
	n := len(x.columns)
	if n == 0 {
		x.direct = true // by the number of the row
		return
	}
	last := &t.columns[x.columns[n-1]].typ
	whole := last.kind == Int || last.kind == Bool
	x.direct = x.unique && n == 1 && whole
	x.whole = x.unique && n > 1 && whole
	x.ordered = !x.unique && n == 1 && (last.kind == Bool || last.kind == Int && last.bits <= 32)
}

// start is the first key of the index's range, and end the one behind its last.
func (x *index) start() txnproto.Key { return txnproto.Key(x.number) << placeBits }
func (x *index) end() txnproto.Key   { return txnproto.Key(x.number+1) << placeBits }

// interval is the keys from first to the one before end.
type interval struct{ first, end txnproto.Key }

func (i interval) one() bool { return i.end == i.first+1 }

// at returns the keys of the rows, or entries, with those values in the first columns of the
// index. REQUIRES: of a unique index, all of them or all but the last; of another, all.
func (x *index) at(values []Value) interval {
	start := x.start()
	if x.direct {
		k := start | x.whole56(values[0])
		return interval{k, k + 1}
	}
	if !x.unique {
		k := start | x.leading(values)<<rowBits
		return interval{k, k + 1<<rowBits}
	}
	n := len(x.columns)
	k := start
	if n > 1 {
		k |= txnproto.Key(x.prefix.of(values[:n-1])) << lastBits
	}
	if len(values) < n {
		return interval{k, k + 1<<lastBits}
	}
	k |= x.lastOf(values[n-1])
	return interval{k, k + 1}
}

// whole56 is the place of a whole number in a range of its own.
func (x *index) whole56(v Value) txnproto.Key {
	if v.n >= middle || v.n < -middle {
		raise(TooLarge, "%s: key %d is out of range: want -2^55 to 2^55-1", x.name, v.n)
	}
	return txnproto.Key(v.n + middle)
}

// lastOf is the part of the place that the last of several columns has.
func (x *index) lastOf(v Value) txnproto.Key {
	const half = 1 << (lastBits - 1)
	if !x.whole {
		return txnproto.Key(x.last.of([]Value{v}))
	}
	if v.n >= half || v.n < -half {
		raise(TooLarge, "%s: %d is out of range for the last column of a composite key: want -2^27 to 2^27-1", x.name, v.n)
	}
	return txnproto.Key(v.n + half)
}

// leading is the part of the place that the columns of an index have that is not unique.
func (x *index) leading(values []Value) txnproto.Key {
	if x.ordered {
		return txnproto.Key(values[0].n + 1<<31)
	}
	return txnproto.Key(x.prefix.of(values))
}

// within returns the keys whose column after those in values is from low to high; null is no
// bound. REQUIRES: the index is direct, ordered or whole, and values are all before that.
func (x *index) within(values []Value, low, high Value) interval {
	all := interval{x.start(), x.end()}
	clamp := func(v Value, half int64) (txnproto.Key, int) {
		if v.n < -half {
			return 0, -1
		}
		if v.n >= half {
			return 0, 1
		}
		return txnproto.Key(v.n + half), 0
	}
	half, shift := int64(middle), 0
	switch {
	case x.whole:
		all = x.at(values)
		half = 1 << (lastBits - 1)
	case x.ordered:
		half, shift = 1<<31, rowBits
	}
	r := all
	if !low.IsNull() {
		switch k, over := clamp(low, half); over {
		case 0:
			r.first = all.first + k<<shift
		case 1:
			r.first = all.end
		}
	}
	if !high.IsNull() {
		switch k, over := clamp(high, half); over {
		case 0:
			r.end = all.first + (k+1)<<shift
		case -1:
			r.end = all.first
		}
	}
	return r
}

// values returns the row's values in the columns of the index, and whether none is null.
func (x *index) values(row []Value) ([]Value, bool) {
	values := make([]Value, len(x.columns))
	for i, c := range x.columns {
		if row[c].IsNull() {
			return nil, false
		}
		values[i] = row[c]
	}
	return values, true
}

// entry returns the key of the entry that leads to a row, and false where there is none: a
// row with a null in one of the columns has none.
func (x *index) entry(d *Database, row []Value, key txnproto.Key) (txnproto.Key, bool) {
	values, ok := x.values(row)
	if !ok {
		x.hasNulls = true
		return 0, false
	}
	k := x.at(values).first
	if !x.unique {
		k |= d.shortRow(key)
	}
	return k, true
}

// shortRow tells rows apart in an index that is not unique. Numbers of rows are mostly small.
func (d *Database) shortRow(key txnproto.Key) txnproto.Key {
	const half = 1 << (rowBits - 1)
	if place := key&placeMask - middle; place < half {
		return place
	}
	t := d.ranges[key>>placeBits].table
	id := t.short.of([]Value{IntValue(int64(key))})
	if id >= half {
		raise(TooLarge, "%s: more than the limit of 2^23 rows in a non-unique index", t.name)
	}
	return half | txnproto.Key(id)
}

// table returns the table of that name.
func (d *Database) table(name string) *table {
	for _, t := range d.tables {
		if t.name == name {
			return t
		}
	}
	return nil
}

func (t *table) column(name string) int {
	return slices.IndexFunc(t.columns, func(c column) bool { return c.name == name })
}

// KeyName names a row for readers: accounts(17), or by its index.
func (d *Database) KeyName(k txnproto.Key) string { return input.Printable(d.keyName(k)) }

func (d *Database) keyName(k txnproto.Key) string {
	if int(k>>placeBits) >= len(d.ranges) {
		return fmt.Sprint(uint64(k))
	}
	r := d.ranges[k>>placeBits]
	if r.index != nil {
		return fmt.Sprintf("%s:%d", r.index.name, uint64(k&placeMask))
	}
	switch x := &r.table.key; {
	case len(x.columns) == 0:
		return fmt.Sprintf("%s#%d", r.table.name, int64(k&placeMask)-middle)
	case x.direct:
		return fmt.Sprintf("%s(%d)", r.table.name, int64(k&placeMask)-middle)
	default:
		return fmt.Sprintf("%s(%s)", r.table.name, x.text(k&placeMask))
	}
}

// text is the values of a unique index at a place in its range.
func (x *index) text(place txnproto.Key) string {
	last := uint64(place & (1<<lastBits - 1))
	text := x.last.text(last)
	if x.whole {
		text = strconv.FormatInt(int64(last)-1<<(lastBits-1), 10)
	}
	if len(x.columns) > 1 {
		text = x.prefix.text(uint64(place>>lastBits)) + ", " + text
	}
	return text
}

// text is what has a number, for people.
func (n numbering) text(id uint64) string {
	for k, v := range n { // order: one has it
		if v != id {
			continue
		}
		var parts []string
		for k != "" {
			length, rest, _ := strings.Cut(k, ":")
			size, _ := strconv.Atoi(length)
			parts, k = append(parts, rest[:size]), rest[size:]
		}
		return strings.Join(parts, ", ")
	}
	return "?"
}

// columnsOf reads a row's columns.
func (d *Database) columnsOf(t *table, r *txnproto.Row) []Value {
	row := make([]Value, len(t.columns))
	if r.Value < 0 {
		d.made[-r.Value-1].row(r.Key, row)
		return row
	}
	d.records.get(r.Value, row)
	return row
}

// AppendRow appends what the value v of key k refers to, as one line of text: the columns of
// a row separated by commas, or the number that an index entry holds.
func (d *Database) AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte {
	r := d.ranges[k>>placeBits]
	if r.index != nil {
		return strconv.AppendInt(b, int64(v), 10)
	}
	for i, c := range d.columnsOf(r.table, &txnproto.Row{Key: k, Value: v}) {
		if i > 0 {
			b = append(b, ',')
		}
		switch c.kind {
		case Text:
			b = strconv.AppendQuoteToASCII(b, c.s) // independent of Go's Unicode tables
		case Int:
			b = strconv.AppendInt(b, c.n, 10)
		default:
			b = append(b, c.String()...)
		}
	}
	return b
}
