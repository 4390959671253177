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
