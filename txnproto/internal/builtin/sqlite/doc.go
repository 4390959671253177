// Package sqlite is the concurrency control of SQLite: one lock for the whole database file, and
// one writer at a time.
//
//	register.go     the protocol and its parameters
//	controller.go   how an operation gets its lock, and what it reads
//	busy.go         what becomes of a lock that is taken: SQLITE_BUSY, at once or after a while
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Rollback journal
//
// With journal_mode=delete (sqlite.org/lockingv3.html) who reads has a SHARED lock to the end of
// its transaction. The first write takes RESERVED, which one can have, beside readers. The commit
// needs EXCLUSIVE: from then on nobody begins to read (PENDING), and it waits until all others
// have let go. So of two that have read and want to write one is refused, and the other cannot
// commit until the first lets its read go.
//
// # Write-ahead log
//
// With journal_mode=wal (sqlite.org/wal.html) a transaction reads what was committed at its first
// read. Readers and the writer do not see each other. Who wants to write must have read the
// newest state; else its snapshot is stale, and it can only be rolled back (SQLITE_BUSY_SNAPSHOT).
//
// # What differs
//
//   - A commit that finds readers is SQLITE_BUSY when busy_timeout is over, and its client may
//     repeat it. SQL's does (txnproto.DatabaseToCommit); others are taken to go on until it succeeds.
//   - The writer's cache has room for all its changes: none is written to the file early.
//   - After a failure, the file is locked until the commit that was under way has ended.
//
// # Several shards
//
// Each shard is a file of its own. SQLite does not isolate transactions over several files from
// each other with a write-ahead log; here they are serializable all the same. A transaction that
// was at several files must, as it commits, have all that it has read unchanged, and keeps it so
// to its end. SQLite would also let two transactions wait for each other over two files until
// busy_timeout is over. Here the younger does not wait for the older, and a commit at several
// files is aborted where one alone would wait for its readers.
package sqlite
