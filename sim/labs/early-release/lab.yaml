question: >-
  Session A moves 100 between two accounts while B reads both balances. Do B's reads add up to the
  true total of 3000?
why: >-
  Read committed holds no read lock between statements, so B sees one balance from before the
  transfer and one from after it: read skew, with a total of 3100. Two-phase locking (2PL)
  releases no lock until it has acquired all of them, so the transfer waits and B's total is
  correct.
cases:
  - {name: read committed, protocol: rc, steps: sum.sql, saw: B}
  - {name: strict 2PL, protocol: 2pl, steps: sum.sql, saw: B}
tables:
  - values: [reads B as B reads, waits, anomalies]
