question: >-
  From a stock of 10, A takes 2 and B takes 5. Neither holds a lock between its read and its
  write. Are 3 left?
why: |-
  With a version column (optimistic locking), each UPDATE requires the version that the client
  read, and increments it. B's stale update matches no row, so B reads again and retries. Without
  the check, B overwrites A's change: a lost update.

  Here the read and the write are separate transactions, so no isolation level prevents this, and
  the isolation check finds no anomaly.
show: select qty from stock
cases:
  - {name: version check, steps: version.sql}
  - {name: no check, steps: plain.sql}
tables:
  - values: [show qty as stock left, updated B as rows B updates]
predict:
  question: What does B's stale update do?
  setup: >-
    A and B both read a stock of 10 at version 3. A takes 2. Then B takes 5, with an UPDATE that
    requires version 3.
  answers:
    - text: It changes no row
      verdict: With the version check, B's stale update changes no row, and B has to retry.
      when: {version check: ["updated B = 0, then 1", errors = none]}
    - text: It overwrites A's change
      verdict: In spite of the version check, B overwrites A's change.
      when: {version check: [show qty = 5]}
    - text: It fails with an error
      verdict: With the version check, B's stale update fails with an error.
      when: {version check: [errors has B]}
