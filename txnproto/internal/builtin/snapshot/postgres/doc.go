// Package postgres registers the protocol postgres, a model of PostgreSQL's concurrency control
// (PostgreSQL 17 manual, ch. 13; Ports and Grittner 2012). Each transaction runs at the isolation
// level that it requests, and all share one lock table with four row-lock modes.
//
//   - Read committed: each statement reads its own snapshot. An update that has waited for a lock
//     continues with the latest version of the row (sec. 13.2.1). Read uncommitted is the same.
//   - Repeatable read: snapshot isolation, with the snapshot of the first statement. Updating or
//     locking a row that has changed since then fails (sec. 13.2.2).
//   - Serializable: SSI among the serializable transactions. The others take no SIREAD locks and
//     create no conflicts (sec. 13.2.3).
//   - Each lock wait is checked for a deadlock once, after deadlock_timeout. The checking transaction
//     fails, unless reordering the wait queues resolves the cycle (sec. 13.3.4, 19.12).
//
// A failure ends the statement, and also the transaction unless it rolls back to a savepoint. That
// releases the locks taken since the savepoint.
//
// # Departures
//
// With wakeup-time=0s, the waiters for an updated row keep their order, whereas in PostgreSQL they race. Only SQL
// statements take predicate locks on pages and relations. Only they, and locking reads with an explicit
// mode, lock row versions instead of keys (rows.go). PostgreSQL has no shards; with several, the model
// commits as rc, si and ssi do (see package snapshot), with one snapshot for all shards.
//
// # Files
//
//	postgres.go        reads, writes and commit at each level
//	unique.go          duplicate checks of inserts
//	rows.go            row identity: deleted and reinserted rows, FOR KEY SHARE
//	waits.go           waits for the writer of a row
//	serializable.go    where the server's SSI differs from the published rules
//	predicatelocks.go  SIREAD locks on pages and relations
//	pages.go           the division of relations into pages
//	txns.go            per-transaction state
//	register.go        parameters
package postgres
