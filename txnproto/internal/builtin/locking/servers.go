package locking

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/innodb"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/internal/builtin/locking/postgres"
)

// NextKeys configures the model of InnoDB's lock manager. For its rules and fields, see
// go doc ./txnproto/internal/builtin/locking/innodb.
type NextKeys = innodb.Config

// NewNextKeys returns InnoDB's lock manager for one shard.
func NewNextKeys(h txnproto.Host, n NextKeys) txnproto.Controller { return innodb.New(h, n) }

// RowLocks configures the model of PostgreSQL's lock manager, with DeadlockTimeout, LockTimeout and WakeupTime.
// For its rules, see go doc ./txnproto/internal/builtin/locking/postgres.
type RowLocks = postgres.Config

// NewRowLocks returns PostgreSQL's lock manager for one shard.
func NewRowLocks(h txnproto.Host, r RowLocks) txnproto.Controller { return postgres.New(h, r) }

// GrantOldestFirst makes table grant a released lock to the waiter with the lowest Txn.TS, as TiKV does. table must
// be a new controller of protocol 2pl.
func GrantOldestFirst(table txnproto.Controller) {
	t := &table.(*twoPhase).locks.Table
	t.SetGranting("oldest attempt", lockmgr.Order(func(a, b *lockmgr.Txn) bool { return a.Tx.TS < b.Tx.TS }))
	t.QuietOvertaking = false // the model of TiKV checks the overtaken waiters again, even on one shard
}

// Waits reports whether tx is waiting for a lock. table must be a result of NewRowLocks.
func Waits(table txnproto.Controller, tx *txnproto.Txn) bool {
	return table.(*postgres.Controller).Waits(tx)
}

// Withdraw cancels tx's lock wait without answering its operation. table must be a result of
// NewRowLocks. The waiters that this unblocks resume in the table's next Finish or RollbackTo.
func Withdraw(table txnproto.Controller, tx *txnproto.Txn) { table.(*postgres.Controller).Withdraw(tx) }

// Unlock releases tx's lock on row k, as after finding the row deleted. table must be a result of
// NewRowLocks.
func Unlock(table txnproto.Controller, tx *txnproto.Txn, k txnproto.Key) {
	table.(*postgres.Controller).Unlock(tx, k)
}
