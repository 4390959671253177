question: 20 customers try to buy the last item in stock at the same time. How many succeed?
why: >-
  If the application checks the stock with a SELECT, every customer can see the item before the
  first one buys it. A conditional UPDATE (WHERE qty > 0) locks the row and rechecks the condition
  after any wait, so exactly one succeeds.
run:
  replication: none
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  schema: shop.sql
  logic: node
  clients: "20"
  per-client: "1"
show: select qty, sold from stock
cases:
  - {name: "read, then write", run: {sql: read.sql}}
  - {name: conditional update, run: {sql: condition.sql}}
tables:
  - values: [commits as customers, show sold as items sold, show qty as stock left]
predict:
  question: How many customers buy the last item?
  setup: >-
    20 customers arrive at once. In a transaction at read committed, each checks the stock, thinks
    for 5 ms and buys if an item was left.
  answers:
    - text: Exactly one
      verdict: Even with a separate check, only one customer buys the item.
      when: {"read, then write": [show sold = 1]}
    - text: A few
      verdict: With a separate check, several customers buy the same item.
      when: {"read, then write": [show sold > 1, show sold < 20]}
    - text: All 20
      verdict: With a separate check, all 20 customers buy the same item.
      when: {"read, then write": [show sold = 20]}
