question: Which anomalies does each PostgreSQL isolation level allow?
why: |-
  A dirty read sees uncommitted data. A non-repeatable read (the one-row case of read skew) sees a
  row change between two reads, and a phantom sees the set of matching rows change. A lost update
  overwrites a concurrent write. In write skew, two transactions each update a different row that
  the other has read.

  Error 40001 (serialization failure) prevents the anomaly by aborting one transaction, which the
  application must retry. PostgreSQL's repeatable read is snapshot isolation, so it also prevents
  phantom reads.
source: PostgreSQL 17 (see docs/evidence/simulator.md)
columns:
  - {name: read committed, protocol: postgres, param: {default_transaction_isolation: read committed}}
  - {name: repeatable read, protocol: postgres, param: {default_transaction_isolation: repeatable read}}
  - {name: serializable, protocol: postgres, param: {default_transaction_isolation: serializable}}
brief: true
cases:
  - {name: dirty read, steps: dirty-read.sql, measured: [prevented, prevented, prevented]}
  - {name: non-repeatable read, steps: non-repeatable-read.sql, measured: [happens, prevented, prevented]}
  - {name: phantom, steps: phantom.sql, measured: [happens, prevented, prevented]}
  - {name: lost update, steps: lost-update.sql, measured: [happens, error 40001, error 40001]}
  - {name: write skew, steps: write-skew.sql, measured: [happens, happens, error 40001]}
predict:
  question: Which anomaly does repeatable read allow?
  setup: >-
    Two transactions try to cause each of five anomalies, at each of PostgreSQL's three isolation
    levels.
  answers:
    - text: Phantoms
      verdict: PostgreSQL's repeatable read allows phantoms.
      when: {"phantom, repeatable read": [anomalies != none]}
    - text: Lost updates
      verdict: PostgreSQL's repeatable read allows lost updates.
      when: {"lost update, repeatable read": [anomalies != none]}
    - text: Write skew
      verdict: PostgreSQL's repeatable read allows write skew.
      when: {"write skew, repeatable read": [anomalies != none]}
    - text: None of these
      verdict: PostgreSQL's repeatable read prevents phantoms, lost updates and write skew.
      when:
        phantom, repeatable read: [anomalies = none]
        lost update, repeatable read: [anomalies = none]
        write skew, repeatable read: [anomalies = none]
