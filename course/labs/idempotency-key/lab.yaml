question: >-
  A payment of 100 commits, the reply is lost, and the client sends the request again. Is it paid
  twice?
why: >-
  An idempotency key identifies the request. It is inserted under a unique constraint in the same
  transaction as the payment, so a duplicate request fails and rolls back. The client treats that
  error as confirmation of the payment.
show: select 5000 - balance as paid from wallets where owner = 'ann'
cases:
  - {name: idempotency key, steps: key.sql}
  - {name: no key, steps: plain.sql}
tables:
  - values: [show paid as amount paid, errors]
predict:
  question: What happens to the repeated payment?
  setup: >-
    A payment inserts its idempotency key as a primary key, moves 100 and commits. The reply is
    lost, so the client sends the same request again.
  answers:
    - text: It fails and pays nothing
      verdict: With the key, the repeated request fails, and the payment is made once.
      when: {idempotency key: [show paid = 100, errors != none]}
    - text: It succeeds without paying
      verdict: With the key, the repeated request succeeds and has no effect.
      when: {idempotency key: [show paid = 100, errors = none]}
    - text: Its insert fails, but it pays
      verdict: The duplicate key is rejected, but the payment is made twice.
      when: {idempotency key: [show paid = 200, errors != none]}
    - text: It pays again, with no error
      verdict: The payment is made twice in spite of the key.
      when: {idempotency key: [show paid = 200, errors = none]}
