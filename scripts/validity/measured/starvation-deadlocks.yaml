# Starvation by deadlocks, held out: scripts/measure postgres --spec starvation-deadlocks.yaml --jobs 16
classes:
  - short:4:ops=2,update=1;long:1:ops=10,update=1
  - short:4:ops=2,rmw=1;long:1:ops=10,rmw=1
param:
  postgres.deadlock_timeout: [200ms, 1s]
seed: 1..8

protocol: postgres
keys: 300
distribution: zipfian
theta: 0.5
workload-param:
  value-bytes: 100
clients: 12
network: 10ms
starvation-after: 2500ms
duration: 260s
warmup: 20s
shards: 1
retry: exponential
backoff: 10ms
backoff-max: 200ms
