package sqlite

import (
	"slices"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// engine adds rowids and in-place updates to the generic engine.
type engine struct {
	*exec.Generic
	native bool // the session's dialect is SQLite; if not, as in a schema, the engine only assigns rowids
}

// BeginStatement refuses a query or write that runs before the script's PRAGMA journal_mode. The simulator uses one
// journal mode for the whole run, so the statement would run in a mode that is not yet set.
func (en *engine) BeginStatement() {
	if j := en.DB.Journal; j.Mode != "" && !j.Applied && en.native && en.Run.Simulated && en.Run.Statement.Verb == exec.Works {
		panic(diag.Refusal(-1, "a query or write before PRAGMA journal_mode (move the pragma to the schema or setup)"))
	}
}

// InsertRow assigns the row's rowid, and then inserts it as the generic engine does.
func (en *engine) InsertRow(m *plan.Write, f *expr.Frame, row []value.Value) int {
	en.assignRowid(m.Table, row)
	return en.Generic.InsertRow(m, f, row)
}

// RowInserted records the rowid for last_insert_rowid().
func (en *engine) RowInserted(t *catalog.Table, row []value.Value) {
	switch {
	case !en.native:
	case t.Rowid.Aliased:
		en.Run.Session.LastInsertID = row[t.Key.Columns[0]].Int()
	default:
		en.Run.Session.LastInsertID = expr.UnknownRowid
	}
}

// SkipsUpdate reports whether the update leaves every page unmodified.
func (en *engine) SkipsUpdate(t *catalog.Table, assigned []int, old, row []value.Value) bool {
	return en.native && !en.rewritesPage(t, assigned, old, row)
}

// rewritesPage reports whether SQLite modifies a page for an update. It overwrites a row in place,
// and skips identical bytes, unless the update assigns an indexed column or an enforced foreign key.
func (en *engine) rewritesPage(t *catalog.Table, assigned []int, old, row []value.Value) bool {
	assigns := func(columns []int) bool {
		return slices.ContainsFunc(assigned, func(at int) bool { return slices.Contains(columns, at) })
	}
	return !slices.Equal(old, row) || assigns(t.Key.Columns) ||
		slices.ContainsFunc(t.Indexes, func(x *catalog.Index) bool { return assigns(x.Columns) }) ||
		slices.ContainsFunc(t.ForeignKeys, func(f *catalog.ForeignKey) bool { return assigns(f.Columns) }) && en.EnforcesForeignKeys()
}

// EnforcesForeignKeys follows the session's PRAGMA foreign_keys. Without one, the keys are enforced if the schema's
// pragma or the protocol's parameter has turned them on.
func (en *engine) EnforcesForeignKeys() bool {
	if setting := en.Run.Session.Settings.ForeignKeys; setting != exec.Unset {
		return setting == exec.On
	}
	hasParam := en.DB.ProtocolRules == &executionRules
	on := en.DB.Declared.ForeignKeysPragma || hasParam && en.DB.Params.Bool("foreign_keys")
	en.Run.CaveatIf(!on, "foreign keys are not enforced, as in SQLite without PRAGMA foreign_keys = on")
	return on
}
