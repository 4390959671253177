question: >-
  The wallets hold 6500 in total. One faulty transfer debits 700 but credits 70, and another
  overdraws a wallet. Which does the database reject?
why: >-
  The database enforces only declared constraints, here CHECK (balance >= 0). A constant total is
  an application invariant: a transaction that violates it still commits, at any isolation level.
cases:
  - {name: wrong amount, steps: slip.sql, saw: A}
  - {name: overdraft, steps: constraint.sql, saw: A}
tables:
  - values: [reads A as final total, errors]
