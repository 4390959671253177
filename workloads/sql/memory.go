package sql

import (
	"interleave/internal/sql/rowstore"
	"interleave/txnproto"
)

// Memory is an in-memory Store for one transaction at a time. It refuses no operation except the insert of
// an existing key. The zero value is empty.
type Memory struct{ rows rowstore.Memory }

// Try implements Store.
func (m *Memory) Try(op txnproto.Op) *txnproto.Result { return m.rows.Try(op) }

// Savepoint implements Store.
func (m *Memory) Savepoint(name int) { m.rows.Savepoint(name) }

// RollbackTo implements Store.
func (m *Memory) RollbackTo(name int) { m.rows.RollbackTo(name) }

// End commits or rolls back the transaction.
func (m *Memory) End(commit bool) { m.rows.End(commit) }

// Get returns the row with key k.
func (m *Memory) Get(k txnproto.Key) txnproto.Row { return m.rows.Get(k) }

// From returns the first key at or after k that has a row, and false if there is none.
func (m *Memory) From(k txnproto.Key) (txnproto.Key, bool) { return m.rows.From(k) }
