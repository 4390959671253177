question: How does Zipfian skew affect throughput in a distributed database? (example)
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  An example based on the paper's settings, not a reproduction. There are 8 servers instead of 16.
  Each has 1 CPU, 80,000 rows and 50 clients instead of 4 threads, 16.8 million rows and 10,000 open
  transactions. As in the authors' testbed, Deneva, a server starts a new transaction only when it
  is idle. The workload follows Deneva's scripts: 10 accesses; half of the transactions are
  read-only, and the others write half of their rows. Keys are Zipfian within each partition.
  Backoff is 10 to 500 ms, epochs last 5 ms, and nothing is logged or replicated. CPU costs are
  uncalibrated, and occ replaces the paper's optimistic protocol, MaaT. docs/reference/workloads.md lists
  the other differences.
answer: >
  Theta 0.6 costs 2pl-nowait under 2% of its throughput without skew. calvin, which does not abort,
  loses under 2% even at 0.9. Some runs with many aborts, such as those of 2pl-nowait at 0.8, are
  not in steady state, so the study does not rank the protocols at high skew.
figures: [throughput, aborts]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
theta: [0, 0.4, 0.6, 0.8, 0.9]

logic: node
admission: idle-cpu
distribution: zipfian
keys: 640_000
ops: 10
classes: "update:1:read=0.5,rmw=0.5; read:1:read=1"
workload-param:
  txn-shards: 6
replication: none
fsync: 0s
disk-bandwidth: 0
shards: 8
nodes: 8
cpus: 1
param:
  calvin.epoch: 5ms
retry: exponential
backoff: 10ms
backoff-max: 500ms
clients: 400
warmup: 1500ms
duration: 2500ms
seed: 1..2
