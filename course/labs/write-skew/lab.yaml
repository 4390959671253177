question: >-
  At least one administrator must stay on duty. Two each check that the other is on duty, then
  sign off. Is anyone left?
why: |-
  Each transaction writes a row that the other has read, but they write different rows. Snapshot
  isolation (PostgreSQL's repeatable read) checks only for write-write conflicts, so both commit:
  write skew.

  Serializable detects the read-write dependencies and aborts one. At read committed, either lock
  the rows read, so that B sees A's change and stays on duty, or materialize the conflict in a
  counter row with a CHECK constraint.
show: select count(*) as on_duty from admins where active
cases:
  - name: repeatable read
    steps: plain.sql
    param: {default_transaction_isolation: repeatable read}
  - {name: serializable, steps: plain.sql, param: {default_transaction_isolation: serializable}}
  - {name: select for update, steps: lock.sql}
  - {name: counter row, steps: rule.sql}
tables:
  - values: [show on_duty as on duty, waits, errors]
predict:
  question: Is anyone left on duty?
  setup: >-
    At least one of two administrators must stay on duty. Each checks that the other is on duty and
    then signs off, at repeatable read.
  answers:
    - text: No, both sign off
      verdict: At repeatable read, both transactions commit, and no one is left on duty.
      when: {repeatable read: [show on_duty = 0]}
    - text: Yes, B waits for A and stays
      verdict: At repeatable read, B waits for A and stays on duty.
      when: {repeatable read: [show on_duty = 1, waits != none, errors = none]}
    - text: Yes, B is aborted
      verdict: At repeatable read, one transaction is aborted, so someone stays on duty.
      when: {repeatable read: [show on_duty = 1, errors != none]}
