question: How does network latency between servers affect throughput?
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  Reduced scale: 2 servers, as published. Each has 1 CPU, 80,000 rows and 50 clients instead of 4
  threads, 16.8 million rows and 10,000 open transactions. The workload follows the scripts of the
  authors' testbed, Deneva: 10 accesses, theta 0.6; half of the transactions are read-only, and
  the others write half of their rows. Keys are Zipfian within each partition. Backoff is 10 to
  500 ms, epochs last 5 ms, and nothing is logged or replicated. Not a reproduction: CPU costs are
  uncalibrated, scheduling differs, and occ replaces the paper's optimistic protocol, MaaT.
  docs/experiments.md has the results at larger scales.
answer: >
  It depends on the load. With 50 clients per server, a 10 ms delay costs 2pl-nowait 90% of its
  throughput and calvin about 55%. This does not hold at the published load: 10,000 clients per
  server keep the CPUs saturated, and the delay costs almost nothing. The paper's throughput
  values have not been compared.
figures: [throughput, latency]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
network: [0s, 100us, 1ms, 10ms, 50ms]

logic: node
distribution: zipfian
theta: 0.6
keys: 160_000
ops: 10
classes: "update:1:read=0.5,rmw=0.5; read:1:read=1"
workload-param:
  txn-shards: 2
replication: none
fsync: 0s
disk-bandwidth: 0
shards: 2
machines: 2
cpus: 1
param:
  calvin.epoch: 5ms
retry: exponential
backoff: 10ms
backoff-max: 500ms
clients: 100
warmup: 4s
requests: 6000
seed: 1..2
