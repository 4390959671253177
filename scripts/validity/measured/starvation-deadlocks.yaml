# Starvation by deadlocks, held out: scripts/measure postgres --spec starvation-deadlocks.yaml --jobs 16
#
# Deadlocks come from locking rows in random order at read committed, with UPDATE alone or after SELECT FOR UPDATE.
# starvation-restarts.yaml describes the machine.
classes:
  - short:4:ops=2,update=1;long:1:ops=10,update=1
  - short:4:ops=2,rmw=1;long:1:ops=10,rmw=1
param:
  postgres.deadlock_timeout: [800ms, 4s]
seed: 1..4

protocol: postgres
keys: 300
distribution: zipfian
theta: 0.5
workload-param:
  value-bytes: 100
clients: 12
network: 40ms
starvation-after: 10s
duration: 620s
warmup: 60s
shards: 1
retry: exponential
backoff: 40ms
backoff-max: 800ms
