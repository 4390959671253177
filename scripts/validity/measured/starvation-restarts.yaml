# Starvation by restarts, held out: scripts/measure postgres --spec starvation-restarts.yaml --jobs 12
protocol: [2pl-nowait, postgres]
keys: [150, 300]
seed: 1..3

param:
  postgres.default_transaction_isolation: repeatable read
classes: short:4:ops=2,read=0.25,update=0.75;long:1:ops=10,read=0.25,update=0.75
distribution: uniform
workload-param:
  value-bytes: 100
  order: by-key # avoids deadlocks
clients: 12
network: 80ms
starvation-after: 8s
duration: 560s
warmup: 80s
shards: 1
retry: exponential
backoff: 80ms
backoff-max: 1600ms
