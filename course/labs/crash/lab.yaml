question: >-
  Ann has 5000 and sends Bob 1000 twice. The server crashes between the debit and the credit of
  the second transfer. What does recovery restore?
why: |-
  The crash erases the server's memory. On restart, recovery replays (redoes) the commit records
  in the log, so the first transfer survives: durability. In autocommit mode the second debit has
  its own commit record, and 1000 disappears. An unfinished transaction has none and leaves no
  trace: atomicity.

  The simulator logs writes only at commit (deferred update), so recovery needs no undo pass.
run:
  replication: raft
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  schema: wallets.sql
  clients: "1"
  per-client: "2"
  max-attempts: "1"
show: >-
  select (select balance from wallets where owner = 'ann') as ann,
  (select balance from wallets where owner = 'bob') as bob,
  (select sum(balance) from wallets) as total
cases:
  - {name: "transaction, no crash", run: {sql: transaction.sql}}
  - {name: "transaction, crash", run: {sql: transaction.sql, crash: n1@150ms+100ms}}
  - {name: "autocommit, crash", run: {sql: alone.sql, crash: n1@150ms+100ms}}
tables:
  - values: ["log as log records (owner, new balance)"]
  - title: "Final balances, after any recovery:"
    values: [show ann as Ann, show bob as Bob, show total as total, aborts as interrupted transfers]
predict:
  question: What do Ann and Bob have after recovery?
  setup: >-
    Ann has 5000 and sends Bob 1000 twice, in two transactions. The server crashes between the debit
    and the credit of the second one.
  answers:
    - text: Ann 5000, Bob 0
      verdict: The crash loses both transactions.
      when: {"transaction, crash": [show ann = 5000, show bob = 0]}
    - text: Ann 4000, Bob 1000
      verdict: Recovery restores the committed transaction, and nothing of the other.
      when: {"transaction, crash": [show ann = 4000, show bob = 1000]}
    - text: Ann 3000, Bob 1000
      verdict: Recovery keeps half of the second transaction, so money disappears.
      when: {"transaction, crash": [show ann = 3000, show bob = 1000]}
    - text: Ann 3000, Bob 2000
      verdict: Recovery completes the second transaction.
      when: {"transaction, crash": [show ann = 3000, show bob = 2000]}
