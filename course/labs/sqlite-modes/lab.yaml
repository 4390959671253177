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
predict:
  question: Can a writer commit while a reader is open?
  setup: >-
    Two connections share a SQLite database, with a rollback journal or with a write-ahead log
    (WAL). A has read a row when B updates it and commits.
  answers:
    - text: In both modes
      verdict: A writer can commit beside an open reader in both journal modes.
      when:
        reader and writer, rollback journal: [failed = none]
        reader and writer, WAL: [failed = none]
    - text: Only with the journal
      verdict: A writer can commit beside an open reader only with a rollback journal.
      when:
        reader and writer, rollback journal: [failed = none]
        reader and writer, WAL: [failed = COMMIT]
    - text: Only with the WAL
      verdict: A writer can commit beside an open reader only with a write-ahead log.
      when:
        reader and writer, rollback journal: [failed = COMMIT]
        reader and writer, WAL: [failed = none]
    - text: In neither mode
      verdict: An open reader prevents a commit in both journal modes.
      when:
        reader and writer, rollback journal: [failed = COMMIT]
        reader and writer, WAL: [failed = COMMIT]
