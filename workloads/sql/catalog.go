package sql

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/input"
	"interleave/txnproto"
)

// Database is the tables, and the rows that they have before anybody works with them.
//
// Each table has a range of keys of its own, and so has each index: an entry of an index is a
// row that leads to another. See index for the keys within a range.
type Database struct {
	tables  []*table // in order of creation
	ranges  []keyRange
	records records
	rows    Memory // at the start
	made    []generated
	system  systemState
	idle    []*running // for reuse

	dialect        *Dialect // of the schema; nil: PostgreSQL
	convertedTimes bool     // a date or time has been rewritten, which SQLite would not do

	environment

	declared      declarations
	sequences     map[string]*sequence
	stored        usage // of the initial rows
	advisoryCalls int   // compiled so far
	compiled      int   // expressions of the statement being prepared

	// deviations are those of the statement being prepared, which start with those of the schema.
	deviations, schemaDeviations []deviation
}

// keyRange is a table's rows, or an index's entries.
type keyRange struct {
	table *table
	index *index // nil: the rows
}

// table is one table.
type table struct {
	schema          string // as written in create table; may be empty
	name            string
	columns         []column
	key             index // the rows themselves, by their primary key
	indexes         []*index
	declaredIndexes int          // how many of them CREATE TABLE declared
	references      int          // in compiled FROM clauses
	counted         int          // initial rows found so far by startsWithAtMost
	uncounted       txnproto.Key // where that count resumes; 0: at the start
	checks          []check
	triggers        []trigger
	unsupported     []string       // the refusals of the checks and indexes that an insert or update needs
	refers          []*reference   // to other tables
	referred        []*reference   // by others
	written         []txnproto.Key // rows that clients have tried to write; see noteWrite
	rowid           rowid
	heap            heap
	numbers         sequence                      // of rows without a primary key
	short           map[txnproto.Key]txnproto.Key // see shortRow
}

type column struct {
	name     string
	typ      Type
	notNull  bool
	fallback *expression // the default; nil: null
	onUpdate *expression // MySQL's ON UPDATE; may be nil
	sequence *sequence   // of a serial column, or one that is generated as identity

	unsupportedDefault string // its refusal

	generatedAlways bool
	autoIncrement   bool   // null and 0 draw from the sequence, and a greater value advances it
	foldCase        bool   // the collation ignores case; see foldText
	collation       string // as declared; "": the default
}

type check struct {
	name string
	cond *expression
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
	if name, ok := d.locks.name(k); ok {
		return name
	}
	if int(k>>placeBits) >= len(d.ranges) {
		return fmt.Sprint(uint64(k))
	}
	r := d.ranges[k>>placeBits]
	switch x := &r.table.key; {
	case r.index != nil:
		return fmt.Sprintf("%s(%s)", r.index.name, r.index.text(k))
	case len(x.columns) == 0 && k != x.end()-1:
		return fmt.Sprintf("%s#%d", r.table.name, int64(k&placeMask)-middle)
	default:
		return fmt.Sprintf("%s(%s)", r.table.name, x.text(k))
	}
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
