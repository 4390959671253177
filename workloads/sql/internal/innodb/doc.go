// Package innodb implements frontend.Dialect for MySQL and MariaDB with the InnoDB storage engine.
//
// Its engine locks, changes and checks one index record at a time, in the order in which the server does.
// It describes each operation with an indexop.Access, from which the lock manager (locking.NextKeys) derives
// the record and gap locks. Consistent reads use the generic engine.
//
//	cursor     locking reads, and the searches of UPDATE and DELETE: cursor.go, backward.go, extremes.go
//	optimizer  access paths: optimizer.go, fractions.go, subquery.go, derived.go
//	writer     inserts, updates and deletes, index by index: write.go, autoincrement.go, foreignkey.go
//
// When a subquery is evaluated, and whether its result can select an index, decides which rows a statement
// locks and in which order. The rules reproduce EXPLAIN and the lock tables of MariaDB 10.11 and MySQL 8.4 and
// 9.6. The type server says which product is simulated; package innodbserver selects it.
//
// # Syntax
//
// The dialect adds this to PostgreSQL's syntax:
//
//	tokens          backticks, backslash escapes, "string", 0x…, b'…', _utf8mb4'…', # and /*!50503 … */ comments
//	operators       DIV, MOD, <=>, !, &&
//	SELECT          LIMIT 10, 5; FROM DUAL; USE, FORCE and IGNORE INDEX
//	INSERT          IGNORE, SET, ON DUPLICATE KEY UPDATE with VALUES(column) or a row alias; REPLACE
//	UPDATE, DELETE  ORDER BY, LIMIT, index hints
//	SET             NAMES, TRANSACTION, transaction_isolation, tx_isolation, innodb_lock_wait_timeout
//	columns         AUTO_INCREMENT, UNSIGNED, ON UPDATE CURRENT_TIMESTAMP, character sets and collations
//	types           TINYINT to BIGINT, BIT, DECIMAL, floats, text and binary types, ENUM, SET, JSON, dates and times
//	tables          inline KEY and UNIQUE KEY, table options, ADD KEY, MODIFY without a new type
//
// A string column that is compared with a number is converted to the number at its start, or to 0. Its index cannot
// be searched, so a locking statement locks every row. A write fails with error 1292 if it converts a string that
// is not entirely a number, even in a row that does not match, except for INSERT IGNORE and MariaDB's DELETE.
//
// # Locks
//
//	                             repeatable read and serializable                      read committed and below
//	lookup of a primary key      the record, or the gap if it is missing               the record
//	scan                         next-key locks on all records read, and the next gap  the matching rows
//	MIN or MAX from an index     the first record read, even outside the range,        that record
//	                             and for MAX the gap after it
//	insert                       the new record, after waiting for locks on its gap    the same
//	duplicate primary key        a shared lock on the record                           the same
//	duplicate in a unique index  a shared next-key lock                                the same
//	foreign-key check            a shared lock on the index record, or the gap         the record
//
// These rules complete the table, and package workloads/sql has those of access paths:
//
//   - A plain SELECT takes shared locks only at serializable, and only inside a transaction.
//   - The query of INSERT … SELECT and the subqueries of UPDATE take shared locks from repeatable read on. The
//     subqueries of DELETE and of INSERT … VALUES take them at every level.
//   - A search of a secondary index also locks the row, unless it takes shared locks and needs only that index.
//   - ON DUPLICATE KEY UPDATE and REPLACE lock a duplicate exclusively.
//   - An update checks a foreign key that it has not changed if the key's index entry changes.
//   - A rollback to a savepoint keeps the locks, unless the savepoint preceded the first statement.
//
// # Differences between MariaDB and MySQL
//
//   - MariaDB locks the first row after a range of the primary key. From repeatable read on, MySQL locks only the
//     gap before it.
//   - A match in a unique secondary index gets a next-key lock in MariaDB, and a record lock in MySQL.
//   - Upgrading a shared lock while a writer waits is a deadlock in MariaDB. In MySQL, the upgrade goes first.
//   - MariaDB grants a released lock to the first waiter, and MySQL to the one that blocks the most transactions.
//   - Below repeatable read, only MySQL unlocks a non-matching row that it found through a secondary index.
//   - From repeatable read on, an undone insert leaves a gap lock only in MySQL.
//   - A foreign key is checked when its index is written, but in MySQL 9.6 before the row is written.
//   - NOWAIT applies to the whole statement in MariaDB (error 1205), and to its own query in MySQL (error 3572).
package innodb
