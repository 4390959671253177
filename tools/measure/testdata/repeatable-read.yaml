protocol: postgres
shards: 1
param:
  postgres.default_transaction_isolation: repeatable read
  postgres.deadlock_timeout: 5ms
