package sql

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/input"
	"interleave/txnproto"
)

// catalogDB holds the definitions of a database and its initial rows.
//
// Each table and each index has its own key range. An index entry is a row whose value is the key of a
// table row. See index for the layout of the keys within a range.
type catalogDB struct {
	tables    []*table // in order of creation
	ranges    []keyRange
	sequences map[string]*sequence
	declared  declarations

	records records
	rows    memoryStore // the initial rows
	made    []generated
	stored  usage // memory of the initial rows

	semantics *semantics // of the schema's dialect
	times     timeMode
	// newEnv returns an environment for evaluating constraints outside any transaction.
	newEnv func() evalEnv
}

// setSemantics selects the value semantics of the schema's dialect.
func (d *catalogDB) setSemantics(s *semantics) { d.semantics, d.times.verbatim = s, s.TextTimes }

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
	attribute
	fallback *expression // the default; nil: null
	onUpdate *expression // MySQL's ON UPDATE; may be nil
	sequence *sequence   // of a serial column, or one that is generated as identity

	unsupportedDefault string // its refusal

	generatedAlways bool
	autoIncrement   bool // null and 0 draw from the sequence, and a greater value advances it

}

type check struct {
	name string
	cond *expression
}

// table returns the table of that name.
func (d *catalogDB) table(name string) *table {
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

// KeyName returns the display name of a row, index entry or named lock, such as accounts(17).
func (d *execDatabase) KeyName(k txnproto.Key) string {
	name, ok := d.locks.name(k)
	if !ok {
		name = d.keyName(k)
	}
	return input.Printable(name)
}

func (d *catalogDB) keyName(k txnproto.Key) string {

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
func (d *catalogDB) columnsOf(t *table, r *txnproto.Row) []Value {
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
func (d *catalogDB) AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte {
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

// defaultValue evaluates the column's default.
func (col *column) defaultValue(f *frame) Value {
	switch {
	case col.autoIncrement: // the engine replaces the 0
		return IntValue(0)
	case col.sequence != nil:
		return IntValue(f.run.Draw(col.sequence))
	case col.fallback != nil:
		return col.typ.take(col.fallback.eval(f))
	default:
		return Value{}
	}
}

// attribute is the part of a column definition that expressions depend on. Its address identifies the
// column.
type attribute struct {
	name      string
	typ       Type
	notNull   bool
	foldCase  bool   // the collation is case-insensitive
	collation string // as declared, or "" for the default
}
