question: >-
  Session A leaves a transaction open. Which sessions does it block, and how many old row versions
  must be retained?
why: >-
  Under two-phase locking (2PL), a long reader blocks writers. Under multiversion concurrency
  control (MVCC) it blocks no one, but every version replaced since its snapshot is retained. If
  the reader commits first, each update garbage-collects the previous old version. A long writer
  blocks other writers (C) under both, and readers (B) only under 2PL.
columns:
  - {name: MVCC, protocol: si}
  - {name: 2PL, protocol: 2pl}
cases:
  - {name: long reader, steps: read.sql, saw: A}
  - {name: short reader, steps: short.sql, saw: A}
  - {name: long writer, steps: write.sql, saw: B}
tables:
  - values: [old-versions as old versions (peak), waits]
predict:
  question: What does a long reader cost under MVCC?
  setup: >-
    A reads a row from its snapshot and leaves the transaction open. Meanwhile, B updates that row
    four times.
  answers:
    - text: Nothing
      verdict: Under MVCC, a long reader blocks no one and retains no old version.
      when: {"long reader, MVCC": [waits = none, old-versions = 0]}
    - text: B has to wait
      verdict: Under MVCC, a long reader blocks the writer.
      when: {"long reader, MVCC": [waits != none]}
    - text: One old version is kept
      verdict: Under MVCC, a long reader blocks no one, and retains only the version that it reads.
      when: {"long reader, MVCC": [waits = none, old-versions = 1]}
    - text: Four old versions are kept
      verdict: Under MVCC, a long reader blocks no one, but retains a version for each update.
      when: {"long reader, MVCC": [waits = none, old-versions = 4]}
