package postgres

import (
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/rowstore"
)

// tableLockStore wraps the store of a statement in a script that has LOCK TABLE. When the statement first accesses a
// table to enforce a foreign key, the wrapper takes the lock on that table.
type tableLockStore struct {
	rowstore.StoreWrapper
	run  *exec.Run
	held map[*catalog.Table]txnproto.NamedLock
}

// lockStatementTables takes the locks of the tables that the statement names, and wraps its store.
func (en *engine) lockStatementTables(st *exec.Statement) {
	s := &tableLockStore{rowstore.StoreWrapper{Store: en.Access.Store}, en.Run, map[*catalog.Table]txnproto.NamedLock{}}
	for _, l := range st.Tables {
		s.lock(l.Table, l.Mode)
	}
	en.Access.Store = s
}

func (s *tableLockStore) lock(t *catalog.Table, mode txnproto.NamedLock) {
	locks := &s.run.DB.Locks
	if weakest, ok := locks.Weakest[t]; !ok || mode < weakest || mode <= s.held[t] {
		return
	}
	s.held[t] = mode
	op := locks.Op("table "+t.Name, mode)
	s.run.Session.Settings.Timeouts.Apply(&op)
	if refused := s.Store.Try(op).Refused; refused != txnproto.NoReason {
		panic(diag.AbortError(refused))
	}
}

// Try implements Store.
func (s *tableLockStore) Try(op txnproto.Op) *txnproto.Result {
	if op.Named == txnproto.NotNamed && (op.Newest || op.Kind.Writes()) {
		mode := txnproto.RowShare // PostgreSQL checks a foreign key with SELECT FOR KEY SHARE
		if op.Kind.Writes() {
			mode = txnproto.RowExclusive
		}
		s.lock(s.run.DB.Ranges[op.Key>>catalog.OffsetBits].Table, mode)
	}
	return s.Store.Try(op)
}
