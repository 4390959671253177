question: How does network latency between servers affect throughput? (example)
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  An example based on the paper's settings, not a reproduction. There are 2 servers, as published.
  Each has 1 CPU, 80,000 rows and 50 clients instead of 4 threads, 16.8 million rows and 10,000 open
  transactions. As in the authors' testbed, Deneva, a server starts a new transaction only when it
  is idle. The workload follows Deneva's scripts: 10 accesses, theta 0.6; half of the transactions
  are read-only, and the others write half of their rows. Keys are Zipfian within each partition.
  Backoff is 10 to 500 ms, epochs last 5 ms, and nothing is logged or replicated. CPU costs are
  uncalibrated, and occ replaces the paper's optimistic protocol, MaaT. docs/reference/workloads.md lists
  the other differences.
answer: >
  With 50 clients per server, a 10 ms delay leaves the CPUs idle. It costs 2pl-nowait, which needs a
  round trip per remote operation, 90% of its throughput, and calvin about two thirds. The delay
  costs much less if there are enough clients to keep the CPUs busy, as at the published load
  (docs/evidence/validation.md). calvin leads even without a delay, because it spends less CPU
  time on messages.
figures: [throughput, latency]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
network: [0s, 100us, 1ms, 10ms, 50ms]

logic: node
admission: idle-cpu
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
nodes: 2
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
