question: >-
  Accounts 1 and 2 hold 5000 and 3000. A transfers 500 from 1 to 2 while B transfers 300 from 2 to
  1. Do both commit?
why: >-
  In opposite order, each transaction holds the row lock that the other needs: a deadlock. The
  database aborts one (the victim), which the application must retry. If both update the accounts
  in the same order, one waits and both commit.
show: select balance from accounts order by id
cases:
  - {name: opposite order, steps: opposite.sql}
  - {name: same order, steps: ordered.sql}
tables:
  - values: [show balance as final balances, waits, errors]
predict:
  question: Do both transfers commit?
  setup: >-
    Accounts 1 and 2 hold 5000 and 3000. A transfers 500 from 1 to 2 while B transfers 300 from 2 to
    1.
  answers:
    - text: Yes, without waiting
      verdict: In opposite order, both transfers commit without waiting.
      when: {opposite order: ["show balance = 4800, 3200", waits = none]}
    - text: Yes, after one waits
      verdict: In opposite order, one transfer waits, and then both commit.
      when: {opposite order: ["show balance = 4800, 3200", waits != none]}
    - text: No, one is aborted
      verdict: In opposite order, the transfers deadlock, and one is aborted.
      when: {opposite order: [errors has deadlock]}
    - text: No, both wait forever
      verdict: In opposite order, the transfers wait for each other forever.
      when: {opposite order: ["show balance = 5000, 3000", errors = none]}
