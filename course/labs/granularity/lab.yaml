question: >-
  When is it better to lock rows, lock the whole table, or escalate from row locks to a table
  lock?
why: |-
  A table lock saves the CPU cost of many row locks, but it serializes writers. Escalation starts
  with row locks and, here after 20, replaces them with a table lock if one can be granted
  immediately.

  To mix both levels, a transaction takes an intention lock on the table before it locks a row: IS
  to read, IX to write. SIX reads the whole table and writes some rows. Two transactions can hold
  modes marked yes at the same time.
columns:
  - {name: row locks, protocol: 2pl, param: {granularity: row}}
  - {name: table lock, protocol: 2pl, param: {granularity: table}}
  - {name: escalation, protocol: 2pl, param: {granularity: auto, escalate-after: "20"}}
run:
  replication: none
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  cpus: "1"
  distribution: uniform
  clients: "20"
  per-client: "10"
cases:
  - {name: write 4 rows, run: {ops: "4", update: "1"}}
  - {name: read 100 rows, run: {ops: "100", read: "1"}}
lock-matrix: true
tables:
  - values: [commits, waits as lock waits, escalations, throughput as throughput (txn/s)]
predict:
  question: When is a table lock faster than row locks?
  setup: >-
    20 clients share one CPU. In one case each transaction writes 4 rows of a large table, and in
    the other it reads 100.
  answers:
    - text: In neither case
      verdict: Row locks are faster for both the short writers and the long readers.
      when:
        write 4 rows, row locks: ["throughput > write 4 rows, table lock"]
        read 100 rows, row locks: ["throughput > read 100 rows, table lock"]
    - text: For the writers
      verdict: A table lock is faster for the short writers, and slower for the long readers.
      when:
        write 4 rows, row locks: ["throughput < write 4 rows, table lock"]
        read 100 rows, row locks: ["throughput > read 100 rows, table lock"]
    - text: For the readers
      verdict: A table lock is faster for the long readers, and slower for the short writers.
      when:
        write 4 rows, row locks: ["throughput > write 4 rows, table lock"]
        read 100 rows, row locks: ["throughput < read 100 rows, table lock"]
    - text: In both cases
      verdict: A table lock is faster for both the short writers and the long readers.
      when:
        write 4 rows, row locks: ["throughput < write 4 rows, table lock"]
        read 100 rows, row locks: ["throughput < read 100 rows, table lock"]
