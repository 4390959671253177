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
predict:
  question: Which total does B see at read committed?
  setup: >-
    Two accounts hold 1000 and 2000. B reads the first, A moves 100 from it to the second, and then
    B reads the second.
  answers:
    - text: 3000, because A waits
      verdict: At read committed, the transfer waits for B, whose total is correct.
      when: {read committed: ["reads B = 1000, then 2000", waits != none]}
    - text: 3000, without a wait
      verdict: At read committed, B sees both balances from before the transfer.
      when: {read committed: ["reads B = 1000, then 2000", waits = none]}
    - text: 2900
      verdict: At read committed, B misses the money that is in transit.
      when: {read committed: ["reads B = 900, then 2000"]}
    - text: 3100
      verdict: At read committed, B counts the transferred money twice.
      when: {read committed: ["reads B = 1000, then 2100"]}
