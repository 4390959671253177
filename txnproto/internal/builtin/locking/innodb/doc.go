// Package innodb models the lock manager of InnoDB, in MySQL and MariaDB (MySQL 8.4 manual, sec. 17.7.1
// and 17.7.5). The protocol innodb, in package snapshot, reads from snapshots and uses it for writes and
// locking reads. It differs from textbook two-phase locking in these ways:
//
//   - Locks are on index records. One covers the record, the gap before it, or both (a next-key lock).
//     Gap locks block only inserts, and never conflict with each other.
//   - Which of these a statement takes depends on its access path and its isolation level. Without gap
//     locking, it releases the rows that fail its condition.
//   - A write holds an implicit lock, which becomes explicit when another request meets it.
//   - A deleted record remains, and can be locked, until it is purged. Its locks then become gap locks
//     on the next record.
//   - A rollback to a savepoint releases only the implicit locks of the undone writes.
//   - The victim of a deadlock is the transaction with the fewest changed rows and lock structures.
//
// Departures from InnoDB: each index counts as one page, purges follow after a fixed delay, and cycles
// that span shards are found by the central detector of package deadlock.
//
//	Controller        controller.go        the interface to the host
//	executor          search.go, write.go  the locks that each operation takes
//	indexes           index.go             delete-marked records, undo, purge and gap inheritance
//	deadlockDetector  deadlock.go          cycles and victims
//	lockManager       lockmanager.go       acquire, wait, release and grant
//	lockTable         locktable.go         all locks, and the conflict rules
//	lockQueue         queue.go             the locks on one record
//	txnState          txn.go               a transaction's locks, undo log and wait
package innodb
