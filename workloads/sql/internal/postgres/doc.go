// Package postgres implements frontend.Dialect for PostgreSQL.
//
// The dialect is the default for all protocols. Its engine runs only under the protocol postgres, whose row
// locks and predicate locks it drives through the flags of txnproto.Op. The engine reads
// rows at the statement's snapshot, and then locks those that match, in scan order.
//
// The server's planner is not modelled. Instead, the engine records where another plan could change a
// result, as exec.OtherPlan values: see lockorder.go, limitplans.go and tablescans.go.
//
// # Locks
//
// A query with ORDER BY locks its rows in that order. Package workloads/sql has the rules of row, table and
// advisory locks, and predicatelocks.go in txnproto/internal/builtin/snapshot/postgres those of predicate locks. Package
// txnproto/internal/builtin/locking/postgres describes waits and deadlocks. SET overrides lock_timeout and
// deadlock_timeout, and a rollback undoes that.
//
// A foreign key is checked after the statement, which locks the parent row FOR KEY SHARE. An update checks a key
// that it has not changed if the transaction has written the row before. The violation of a deferred key rolls the
// commit back. Unlike in InnoDB, the child columns get no index automatically.
package postgres
