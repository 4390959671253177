package sql

import (
	"math"
	"strings"

	"interleave/txnproto"
)

// What somebody needs who types statements, and whose transaction may end under his hands.

// Lost tells the session that its transaction is gone for a reason of the protocol's, and returns
// the error that its next answer is. Whoever has said begin has still to say rollback, where the
// dialect has it so.
func (s *execSession) Lost(r txnproto.AbortReason) *Error {
	if !s.open || s.options.KeepsTransaction {
		return s.Aborted(r)
	}
	s.failed, s.saves = true, nil
	return translate(s.dialect, AbortError(r))
}

// Revivable reports whether a transaction that has failed can go on from a savepoint.
func (s *execSession) Revivable() bool { return len(s.saves) > 0 }

// Table is the rows of a table.
type Table struct {
	Name    string
	Columns []string
	Rows    [][]Value
}

// Tables reads all tables in store, in the order in which they were made.
func (d *frontDatabase) Tables(store Store) []Table {
	s := d.NewSession(nil)
	s.rowLimit, s.unlimited = math.MaxInt64, true
	var all []Table
	for _, t := range d.tables {
		st, a := d.ask(&s, store, Source{Text: "select * from " + quoted(t.name)}, nil)
		if a.Err != nil {
			panic("sql: reading " + t.name + ": " + a.Err.Error())
		}
		all = append(all, Table{t.name, st.Columns, a.Rows})
	}
	return all
}

// Audit runs a query outside the simulated transactions. It runs once, so it may examine more rows.
func (d *execDatabase) Audit(state Store, s *execStatement, variable func(string) (Value, bool)) Answer {
	x := d.NewSession(nil)
	x.rowLimit = maxAudited
	return x.Run(state, s, variable)
}

func quoted(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
