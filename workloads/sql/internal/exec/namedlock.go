package exec

import (
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
)

// Table and advisory locks are locks on keys beyond all tables and indexes. The protocol's lock table
// therefore finds deadlocks between them and row locks.
const namedKeys = txnproto.Key(catalog.MaxRanges) << catalog.OffsetBits

// namedLocks assigns keys to the table locks and advisory locks of a database.
type namedLocks struct {
	keys  map[string]txnproto.Key
	names []string // the display name of each key, in key order
	// Weakest has an entry for each table that some LOCK TABLE names. The entry is the weakest table lock of a query
	// or write that conflicts with such a LOCK TABLE. Weaker locks, and locks on other tables, could never block and
	// are not taken.
	Weakest map[*catalog.Table]txnproto.NamedLock
}

// key returns the key of a lock, given its name for display.
func (n *namedLocks) key(name string) txnproto.Key {
	k, ok := n.keys[name]
	if !ok {
		if n.keys == nil {
			n.keys = map[string]txnproto.Key{}
		}
		k = namedKeys + txnproto.Key(len(n.names))
		n.keys[name], n.names = k, append(n.names, name)
	}
	return k
}

func (n *namedLocks) name(k txnproto.Key) (string, bool) {
	if k < namedKeys || k-namedKeys >= txnproto.Key(len(n.names)) {
		return "", false
	}
	return n.names[k-namedKeys], true
}

func (n *namedLocks) Op(name string, mode txnproto.NamedLock) txnproto.Op {
	return txnproto.Op{Kind: txnproto.LockShared, LockOnly: true, Named: mode, Key: n.key(name)}
}

// needsTableLock reports whether some LOCK TABLE could conflict with a lock that the statement does not hold yet.
func (a *Accessor) needsTableLock(t *catalog.Table, mode txnproto.NamedLock) bool {
	weakest, named := a.db.Locks.Weakest[t]
	return named && mode >= weakest && mode > a.tableLocks[t] && a.run.Simulated && a.db.ProtocolRules.NamedLocks
}

// LockTable takes the table lock of a query, a write or a foreign-key check.
func (a *Accessor) LockTable(t *catalog.Table, mode txnproto.NamedLock) {
	if !a.needsTableLock(t, mode) {
		return
	}
	catalog.Put(&a.tableLocks, t, mode)
	op := a.db.Locks.Op("table "+t.Name, mode)
	a.run.Session.Settings.Timeouts.Apply(&op)
	if refused := a.Store.Try(op).Refused; refused != txnproto.NoReason {
		panic(diag.AbortError(refused))
	}
}

// openTable waits for a ROW SHARE lock and releases it at once. PostgreSQL does that in a foreign-key check that opens
// a table, and then has no need to query it.
func (a *Accessor) openTable(t *catalog.Table) {
	if a.needsTableLock(t, txnproto.RowShare) {
		a.Store.Savepoint(RowSavepoint)
		a.LockTable(t, txnproto.RowShare)
		a.Store.RollbackTo(RowSavepoint)
		delete(a.tableLocks, t)
	}
}

// TakesNamedLock reports whether the statement is LOCK TABLE or takes an advisory lock. Only the
// protocol postgres runs these.
func (s *Statement) TakesNamedLock() bool { return s.NamedLock != "" }

// NamedLockRefusal returns an error if the statement takes a table or advisory lock that protocol p does not support.
// Otherwise it returns nil.
func (s *Statement) NamedLockRefusal(p *txnproto.Protocol, server Dialect) *diag.Error {
	if s.TakesNamedLock() && p != nil && !RulesOf(server).NamedLocks {
		word, _, _ := strings.Cut(s.NamedLock, " ")
		return diag.Refusal(diag.Find(s.Text, word), "under a protocol other than postgres, "+s.NamedLock)
	}
	return nil
}

// The command tags of the statements that can take locks without taking a snapshot.
const (
	LockTableTag      = "LOCK TABLE"
	SetConstraintsTag = "SET CONSTRAINTS"
)
