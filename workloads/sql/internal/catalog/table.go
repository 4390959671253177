package catalog

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Table is the definition of a table, with the statistics that planning and checking need.
type Table struct {
	Schema          string // the schema that it was created in, or "" for the default one
	Unlogged        bool
	Name            string
	Columns         []Column
	Key             Index // the primary index, which stores the rows
	Indexes         []*Index
	DeclaredIndexes int          // the number of Indexes that CREATE TABLE declared
	TimesRead       int          // the number of compiled FROM items that name the table
	Counted         int          // the initial rows that HasAtMost has counted so far
	countFrom       txnproto.Key // the key at which that count resumes, or 0 before it begins
	Checks          []CheckConstraint
	Triggers        []Trigger
	Unsupported     []string       // why a check or index is unsupported; if set, inserts and updates are refused
	ForeignKeys     []*ForeignKey  // the foreign keys from this table
	ReferencedBy    []*ForeignKey  // the foreign keys that reference this table
	Written         []txnproto.Key // the rows that clients have tried to write, for the final constraint check
	Rowid           rowidState
	Heap            heapStats
	RowNumbers      Sequence                      // numbers the rows if there is no primary key
	ShortIDs        map[txnproto.Key]txnproto.Key // see shortRowID
}

// Column returns the position of the named column, or -1.
func (t *Table) Column(name string) int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })
}

// AllIndexes yields the primary index and then the others, in the order in which InnoDB writes them.
func (t *Table) AllIndexes(yield func(*Index) bool) {
	if yield(&t.Key) {
		slices.Values(t.Indexes)(yield)
	}
}

// LeadsIndex reports whether a column is the first one of an index.
func (t *Table) LeadsIndex(column int) bool {
	for x := range t.AllIndexes {
		if len(x.Columns) > 0 && x.Columns[0] == column {
			return true
		}
	}
	return false
}

// UpdateLockMode returns the row lock that an update of the given columns takes: FOR UPDATE if any of them is part
// of a unique key, and otherwise FOR NO KEY UPDATE.
func (t *Table) UpdateLockMode(columns []int) txnproto.Strength {
	covers := func(x *Index) bool {
		return x.Unique && x.Where == nil && slices.ContainsFunc(columns, func(at int) bool { return slices.Contains(x.Columns, at) })
	}
	if covers(&t.Key) || slices.ContainsFunc(t.Indexes, covers) {
		return txnproto.ForUpdate
	}
	return txnproto.ForNoKeyUpdate
}

// SetAutoIncrement applies the table option AUTO_INCREMENT = n, if o is not nil.
func (t *Table) SetAutoIncrement(o *nodes.DefElem) {
	for i := range t.Columns {
		if q := t.Columns[i].Sequence; o != nil && t.Columns[i].AutoIncrement {
			q.Last = max(q.Last, o.Arg.(*nodes.Integer).Ival-1)
		}
	}
}

// ResetAutoIncrement restarts the table's AUTO_INCREMENT counter.
func (t *Table) ResetAutoIncrement() {
	for i := range t.Columns {
		if col := &t.Columns[i]; col.AutoIncrement {
			col.Sequence.Last = 0
		}
	}
}

// AdvanceAutoIncrement moves the counter past a row's value.
func (t *Table) AdvanceAutoIncrement(row []value.Value) {
	for i := range t.Columns {
		if col := &t.Columns[i]; col.AutoIncrement {
			col.Sequence.Last = max(col.Sequence.Last, row[i].Int())
		}
	}
}

// CompactWritten sorts Written and removes its duplicates.
func (t *Table) CompactWritten() {
	slices.Sort(t.Written)
	t.Written = slices.Compact(t.Written)
}

// Column is the definition of a table's column.
type Column struct {
	expr.Attribute
	DefaultExpr *expr.Expr // if nil, the default is null
	OnUpdate    *expr.Expr // MySQL's ON UPDATE; may be nil
	Sequence    *Sequence  // set for a serial or identity column

	UnsupportedDefault string // if the default is unsupported, the message with which its use is refused

	GeneratedAlways bool
	AutoIncrement   bool // inserting null or 0 takes the next number; a larger explicit value advances Sequence
}

// DefaultValue evaluates the column's default.
func (col *Column) DefaultValue(f *expr.Frame) value.Value {
	switch {
	case col.AutoIncrement: // the insert later replaces the 0 with the next AUTO_INCREMENT value
		return value.NewInt(0)
	case col.Sequence != nil:
		return value.NewInt(f.Env.Draw(col.Sequence))
	case col.DefaultExpr != nil:
		return col.Type.Coerce(col.DefaultExpr.Eval(f))
	default:
		return value.Value{}
	}
}

// CheckConstraint is a named CHECK constraint.
type CheckConstraint struct {
	Name string
	Cond *expr.Expr
}

// rowidState describes SQLite's INTEGER PRIMARY KEY, which numbers the rows that are inserted without a key.
type rowidState struct {
	Aliased bool  // the primary key is one column of type INTEGER; INT does not count
	Hint    int64 // the rowid that was assigned last

	Counters *Table // sqlite_sequence, if the key has AUTOINCREMENT
}

// CounterTable is the name of the table that holds SQLite's AUTOINCREMENT counters.
const CounterTable = "sqlite_sequence"

// heapStats estimates the size of a table as PostgreSQL's planner sees it. It also records whether serializable
// transactions have searched or written the table.
type heapStats struct {
	Sampled     bool
	SampleRows  int // the sample consists of the first initial rows, and those written since
	SampleBytes int64
	Added       int // rows inserted minus rows deleted
	Resized     bool
	Searched    bool // an index was searched while the table was small
	Written     bool
}

func (h *heapStats) Sample(row []value.Value) {
	const rowHeader = 28 // bytes, including the line pointer
	h.SampleRows++
	h.SampleBytes += rowHeader + rowstore.RowBytes(row, 4)
}

// Stored functions and triggers are not executed. A schema may declare them, but a statement that could invoke one
// is refused, even if it would match no rows.

// Trigger is a trigger that the schema has declared.
type Trigger struct {
	sqltext.Routine
	Line     int
	Disabled bool
}

// SwitchTrigger runs ALTER TABLE … ENABLE or DISABLE TRIGGER. The name "" selects all triggers.
func (t *Table) SwitchTrigger(name string, on bool) {
	for i := range t.Triggers {
		if name == "" || t.Triggers[i].Name == name {
			t.Triggers[i].Disabled = !on
		}
	}
}
