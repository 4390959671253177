package sqlite

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
)

// DeclareCounters gives a table with AUTOINCREMENT its counter in sqlite_sequence.
func (Dialect) DeclareCounters(c *ddl.Compiler, t *catalog.Table, n *nodes.CreateStmt) {
	for _, e := range ast.Items(n.TableElts) {
		def, ok := e.(*nodes.ColumnDef)
		if !ok || ast.Option(def.Constraints, sqlgrammar.AutoIncrement) == nil {
			continue
		}
		if !t.Rowid.Aliased || t.Columns[t.Key.Columns[0]].Name != def.Colname {
			c.Fail(diag.SyntaxError, "autoincrement", "AUTOINCREMENT is only allowed on an INTEGER PRIMARY KEY")
		}
		t.Rowid.Counters = counterTable(c)
	}
}

// counterTable returns sqlite_sequence. As in SQLite it is an ordinary table, so a rollback restores it.
func counterTable(c *ddl.Compiler) *catalog.Table {
	t := c.DB.Table(catalog.CounterTable)
	if t == nil {
		t = &catalog.Table{Name: catalog.CounterTable, Columns: []catalog.Column{
			{Attribute: expr.Attribute{Name: "name", Type: value.BuiltinTypes["text"]}},
			{Attribute: expr.Attribute{Name: "seq", Type: value.BuiltinTypes["int8"]}},
		}}
		c.DeclareKey(t, nil)
		c.DB.AllocateRange(t, &t.Key, true)
		c.DB.Tables = append(c.DB.Tables, t)
	}
	if len(t.Columns) != 2 || t.Key.Columns != nil {
		c.Fail(diag.DuplicateTable, "autoincrement", "table name %s is reserved for AUTOINCREMENT", catalog.CounterTable)
	}
	return t
}

// assignRowid replaces a null key with the table's largest key plus one. With AUTOINCREMENT, the keys of deleted rows
// count too.
func (en *engine) assignRowid(t *catalog.Table, row []value.Value) {
	if !t.Rowid.Aliased {
		return
	}
	id := &row[t.Key.Columns[0]]
	key, counter := en.readCounter(t)
	if id.IsNull() {
		t.Rowid.Hint = en.largestRowid(t) + 1
		if counter != nil {
			t.Rowid.Hint = max(t.Rowid.Hint, counter[1].Int()+1)
		}
		*id = value.NewInt(t.Rowid.Hint)
	}
	switch counters := t.Rowid.Counters; {
	case counters == nil:
	case counter == nil:
		en.Writer.InsertWithEntries(counters, []value.Value{value.NewText(t.Name), value.NewInt(max(id.Int(), 0))}, &plan.ConflictClause{})
	case id.Int() > counter[1].Int():
		en.Writer.Overwrite(counters, expr.RowRef{Key: key}, counter, []value.Value{counter[0], *id})
	}
}

// readCounter returns t's row of sqlite_sequence, or nil.
func (en *engine) readCounter(t *catalog.Table) (key txnproto.Key, counter []value.Value) {
	if counters := t.Rowid.Counters; counters != nil {
		en.Access.ReadRange(rowstore.KeyRange{First: counters.Key.Start(), End: counters.Key.End()}, 0, nil, 0, func(row *txnproto.Row) bool {
			if values := en.DB.ReadRow(counters, row); strings.EqualFold(values[0].Text(), t.Name) {
				key, counter = row.Key, values
			}
			return counter == nil
		})
	}
	return key, counter
}

// largestRowid returns the largest key of a table, or 0 if it is empty. Stores scan only forwards, so it scans ever
// longer stretches at the end of the key range until it finds a row.
func (en *engine) largestRowid(t *catalog.Table) int64 {
	for back := int64(1); ; back *= 16 {
		keys := t.Key.KeysBetween(nil, catalog.RangeEnd{Value: value.NewInt(t.Rowid.Hint - back)}, catalog.RangeEnd{})
		largest, found := int64(0), false
		en.Access.ReadRange(keys, 0, nil, 0, func(row *txnproto.Row) bool {
			largest, found = int64(row.Key&catalog.OffsetMask)-catalog.ZeroOffset, true
			return true
		})
		if found || t.Rowid.Hint-back <= catalog.LowestDirect {
			return largest
		}
	}
}
