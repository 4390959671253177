package sql

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// rowid is the state for SQLite's INTEGER PRIMARY KEY, which numbers rows inserted without a key.
type rowid struct {
	aliased bool  // the primary key is one column of type INTEGER; INT does not count
	hint    int64 // the latest number assigned

	counters *table // with AUTOINCREMENT, sqlite_sequence
}

// declareRowid records whether the primary key of a new table is an alias of SQLite's rowid. It does so
// in every dialect, because FinishSchema can still select SQLite.
func (c *ddlCompiler) declareRowid(t *table, n *nodes.CreateStmt) {
	if len(t.key.columns) != 1 || option(n.Options, sqlgrammar.WithoutRowid) != nil {
		return
	}
	for _, e := range items(n.TableElts) {
		if def, ok := e.(*nodes.ColumnDef); ok && t.columns[t.key.columns[0]].name == def.Colname {
			t.rowid.aliased = lastName(def.TypeName.Names) == "integer" || c.db.parsed == nil && c.declaredInteger(def.Colname)
		}
	}
}

// DeclareCounters gives a table with AUTOINCREMENT its counter in sqlite_sequence.
func (sqliteDialect) DeclareCounters(c *ddlCompiler, t *table, n *nodes.CreateStmt) {
	for _, e := range items(n.TableElts) {
		def, ok := e.(*nodes.ColumnDef)
		if !ok || option(def.Constraints, sqlgrammar.AutoIncrement) == nil {
			continue
		}
		if !t.rowid.aliased || t.columns[t.key.columns[0]].name != def.Colname {
			c.fail(SyntaxError, "autoincrement", "AUTOINCREMENT is only allowed on an INTEGER PRIMARY KEY")
		}
		t.rowid.counters = c.counters()
	}
}

// dropCounter deletes the row of sqlite_sequence that belongs to a dropped table, if there is one.
func (d *catalogDB) dropCounter(t *table) {
	if t.rowid.counters == nil {
		return
	}
	for key, row := range d.initialRows(t.rowid.counters) {
		if strings.EqualFold(row[0].s, t.name) {
			d.rows.rows.Delete(key)
			return
		}
	}
}

// counters returns sqlite_sequence. As in SQLite it is an ordinary table, so a rollback restores it.
func (c *ddlCompiler) counters() *table {
	t := c.db.table(sqliteSequence)
	if t == nil {
		t = &table{name: sqliteSequence, columns: []column{
			{attribute: attribute{name: "name", typ: types["text"]}},
			{attribute: attribute{name: "seq", typ: types["int8"]}},
		}}
		c.declareKey(t, nil)
		c.db.newIndex(t, &t.key, true)
		c.db.tables = append(c.db.tables, t)
	}
	if len(t.columns) != 2 || t.key.columns != nil {
		c.fail(DuplicateTable, "autoincrement", "table name %s is reserved for AUTOINCREMENT", sqliteSequence)
	}
	return t
}

const sqliteSequence = "sqlite_sequence"

// declaredInteger reports whether CREATE TABLE spells a column's type INTEGER. PostgreSQL's tree
// does not distinguish that from INT.
func (c *ddlCompiler) declaredInteger(column string) bool {
	previous := ""
	for _, t := range sqltext.Tokens(c.Text) {
		if t.Blank() {
			continue
		}
		if strings.EqualFold(t.Text, "integer") && strings.EqualFold(strings.Trim(previous, `"`), column) {
			return true
		}
		previous = t.Text
	}
	return false
}

// assignRowid replaces a null key with the largest key plus one. With AUTOINCREMENT, that includes
// the keys of deleted rows.
func (en *sqliteEngine) assignRowid(t *table, row []Value) {
	if !t.rowid.aliased {
		return
	}
	id := &row[t.key.columns[0]]
	key, counter := en.readCounter(t)
	if id.IsNull() {
		t.rowid.hint = en.largestRowid(t) + 1
		if counter != nil {
			t.rowid.hint = max(t.rowid.hint, counter[1].n+1)
		}
		*id = IntValue(t.rowid.hint)
	}
	switch counters := t.rowid.counters; {
	case counters == nil:
	case counter == nil:
		en.writer.place(counters, []Value{TextValue(t.name), IntValue(max(id.n, 0))}, &conflict{})
	case id.n > counter[1].n:
		en.writer.overwrite(counters, found{key: key}, counter, []Value{counter[0], *id})
	}
}

// readCounter returns t's row of sqlite_sequence, or nil.
func (en *sqliteEngine) readCounter(t *table) (key txnproto.Key, counter []Value) {
	if counters := t.rowid.counters; counters != nil {
		en.access.rows(interval{counters.key.start(), counters.key.end()}, 0, nil, 0, func(row *txnproto.Row) bool {
			if values := en.db.columnsOf(counters, row); strings.EqualFold(values[0].s, t.name) {
				key, counter = row.Key, values
			}
			return counter == nil
		})
	}
	return key, counter
}

// largestRowid returns 0 for an empty table. Stores scan only forwards, so it reads growing suffixes.
func (en *sqliteEngine) largestRowid(t *table) int64 {
	for back := int64(1); ; back *= 16 {
		keys := t.key.within(nil, limit{value: IntValue(t.rowid.hint - back)}, limit{})
		largest, found := int64(0), false
		en.access.rows(keys, 0, nil, 0, func(row *txnproto.Row) bool {
			largest, found = int64(row.Key&placeMask)-middle, true
			return true
		})
		if found || t.rowid.hint-back <= lowestDirect {
			return largest
		}
	}
}
