question: How does the write ratio affect throughput in a distributed database? (example)
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  An example based on the paper's settings, not a reproduction. There are 8 servers instead of 16.
  Each has 1 CPU, 80,000 rows and 50 clients instead of 4 threads, 16.8 million rows and 10,000 open
  transactions. As in the authors' testbed, Deneva, a server starts a new transaction only when it
  is idle. The workload follows Deneva's scripts: 10 accesses, theta 0.6. The authors vary the share
  of update transactions, and this study the share of writes; the end points are the same. Keys are
  Zipfian within each partition. Backoff is 10 to 500 ms, epochs last 5 ms, and nothing is logged or
  replicated. CPU costs are uncalibrated, and occ replaces the paper's optimistic protocol, MaaT.
  docs/reference/workloads.md lists the other differences.
answer: >
  Writing half of the rows costs 2pl-nowait about a third of its read-only throughput, mvto about
  half, and calvin about 55%. The losses reflect CPU cost rather than conflicts: the CPUs are
  saturated, and the losses are about as large without skew.
figures: [throughput, aborts]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
rmw: [0, 0.1, 0.25, 0.5]

logic: node
admission: idle-cpu
distribution: zipfian
theta: 0.6
keys: 640_000
ops: 10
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
warmup: 300ms
requests: 6000
seed: 1..2
