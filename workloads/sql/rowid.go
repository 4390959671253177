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

// declareRowid is called for each new table.
func (c *compiler) declareRowid(t *table, n *nodes.CreateStmt) {
	for _, e := range items(n.TableElts) {
		def, ok := e.(*nodes.ColumnDef)
		if !ok {
			continue
		}
		if len(t.key.columns) == 1 && t.columns[t.key.columns[0]].name == def.Colname && option(n.Options, sqlgrammar.WithoutRowid) == nil {
			t.rowid.aliased = lastName(def.TypeName.Names) == "integer" || c.db.declared.parsed == nil && c.declaredInteger(def.Colname)
		}
		if c.db.dialect != SQLite || option(def.Constraints, sqlgrammar.AutoIncrement) == nil {
			continue
		}
		if !t.rowid.aliased || t.columns[t.key.columns[0]].name != def.Colname {
			c.fail(SyntaxError, "autoincrement", "AUTOINCREMENT is only allowed on an INTEGER PRIMARY KEY")
		}
		t.rowid.counters = c.counters()
	}
}

// counters returns sqlite_sequence. As in SQLite it is an ordinary table, so a rollback restores it.
func (c *compiler) counters() *table {
	t := c.db.table(sqliteSequence)
	if t == nil {
		t = &table{name: sqliteSequence, columns: []column{{name: "name", typ: types["text"]}, {name: "seq", typ: types["int8"]}}}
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
func (c *compiler) declaredInteger(column string) bool {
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
func (r *running) assignRowid(t *table, row []Value) {
	if !t.rowid.aliased || r.Dialect != SQLite && r.db.dialect != SQLite {
		return
	}
	id := &row[t.key.columns[0]]
	key, counter := r.readCounter(t)
	if id.IsNull() {
		t.rowid.hint = r.largestRowid(t) + 1
		if counter != nil {
			t.rowid.hint = max(t.rowid.hint, counter[1].n+1)
		}
		*id = IntValue(t.rowid.hint)
	}
	switch counters := t.rowid.counters; {
	case counters == nil:
	case counter == nil:
		r.place(counters, []Value{TextValue(t.name), IntValue(max(id.n, 0))}, &conflict{})
	case id.n > counter[1].n:
		r.overwrite(counters, found{key: key}, counter, []Value{counter[0], *id})
	}
}

// readCounter returns t's row of sqlite_sequence, or nil.
func (r *running) readCounter(t *table) (key txnproto.Key, counter []Value) {
	if counters := t.rowid.counters; counters != nil {
		r.rows(interval{counters.key.start(), counters.key.end()}, 0, nil, 0, func(row *txnproto.Row) bool {
			if values := r.db.columnsOf(counters, row); strings.EqualFold(values[0].s, t.name) {
				key, counter = row.Key, values
			}
			return counter == nil
		})
	}
	return key, counter
}

// largestRowid returns 0 for an empty table. Stores scan only forwards, so it reads growing suffixes.
func (r *running) largestRowid(t *table) int64 {
	for back := int64(1); ; back *= 16 {
		keys := t.key.within(nil, limit{value: IntValue(t.rowid.hint - back)}, limit{})
		largest, found := int64(0), false
		r.rows(keys, 0, nil, 0, func(row *txnproto.Row) bool {
			largest, found = int64(row.Key&placeMask)-middle, true
			return true
		})
		if found || t.rowid.hint-back <= lowestDirect {
			return largest
		}
	}
}
