# Many deadlocks, to examine the model: scripts/measure postgres --spec starvation-development.yaml --jobs 12
classes:
  - short:4:ops=2,update=1;long:1:ops=8,update=1
  - short:4:ops=2,rmw=1;long:1:ops=8,rmw=1
distribution: [uniform, zipfian]
seed: 1..6

protocol: postgres
param:
  postgres.deadlock_timeout: 200ms
keys: 100
workload-param:
  value-bytes: 100
clients: 16
network: 10ms
starvation-after: 2500ms
duration: 170s
warmup: 20s
shards: 1
retry: exponential
backoff: 10ms
backoff-max: 200ms
