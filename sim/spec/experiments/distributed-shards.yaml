question: How does the number of servers per transaction affect throughput? (example)
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  An example based on the paper's settings, not a reproduction. There are 8 servers instead of 16.
  Each has 1 CPU, 80,000 rows and 50 clients instead of 4 threads, 16.8 million rows and 10,000 open
  transactions. As in the authors' testbed, Deneva, a server starts a new transaction only when it
  is idle. The workload follows Deneva's scripts: 16 accesses, theta 0.6; half of the transactions
  are read-only, and the others write half of their rows. Keys are Zipfian within each partition.
  Backoff is 10 to 500 ms, epochs last 5 ms, and nothing is logged or replicated. CPU costs are
  uncalibrated, and occ replaces the paper's optimistic protocol, MaaT. docs/reference/workloads.md lists
  the other differences.
answer: >
  A second server per transaction halves the throughput of 2pl-nowait and mvto, because each remote
  operation needs a request and a reply. calvin exchanges its reads only once, and leads with 2
  servers per transaction; with free messages (--cpu-message 0s) it trails both. With 8 it falls
  behind them, because every server that writes must process the reads of all the others. Touching 8
  servers instead of 1 costs all three about 70% of their throughput. The CPUs are the bottleneck, so
  the values depend on the simulator's CPU costs.
figures: [throughput, latency]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]

logic: node
admission: idle-cpu
distribution: zipfian
theta: 0.6
keys: 640_000
ops: 16
classes: "update:1:read=0.5,rmw=0.5; read:1:read=1"
workload-param:
  txn-shards: [1, 2, 4, 8]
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
