package sql

import (
	"slices"

	"interleave/txnproto"
)

// Above read committed, PostgreSQL lets a transaction insert a key that another has deleted since its
// snapshot, and then shows it both rows. The store has one row per key, so the transaction's own
// write hides the snapshot's row, which the session keeps.

// InsertKey runs an insert. If the key is taken only in the snapshot, it keeps that row and insists.
func (en *pgEngine) InsertKey(op txnproto.Op) *txnproto.Result {
	found := en.access.try(op)
	if row := found.Row; found.Refused == txnproto.Constraint && row.Exists && !row.Own {
		en.run.session.txn.hidden = append(slices.Clip(en.run.session.txn.hidden), row)
		op.SQL |= txnproto.LeftSnapshot
		return en.access.try(op)
	}
	return found
}

// hiddenBy returns the snapshot's row that a row from the store hides.
func (a *accessor) hiddenBy(row *txnproto.Row) (txnproto.Row, bool) {
	if row.Own && !a.newest {
		for _, hidden := range a.run.session.txn.hidden {
			if hidden.Key == row.Key {
				return hidden, true
			}
		}
	}
	return txnproto.Row{}, false
}

// withHidden inserts the hidden rows before those that hide them.
func (a *accessor) withHidden(rows []txnproto.Row) []txnproto.Row {
	for i := len(rows) - 1; i >= 0 && len(a.run.session.txn.hidden) > 0; i-- {
		if hidden, ok := a.hiddenBy(&rows[i]); ok {
			rows = slices.Insert(rows, i, hidden)
		}
	}
	return rows
}

// lockHidden fails, because another transaction has deleted the row. The protocol raises the error,
// so that it counts as an abort.
func (en *pgEngine) lockHidden(op txnproto.Op) {
	op.SQL = txnproto.LeftSnapshot
	en.access.do(op)
}
