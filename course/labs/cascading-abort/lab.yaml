question: T2 reads a row that T1 has written but not committed. What happens to T2 if T1 aborts?
why: |-
  Basic two-phase locking (2PL) releases locks before commit, so T2 can read T1's uncommitted
  write. If T1 aborts, so must T2 and its own readers: a cascading abort. To keep the schedule
  recoverable, T2's commit waits for T1. Strict 2PL holds write locks until the end, so T2 waits
  at its read and nothing cascades.

  A transaction is active while it runs, partially committed once it requests commit, and
  committed when that is durable. It is failed when it cannot continue, and aborted once it is
  rolled back.
columns:
  - {name: basic 2PL, protocol: 2pl-basic, param: {recoverable: "true"}}
  - {name: strict 2PL, protocol: 2pl}
cases:
  - {name: T1 commits, schedule: "w1(x) r1(y) r2(x) w2(z) c2 c1"}
  - {name: T1 aborts, schedule: "w1(x) r1(y) r2(x) w2(z) c2 a1"}
  - {name: chain, schedule: "w1(x) r1(y) r2(x) w2(z) r2(y) r3(z) a1 c2 c3"}
tables:
  - values: [aborts as victims, states T2 as states of T2]
predict:
  question: If T1 aborts, must T2 abort too?
  setup: >-
    T1 writes x. T2 reads x and asks to commit, and then T1 aborts. This runs under basic and under
    strict two-phase locking (2PL).
  answers:
    - text: Under neither
      verdict: T2 commits under both kinds of 2PL, although T1 aborts.
      when: {"T1 aborts, basic 2PL": [commits has T2], "T1 aborts, strict 2PL": [commits has T2]}
    - text: Only under basic 2PL
      verdict: T1's abort cascades to T2 under basic 2PL, but not under strict 2PL.
      when: {"T1 aborts, basic 2PL": [aborts has T2], "T1 aborts, strict 2PL": [commits has T2]}
    - text: Only under strict 2PL
      verdict: T1's abort cascades to T2 under strict 2PL, but not under basic 2PL.
      when: {"T1 aborts, basic 2PL": [commits has T2], "T1 aborts, strict 2PL": [aborts has T2]}
    - text: Under both
      verdict: T1's abort cascades to T2 under both kinds of 2PL.
      when: {"T1 aborts, basic 2PL": [aborts has T2], "T1 aborts, strict 2PL": [aborts has T2]}
