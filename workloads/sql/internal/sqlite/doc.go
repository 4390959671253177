// Package sqlite implements frontend.Dialect for SQLite.
//
// It has SQLite's type affinities, collations and error codes. Its engine extends the generic engine with rowids and
// AUTOINCREMENT, and skips updates that would modify no page. SQLite locks the whole database, so the engine need not
// reproduce the order in which the rows are accessed.
//
// # Syntax
//
// The dialect adds this to PostgreSQL's syntax:
//
//	tokens      [name], backticks, x'…'
//	operators   ==, IS, IS NOT, ISNULL, NOTNULL
//	statements  INSERT OR IGNORE, INSERT OR REPLACE, REPLACE, INDEXED BY, NOT INDEXED, LIMIT 10, 5
//	tables      any type name, AUTOINCREMENT, COLLATE NOCASE, WITHOUT ROWID, STRICT
//
// A column without a type holds any value, but cannot be indexed.
//
// # Locks
//
// Package txnproto/internal/builtin/sqlite describes the locks. With a rollback journal, readers block the commit of any write
// transaction, even one that changed no rows. In WAL mode, a commit makes the other snapshots stale if it modified
// a page. A write does that even if it is undone later. An insert that fails on a duplicate key does not, nor does
// an update that assigns unindexed columns their current values.
//
// A foreign key is enforced only after PRAGMA foreign_keys = on, which has no effect inside a transaction. It is then
// checked after the statement. An update checks a key that it has not changed if the primary key changes. The violation
// of a deferred key fails the commit, and leaves the transaction open. Any other error undoes only its statement.
package sqlite
