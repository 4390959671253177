question: Two clerks try to sell the last seat on a flight at the same time. Is it sold twice?
why: >-
  At read committed, the result of a plain SELECT can be stale by the time of the write (a
  check-then-act race). SELECT FOR UPDATE makes B wait and then read 0 seats. A conditional UPDATE
  (WHERE seats > 0) rechecks its condition after the wait and changes no row. In both cases B
  knows not to sell.
show: select count(*) as sold from tickets
cases:
  - {name: "read, then write", steps: read.sql}
  - {name: select for update, steps: lock.sql}
  - {name: conditional update, steps: condition.sql}
tables:
  - values:
      - show sold as tickets sold
      - reads B as seats B sees
      - updated B as rows B updates
      - waits
predict:
  question: Is the last seat sold twice?
  setup: >-
    Two clerks each check that a seat is free and then sell it, in a transaction at read committed.
  answers:
    - text: "Yes"
      verdict: If both clerks read before they write, the seat is sold twice.
      when: {"read, then write": [show sold = 2]}
    - text: No, B sees no free seat
      verdict: The second clerk sees the first sale, so the seat is sold once.
      when: {"read, then write": [show sold = 1, reads B = 0]}
    - text: No, B gets an error
      verdict: The second sale fails, so the seat is sold once.
      when: {"read, then write": [show sold = 1, errors has B]}
