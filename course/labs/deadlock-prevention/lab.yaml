question: >-
  T1 is older than T2. When one requests a lock that the other holds, which one waits and which
  one aborts?
why: |-
  Wait-die: an older requester waits, and a younger one aborts (dies). Wound-wait: an older
  requester aborts (wounds) the holder and takes the lock as soon as the rollback releases it, and
  a younger one waits.

  Both allow waiting in only one direction of age, so no cycle can form, but both also abort
  transactions that were not deadlocked. Detection lets every requester wait and aborts only to
  break a cycle.
columns:
  - {name: wait-die, protocol: 2pl-waitdie}
  - {name: wound-wait, protocol: 2pl-woundwait}
  - {name: detection, protocol: 2pl}
cases:
  - {name: T1 requests, schedule: "b1 b2 w2(x) w1(x) c2 c1"}
  - {name: T2 requests, schedule: "b1 b2 w1(x) w2(x) c1 c2"}
  - {name: both request, schedule: "w1(x) w2(y) w1(y) w2(x) c1 c2"}
tables:
  - values: [waits, aborts]
predict:
  question: Under wound-wait, which transaction gives way?
  setup: T1 is older than T2, and requests a lock that T2 holds.
  answers:
    - text: T1 waits
      verdict: Under wound-wait, an older requester waits for the holder.
      when: {"T1 requests, wound-wait": [waits has T1 waits, aborts = none]}
    - text: T1 is aborted
      verdict: Under wound-wait, an older requester is aborted.
      when: {"T1 requests, wound-wait": [aborts has T1 (]}
    - text: T2 is aborted
      verdict: Under wound-wait, an older requester aborts the younger holder.
      when: {"T1 requests, wound-wait": [aborts has T2 (]}
