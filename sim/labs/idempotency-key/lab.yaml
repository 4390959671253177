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
