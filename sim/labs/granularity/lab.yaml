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
