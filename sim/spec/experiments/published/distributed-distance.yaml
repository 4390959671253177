# End points of distributed-distance on the published cluster and load. An example based on the
# paper's settings, with uncalibrated CPU costs. Results: docs/evidence/validation.md.
protocol: [2pl-nowait, calvin]
network: [0s, 10ms, 50ms]

machines: 2
shards: 2
keys: 33_554_432
clients: 20_000
theta: 0.6
ops: 10
classes: "update:1:read=0.5,rmw=0.5; read:1:read=1"
workload-param:
  txn-shards: 2
warmup: 6s
duration: 16s

logic: node
admission: idle-cpu
distribution: zipfian
cpus: 4
replication: none
fsync: 0s
disk-bandwidth: 0
param:
  calvin.epoch: 5ms
retry: exponential
backoff: 10ms
backoff-max: 500ms
seed: 1
