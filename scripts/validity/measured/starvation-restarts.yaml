# Starvation by restarts, held out: scripts/measure postgres --spec starvation-restarts.yaml --jobs 4
protocol: [2pl-nowait, postgres]
keys: [150, 300]
seed: 1..5

param:
  postgres.default_transaction_isolation: repeatable read
classes: short:4:ops=2,read=0.25,update=0.75;long:1:ops=10,read=0.25,update=0.75
distribution: uniform
workload-param:
  value-bytes: 100
  order: by-key # avoids deadlocks
clients: 12
network: 10ms
starvation-after: 1s
duration: 70s
warmup: 10s
shards: 1
retry: exponential
backoff: 10ms
backoff-max: 200ms
