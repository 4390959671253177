# Starvation by restarts, held out: scripts/measure postgres --spec starvation-restarts.yaml --jobs 12
#
# Restarts come from NOWAIT locks (predicted by 2pl-nowait), or from serialization failures at repeatable read.
#
# Each run of this spec and of starvation-deadlocks.yaml had its own server, with its data in tmpfs. Up to 28 ran at
# once, under nice -n -15, on two CPUs that were 97% busy, mostly with other work. The delays are long to make that
# matter less. The set starvation-disturbed has the same workloads at 10 ms, with timeouts and thresholds in proportion.
# There the median latency of short transactions, which is mostly round trips, is 11% to 67% above the prediction.
#
# The starvation thresholds are only 5 to 40 times the latency without contention, so that enough requests starve.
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
