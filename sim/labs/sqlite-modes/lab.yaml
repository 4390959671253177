question: Two connections share a SQLite database. Which reads and writes can overlap?
why: >-
  SQLite allows one writer at a time. After a plain (deferred) BEGIN, the second writer fails in
  mid-transaction. With BEGIN IMMEDIATE it fails before doing any work, or waits there if
  busy_timeout is set. With a rollback journal, an open reader also prevents a writer's COMMIT.
  With a write-ahead log (WAL) the writer commits, and the reader keeps its snapshot.
columns:
  - {name: rollback journal, protocol: sqlite, param: {journal_mode: delete}}
  - {name: WAL, protocol: sqlite, param: {journal_mode: wal}}
cases:
  - {name: "two writers, deferred", steps: deferred.sql}
  - {name: "two writers, immediate", steps: immediate.sql}
  - {name: reader and writer, steps: reader.sql}
tables:
  - values: [errors, failed as failed statement]
