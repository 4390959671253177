// Package sql runs SQL on a transactional key-value store: the statements of a script, a schedule or a test.
//
//	Split             divides a text into statements
//	Database.Exec     loads a schema and its initial rows
//	Database.Prepare  compiles a Statement
//	Session.Run       runs it in a Store, and returns an Answer: rows, or an error
//
// To simulate SQL scripts, set "workload" to "sql" in [interleave/sim/spec].
//
// A Store is a transaction, such as a workloads.Tx or a Memory. A statement performs the same operations on the store
// as the plan of a real server would: it looks rows up by primary key or by an index where it can, and scans ranges
// otherwise.
//
// A Session is the state of one connection: whether a transaction is open or has failed, its savepoints and
// its settings. It does not begin or end the store's transactions, but tells the caller when to end them:
//
//	s := db.NewSession(nil)
//	st, a := s.Ask(store, sql.Source{Text: "update t set n = n + 1 where id = 1"}, nil)
//	a.Err      // nil, or an error with its SQLSTATE
//	a.Rows     // with the columns st.Columns
//	a.Ends     // Commit: there was no BEGIN, so commit the store's transaction now
//
// Session.Level returns the isolation level that BEGIN or SET TRANSACTION has requested. Statements that affect only
// the session (Statement.Verb is Begins, SetsLevel or Sets) do not use the store, so the store's transaction can
// begin after them. A Session is a value: assigning an earlier copy returns it to that state. This is how a
// transaction is retried, or run in advance to predict its keys.
//
// This package is the public API of the engine in workloads/sql/internal; package workloads/sql/internal/frontend has an overview.
// All dialects share one planner and one executor. Tests compare results and error codes with those of real
// servers. docs/reference/sql.md lists the supported SQL, the main locking rules and the
// departures from the servers. The sections below have the finer rules.
//
// # Values in MySQL and SQLite
//
// Booleans are integers, nulls sort first, and text is compared, grouped and sorted by its column's
// collation. LENGTH counts the bytes of UTF-8 in MySQL, and characters elsewhere.
//
// In MySQL and MariaDB:
//
//   - Text ignores case and accents if its collation ends in _ci, as the default does.
//   - 0x… and b'…' are binary strings.
//   - A comment /*!80000 … */ is executed if the server has at least that version. MariaDB ignores
//     versions from 50700 to 99999, and MySQL ignores /*M! … */.
//   - SET @@transaction_isolation affects the next transaction; without @@ it affects the session.
//   - Without a primary key, the first unique key on NOT NULL columns orders the rows.
//
// In both servers, / and AVG return a decimal with four more places than the dividend (div_precision_increment = 4),
// and at most 18 digits:
//
//	5 / 2               2.5000; 3 when stored in an integer column
//	1 / 3 * 3           1.0000, as further digits are kept until it is shown; 0.9999 in MySQL 9.6
//	1 / 3 = 0.3333      true in MariaDB, which compares the shown digits; false in MySQL 8.4
//	coalesce(1 / 0, 0)  0.0000, the places of the widest branch; likewise IF and CASE, in MySQL
//	                    only as operands
//	/, % or DIV by 0    null; error 1365 in INSERT without IGNORE, in UPDATE and in MySQL's DELETE
//
// In a schema, a query over generate_series, which MySQL lacks, keeps PostgreSQL's integer division, so that
// every protocol starts from the same rows.
//
// In SQLite, a type name selects the column's affinity. Integers have 64 bits, and lengths and scales are
// ignored. AUTOINCREMENT keeps its counters in the table sqlite_sequence, so a rollback restores them.
//
// # UNION
//
// A union can stand wherever a query can. ORDER BY and LIMIT apply to the whole union, or to a query in
// parentheses. Duplicate removal treats nulls as equal and uses the column's collation.
//
//	                                PostgreSQL    MySQL, MariaDB        SQLite
//	locking clause                  error 0A000   locks its own query;  refused
//	                                              at the end, the last
//	LIMIT without ORDER BY          in UNION ALL  MySQL: yes            in UNION ALL
//	skips later queries                           MariaDB: no
//	numbers and text in one column  error 42804   text                  refused
//	ORDER BY an expression          error 0A000   accepted              refused
//
// Under InnoDB, IN (… UNION …) cannot use an index of the outer table.
//
// # Dumps and stored routines
//
// Foreign keys that are declared under foreign_key_checks = 0 or PRAGMA foreign_keys = off take effect
// after the rows are loaded.
//
// A schema may declare functions, procedures and triggers, with or without DELIMITER. They are not executed, and a
// statement is refused if it could invoke one. The table lists what invokes each kind:
//
//	function                      a call by its name, even if a built-in function has that name too
//	function in a default         a write that uses the default
//	function in a check or index  a client's insert or update of the table
//	trigger                       its event on its table, including upserts, REPLACE, COPY, TRUNCATE
//	                              and foreign-key actions
//	event trigger                 later DDL in the schema
//
// A trigger affects only the setup statements after its creation; dump tools write a table's rows before its
// triggers. UPDATE OF, DROP TRIGGER and ALTER TABLE … DISABLE TRIGGER are respected, but WHEN is not. As on the
// servers, foreign-key actions fire no trigger under InnoDB, and SQLite's REPLACE fires no delete trigger on its own
// table.
//
// # Locks in PostgreSQL
//
// Row locks and unique checks:
//
//   - A sequential scan returns the most recently written rows last.
//   - An update takes FOR NO KEY UPDATE unless it changes the value of a unique key.
//   - After a wait, read committed follows a changed primary key, and skips a row that was deleted even if
//     its key is in use again.
//   - FOR KEY SHARE ignores an update, unless that was made under FOR UPDATE.
//   - A wait for one row acquires its tuple lock, and then the transaction ID of each conflicting holder.
//     Waiters are served in order; on the server, they race once the row has been updated.
//   - A unique check waits for any writer of the conflicting row. Above read committed, ON CONFLICT with a
//     row outside the snapshot raises 40001. At serializable, so can a duplicate key.
//
// Table and advisory locks:
//
//   - LOCK TABLE takes no snapshot. It conflicts with the table locks of queries, writes and foreign keys.
//   - A foreign-key check takes ROW SHARE on the other table when it runs, which may be at the commit or at SET
//     CONSTRAINTS. For an inserted null key or a replaced parent, it releases the lock at once. A referential action
//     takes ROW EXCLUSIVE on the child table, even if that has no such row.
//   - A statement's table lock costs one operation, and is taken only if some LOCK TABLE in the scripts could
//     conflict with it.
//   - A holder that requests another mode joins the queue ahead of the first waiter that it blocks. If that
//     waiter blocks it too, it gets 40P01 at once. As in PostgreSQL 15, NOWAIT and the pg_try_advisory functions
//     never overtake a waiter.
//
// # Other plans
//
// The lock order also depends on the plan for inserts from a query, foreign-key cascades, advisory locks in a select
// list and updates of a unique key. To decide whether PostgreSQL may choose a sequential scan, the simulator uses the
// server's default costs, and counts the inserts and deletes during the run.
//
// A schedule is replayed with one planner decision changed at a time, and with up to eight lock orders per statement.
// It gets a caveat if an error, a wait, a result or the final state differs. A long run is not replayed. It gets a
// caveat if another transaction requested one of a statement's rows while the statement was locking them, if a
// subquery that PostgreSQL may run repeatedly reached its LIMIT, or if several clients used a table whose access path
// depends on the plan.
//
// # Locks in InnoDB
//
//   - A statement locks and changes one row at a time, and writes its indexes in the order of their creation.
//   - Below repeatable read, an UPDATE that scans the table waits only for rows whose committed version
//     matches (a semi-consistent read). innodb_snapshot_isolation disables that at read committed.
//   - With innodb_snapshot_isolation, error 1020 also occurs below repeatable read, once a subquery of the
//     statement has read without locks.
//   - A deleted record can be locked until it is purged: 0.5 ms after the commit, or once no snapshot needs
//     it. Its locks then pass to the gap.
//
// # Access paths in InnoDB
//
// An index also serves a LIKE prefix. ORDER BY … DESC reads an index backwards, up to the record before the range.
// MIN and MAX read one end of an index if the conditions consist only of equalities on its preceding columns and
// bounds on the aggregated column.
//
// A fraction is rounded to search an integer column, so id = 59/2 locks as id = 30 does. MySQL first
// simplifies a comparison with a literal: id = 29.5 locks nothing, and id >= 29.5 locks as id > 29.
//
// On a table that starts with at most 100 rows, a locking statement counts the entries in each usable index range,
// and uses the smallest range. It scans the table's n rows instead if that range has more entries than:
//
//	MariaDB  (n + 14) / 6
//	MySQL    2 (n + 21) / 7; never for the equality of a SELECT
//
// These thresholds reproduce EXPLAIN on tables of 3 to 100 rows. A scan is chosen sooner if it yields the
// order of ORDER BY. On a larger table, a search that reads over a sixth of the rows through a secondary
// index gets a note.
//
// A derived table (a subquery in FROM, or a WITH query) is merged into the outer query, whose conditions then select
// an index. It is instead materialized, which locks all its rows once, if it has LIMIT, DISTINCT, UNION or
// aggregates. MySQL also materializes every derived table in an UPDATE or DELETE, and MariaDB every one that reads
// the target of an UPDATE. An outer FOR UPDATE does not lock a derived table's rows.
//
// A statement that selects the rows of a small table with a subquery may scan that table, and then gets a note:
//
//	                       MariaDB,                 MariaDB,              MySQL
//	                       UPDATE or DELETE         locking SELECT
//	id = (subquery)        scans if it reads a      index                 index
//	                       materialized table
//	id IN (subquery)       scans                    index                 index
//	id IN a materialized   scans                    scans up to           scans up to
//	table of m rows                                 max(6, 5m − 4) rows   max(6, 2.5m − 3) rows
//
// MariaDB plans an UPDATE like a SELECT if a subquery reads its target, other than through LIMIT or aggregates.
//
// LIMIT in the subquery of IN, ANY or ALL is error 1235, except inside a derived table. Under MySQL, a subquery
// outside a derived table that reads the target of an UPDATE, DELETE or INSERT … VALUES is error 1093. For INSERT, a
// table alias avoids that error.
//
// # Detection of the server
//
// Unless the parameter server is given, the SQL in the table below selects it. If there is evidence for both servers,
// a dump header takes precedence over a collation, and a collation over syntax. A tie selects MariaDB.
//
//	             MySQL 8.4                              MariaDB 10.11
//	dump header  -- Server version 8.…                  -- Server version …-MariaDB
//	collations   …_0900_…                               …uca1400_…, …_nopad_…
//	locking      FOR SHARE, FOR UPDATE OF               LOCK IN SHARE MODE with NOWAIT or SKIP LOCKED
//	writes       INSERT … AS new, VALUES ROW, WITH      RETURNING, VALUE(column)
//	             before UPDATE or DELETE, an alias
//	             in DELETE
//	queries      casts to JSON and REAL                 casts to INTEGER and VARCHAR, FETCH FIRST,
//	                                                    SQL_CACHE
//	variables    transaction_isolation, gtid_purged     tx_isolation
//	definitions  ENCRYPTION, COMPRESSION, ENFORCED,     sequences, the type UUID, PAGE_… options,
//	             indexes on expressions, some column    IF NOT EXISTS for indexes and columns
//	             attributes
package sql
