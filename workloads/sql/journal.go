package sql

import "strings"

// journal is SQLite's journal mode as the SQL sets it. It belongs to the database, and is a
// parameter of the protocol, so it cannot change once transactions have run.
type journal struct {
	mode    string // "delete" or "wal"; "": not set
	applied bool   // the pragma has run
}

// journalMode compiles PRAGMA journal_mode. The rollback journal's variants lock alike.
func (c *commandCompiler) journalMode(s *execStatement, value string) {
	mode := strings.ToLower(value)
	s.Columns, s.row = []string{"journal_mode"}, []Value{TextValue(mode)}
	switch mode {
	case "wal", "delete":
	case "truncate", "persist", "memory":
		mode = "delete"
	default:
		c.beyond("journal_mode", "PRAGMA journal_mode without one of the values wal, delete, truncate, persist or memory")
	}
	j := &c.db.journal
	c.refuseIf(j.mode != "" && j.mode != mode && c.db.dialect.ExecutionRules().JournalModes, "journal_mode", "changing between WAL and a rollback journal")
	j.mode = mode
	s.do = func(r *executor) {
		if r.run.session.Open() && !j.applied && r.run.rules.JournalModes {
			panic(refusal(-1, "PRAGMA journal_mode inside a transaction"))
		}
		j.applied = true
	}
}
