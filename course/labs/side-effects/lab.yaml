question: >-
  Each order sends a confirmation email, and its transaction is retried after a serialization
  failure. How many emails are sent?
why: >-
  A rollback cannot undo an external side effect, so a transaction that sends the email directly
  sends one per attempt. A test with one client hides the bug. A transactional outbox inserts the
  email as a row, for another process to send after commit. Aborted attempts leave no row, so
  there is one email per order.
run:
  replication: none
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  schema: shop.sql
  logic: node
show: select n as orders, (select count(*) from outbox) as emails from counter
cases:
  - {name: 8 concurrent clients, run: {sql: order.sql, clients: "8", per-client: "5"}}
  - {name: 1 client, run: {sql: order.sql, clients: "1", per-client: "40"}}
tables:
  - values:
      - show orders as orders
      - aborts as retries
      - attempts as emails sent directly
      - show emails as emails via outbox
predict:
  question: How many emails do 40 orders send?
  setup: >-
    Eight clients place orders. Each transaction sends a confirmation email directly, and is retried
    after a serialization failure.
  answers:
    - text: Exactly 40
      verdict: Sending directly produces one email for each order.
      when: {8 concurrent clients: [attempts = 40]}
    - text: A few more than 40
      verdict: Sending directly produces some duplicate emails.
      when: {8 concurrent clients: [attempts > 40, attempts < 61]}
    - text: Far more than 40
      verdict: Sending directly produces far more emails than there are orders.
      when: {8 concurrent clients: [attempts > 60]}
