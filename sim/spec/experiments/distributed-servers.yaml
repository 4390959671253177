question: How does throughput scale with the number of servers? (example)
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  An example based on the paper's settings, not a reproduction. There are up to 16 servers instead
  of 64. Each has 1 CPU, 80,000 rows and 50 clients instead of 4 threads, 16.8 million rows and
  10,000 open transactions. As in the authors' testbed, Deneva, a server starts a new transaction
  only when it is idle. The workload follows Deneva's scripts: 10 accesses, theta 0.6; half of the
  transactions are read-only, and the others write half of their rows. Keys are Zipfian within each
  partition. Backoff is 10 to 500 ms, epochs last 5 ms, and nothing is logged or replicated. CPU
  costs are uncalibrated, and occ replaces the paper's optimistic protocol, MaaT.
  docs/reference/workloads.md lists the other differences.
answer: >
  Sublinearly, because each transaction touches more servers, and so needs more messages, as the
  cluster grows. 2pl-nowait is no faster on two servers than on one. The speedup on 16 servers is
  about 3.5 for calvin, 4 for 2pl-nowait and 5 for mvto. The CPUs are the bottleneck, so the
  values reflect the simulator's CPU costs rather than conflicts.
figures: [throughput, latency]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
# Each server adds a partition, rows and transactions.
together: [nodes, shards, keys, clients, requests, txn-shards]
nodes: [1, 2, 4, 8, 16]
shards: [1, 2, 4, 8, 16]
keys: [80_000, 160_000, 320_000, 640_000, 1_280_000]
clients: [50, 100, 200, 400, 800]
requests: [1500, 3000, 6000, 12_000, 24_000]
workload-param:
  txn-shards: [1, 2, 4, 6, 8]

logic: node
admission: idle-cpu
distribution: zipfian
theta: 0.6
ops: 10
classes: "update:1:read=0.5,rmw=0.5; read:1:read=1"
replication: none
fsync: 0s
disk-bandwidth: 0
cpus: 1
param:
  calvin.epoch: 5ms
retry: exponential
backoff: 10ms
backoff-max: 500ms
warmup: 300ms
seed: 1..2
