package sql

// sqliteEngine adds rowids and in-place updates to the generic engine.
type sqliteEngine struct {
	*genericEngine
	native bool // the session's dialect is this one; otherwise, as in a schema, the engine only assigns rowids
}

// BeginStatement refuses a statement that would run in the journal mode of a later pragma.
func (en *sqliteEngine) BeginStatement() {
	if j := en.db.journal; j.mode != "" && !j.applied && en.native && en.run.simulated && en.run.statement.Verb == Works {
		panic(refusal(-1, "a query or write before PRAGMA journal_mode (move the pragma to the schema or setup)"))
	}
}

// InsertRow first gives the row its rowid.
func (en *sqliteEngine) InsertRow(m *changing, f *frame, row []Value) int {
	en.assignRowid(m.table, row)
	return en.genericEngine.InsertRow(m, f, row)
}

// RowInserted records the rowid for last_insert_rowid().
func (en *sqliteEngine) RowInserted(t *table, row []Value) {
	switch {
	case !en.native:
	case t.rowid.aliased:
		en.run.session.LastInsertID = row[t.key.columns[0]].n
	default:
		en.run.session.LastInsertID = hiddenRowid
	}
}

// SkipsUpdate reports whether the update leaves every page unmodified.
func (en *sqliteEngine) SkipsUpdate(t *table, assigned []int, old, row []Value) bool {
	return en.native && !t.rewritesPage(assigned, old, row)
}
