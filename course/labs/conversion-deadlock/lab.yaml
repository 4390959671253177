question: >-
  T1 and T2 both read a row and then write it, while T3 only reads it. Which lock mode avoids a
  deadlock?
why: >-
  With shared (S) locks, each writer must convert to an exclusive (X) lock, which conflicts with
  the other's S lock: a conversion deadlock. T2's wait completes the cycle, so T2 is aborted.
  Taking X at the read avoids this but also blocks the reader T3. An update (U) lock conflicts with
  U and X but not with S, so the writers queue and T3 proceeds.
cases:
  - {name: shared locks, protocol: 2pl, schedule: "r1(x) r3(x) c3 r2(x) w1(x) w2(x) c1 c2"}
  - {name: exclusive locks, protocol: 2pl, schedule: "u1(x) r3(x) c3 u2(x) w1(x) w2(x) c1 c2"}
  - name: update locks
    protocol: 2pl
    param: {update-lock: u}
    schedule: "u1(x) r3(x) c3 u2(x) w1(x) w2(x) c1 c2"
tables:
  - values: [waits, aborts, commits as commit order]
predict:
  question: Which lock mode neither deadlocks nor blocks T3?
  setup: >-
    T1 and T2 both read a row and then write it, while T3 only reads it. The cases differ in the
    lock that T1 and T2 take for their reads.
  answers:
    - text: Shared locks
      verdict: Shared locks cause no deadlock, and do not block the reader.
      when: {shared locks: [aborts = none, waits lacks T3 waits]}
    - text: Exclusive locks
      verdict: Exclusive locks avoid the deadlock without blocking the reader.
      when: {exclusive locks: [aborts = none, waits lacks T3 waits]}
    - text: Update locks
      verdict: Update locks avoid the deadlock without blocking the reader.
      when: {update locks: [aborts = none, waits lacks T3 waits]}
    - text: None of them
      verdict: Every lock mode either deadlocks or blocks the reader.
      when:
        shared locks: [aborts has deadlock]
        exclusive locks: [waits has T3 waits]
        update locks: [waits has T3 waits]
