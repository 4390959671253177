question: 100 clients each add 1 to a counter, over 10 connections. Does it reach 100?
why: >-
  If a client reads the counter and writes it back, it can overwrite a concurrent increment: a
  lost update. A read committed transaction does not prevent this. SELECT FOR UPDATE and an atomic
  update (SET n = n + 1) make clients wait. The higher isolation levels and a version column
  (modelled by the protocol occ-version) detect the conflict and force a retry. Spreading the load
  over 10 rows reduces retries.
source: PostgreSQL 17 (see docs/evidence/simulator.md)
run:
  replication: none
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  schema: counter.sql
  logic: node
  clients: "100"
  per-client: "1"
  mpl: "10"
  mpl-keep: "true"
show: select sum(n) as n from counter
cases:
  - {name: autocommit, run: {sql: plain.sql}, measured: [below 100]}
  - {name: read committed, run: {sql: committed.sql}, measured: [below 100]}
  - {name: select for update, run: {sql: lock.sql}, measured: ["100"]}
  - {name: atomic update, run: {sql: atomic.sql}, measured: ["100"]}
  - {name: repeatable read, run: {sql: repeatable.sql}, measured: ["100"]}
  - {name: serializable, run: {sql: serializable.sql}, measured: ["100"]}
  - {name: version column, protocol: occ-version, run: {sql: committed.sql}}
  - {name: "version column, 10 rows", protocol: occ-version, run: {sql: ten.sql}}
tables:
  - values:
      - show n as final count
      - aborts as retries
      - throughput as throughput (txn/s)
      - measured as count on PostgreSQL
predict:
  question: Does the counter reach 100?
  setup: >-
    100 clients each read a counter, add 1 and write it back, in a transaction at read committed.
    They share 10 connections.
  answers:
    - text: Yes, without retries
      verdict: At read committed, no increment is lost or retried.
      when: {read committed: [show n = 100, aborts = 0]}
    - text: Yes, after retries
      verdict: At read committed, conflicting increments are retried, and none is lost.
      when: {read committed: [show n = 100, aborts > 0]}
    - text: No, a few updates are lost
      verdict: At read committed, some of the increments are lost.
      when: {read committed: [show n > 49, show n < 100]}
    - text: No, most updates are lost
      verdict: At read committed, most of the increments are lost.
      when: {read committed: [show n < 50]}
