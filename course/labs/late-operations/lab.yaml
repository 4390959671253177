question: T1 accesses a row after the younger T2 has. Which protocols abort T1?
why: >-
  Timestamp ordering (TO) rejects any conflicting operation that arrives out of timestamp order.
  The Thomas write rule skips an obsolete write instead. Multiversion TO also serves a late read
  from an older version. Optimistic concurrency control (OCC) checks only at commit: validation
  fails if T1 read a row written by a transaction that committed after T1 began.
columns:
  - {name: basic TO, protocol: to}
  - {name: Thomas write rule, protocol: to-thomas}
  - {name: multiversion TO, protocol: mvto}
  - {name: OCC, protocol: occ}
cases:
  - {name: read after write, schedule: "b1 b2 w2(x) c2 r1(x) c1"}
  - {name: write after read, schedule: "b1 b2 r2(x) c2 w1(x) c1"}
  - {name: write after write, schedule: "b1 b2 w2(x) c2 w1(x) c1"}
tables:
  - values: [aborts]
  - title: "The three phases of T1 under OCC:"
    values:
      - read-phase T1 as 1. read phase
      - validation-phase T1 as 2. validation
      - write-phase T1 as 3. write phase
predict:
  question: Which protocol lets T1 commit after its late read?
  setup: T1 begins before T2. T2 writes x and commits, and only then does T1 read x.
  answers:
    - text: Basic timestamp ordering
      verdict: Basic timestamp ordering lets T1 commit after its late read.
      when: {"read after write, basic TO": [aborts = none]}
    - text: The Thomas write rule
      verdict: The Thomas write rule lets T1 commit after its late read.
      when: {"read after write, Thomas write rule": [aborts = none]}
    - text: Optimistic concurrency control
      verdict: Optimistic concurrency control lets T1 commit after its late read.
      when: {"read after write, OCC": [aborts = none]}
    - text: Multiversion timestamp ordering
      verdict: Multiversion timestamp ordering lets T1 commit after its late read.
      when: {"read after write, multiversion TO": [aborts = none]}
