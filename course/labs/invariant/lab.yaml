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
predict:
  question: Which faulty transfer does the database reject?
  setup: >-
    Three wallets hold 6500 in total, and the table has CHECK (balance >= 0). One transfer debits
    700 but credits 70, and another overdraws a wallet.
  answers:
    - text: Both
      verdict: The database rejects both faulty transfers.
      when: {wrong amount: [errors != none], overdraft: [errors != none]}
    - text: Only the overdraft
      verdict: The database rejects the overdraft, but accepts the wrong amount.
      when: {wrong amount: [errors = none], overdraft: [errors != none]}
    - text: Only the wrong amount
      verdict: The database rejects the wrong amount, but accepts the overdraft.
      when: {wrong amount: [errors != none], overdraft: [errors = none]}
    - text: Neither
      verdict: The database accepts both faulty transfers.
      when: {wrong amount: [errors = none], overdraft: [errors = none]}
