package catalog

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/expr"
	"interleave/internal/sql/sqltext"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Table is one table.
type Table struct {
	Schema          string // as written in create table; may be empty
	Name            string
	Columns         []Column
	Key             Index // the rows themselves, by their primary key
	Indexes         []*Index
	DeclaredIndexes int          // how many of them CREATE TABLE declared
	TimesRead       int          // in compiled FROM clauses
	Counted         int          // initial rows found so far by HasAtMost
	countFrom       txnproto.Key // where that count resumes; 0: at the start
	Checks          []CheckConstraint
	Triggers        []Trigger
	Unsupported     []string       // the refusals of the checks and indexes that an insert or update needs
	ForeignKeys     []*ForeignKey  // to other tables
	ReferencedBy    []*ForeignKey  // by others
	Written         []txnproto.Key // rows that clients have tried to write; see NoteWrite
	Rowid           rowidState
	Heap            heapStats
	RowNumbers      Sequence                      // of rows without a primary key
	ShortIDs        map[txnproto.Key]txnproto.Key // see shortRowID
}

func (t *Table) Column(name string) int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })
}

// AllIndexes yields the clustered index and then the others, in the order in which InnoDB writes them.
func (t *Table) AllIndexes(yield func(*Index) bool) {
	if yield(&t.Key) {
		slices.Values(t.Indexes)(yield)
	}
}

func (t *Table) LeadsIndex(column int) bool {
	for x := range t.AllIndexes {
		if len(x.Columns) > 0 && x.Columns[0] == column {
			return true
		}
	}
	return false
}

// UpdateLockMode is the lock mode for changing the columns: FOR UPDATE if one is in a unique key.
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

func (t *Table) CompactWritten() {
	slices.Sort(t.Written)
	t.Written = slices.Compact(t.Written)
}

type Column struct {
	expr.Attribute
	DefaultExpr *expr.Expr // the default; nil: null
	OnUpdate    *expr.Expr // MySQL's ON UPDATE; may be nil
	Sequence    *Sequence  // of a serial column, or one that is generated as identity

	UnsupportedDefault string // its refusal

	GeneratedAlways bool
	AutoIncrement   bool // null and 0 draw from the sequence, and a greater value advances it
}

// DefaultValue evaluates the column's default.
func (col *Column) DefaultValue(f *expr.Frame) value.Value {
	switch {
	case col.AutoIncrement: // the engine replaces the 0
		return value.NewInt(0)
	case col.Sequence != nil:
		return value.NewInt(f.Env.Draw(col.Sequence))
	case col.DefaultExpr != nil:
		return col.Type.Coerce(col.DefaultExpr.Eval(f))
	default:
		return value.Value{}
	}
}

type CheckConstraint struct {
	Name string
	Cond *expr.Expr
}

// rowidState is the state for SQLite's INTEGER PRIMARY KEY, which numbers rows inserted without a key.
type rowidState struct {
	Aliased bool  // the primary key is one column of type INTEGER; INT does not count
	Hint    int64 // the latest number assigned

	Counters *Table // with AUTOINCREMENT, sqlite_sequence
}

const CounterTable = "sqlite_sequence"

// Once ANALYZE has run, PostgreSQL scans a table instead of using its indexes if the table is small, or
// if a statement reads much of it. A serializable transaction then takes a predicate lock on the whole
// table, and conflicts with all its writers.

// heapStats estimates the size of a table as the planner sees it, and records its serializable accesses.
type heapStats struct {
	Sampled     bool
	SampleRows  int // the first initial rows, and those inserted since
	SampleBytes int64
	Added       int // inserted rows less deleted ones
	Resized     bool
	Searched    bool // while it was small, where an index could be used
	Written     bool
}

func (h *heapStats) Sample(row []value.Value) {
	const rowHeader = 28 // with the line pointer
	h.SampleRows++
	h.SampleBytes += rowHeader + storage.RowBytes(row, 4)
}

// Stored functions and triggers are not executed. A schema may declare them, and a statement is
// refused if it can reach one, whatever rows it finds.

// Trigger is a declared trigger of a table.
type Trigger struct {
	sqltext.Routine
	Line     int
	Disabled bool
}

// SwitchTrigger runs ALTER TABLE … ENABLE or DISABLE TRIGGER. The name "" stands for all.
func (t *Table) SwitchTrigger(name string, on bool) {
	for i := range t.Triggers {
		if name == "" || t.Triggers[i].Name == name {
			t.Triggers[i].Disabled = !on
		}
	}
}
