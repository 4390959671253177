question: How does Zipfian skew affect throughput in a distributed database?
source: "Harding, Van Aken, Pavlo, Stonebraker: An Evaluation of Distributed Concurrency Control. PVLDB 10(5), 2017"
setup: >
  Reduced scale: 8 servers instead of 16. Each has 1 CPU, 80,000 rows and 50 clients instead of 4
  threads, 16.8 million rows and 10,000 open transactions. The workload follows the scripts of the
  authors' testbed, Deneva: 10 accesses; half of the transactions are read-only, and the others
  write half of their rows. Keys are Zipfian within each partition. Backoff is 10 to 500 ms,
  epochs last 5 ms, and nothing is logged or replicated. Not a reproduction: CPU costs are
  uncalibrated, scheduling differs, and occ replaces the paper's optimistic protocol, MaaT.
  docs/experiments.md has the results at larger scales.
answer: >
  It depends on the load. With 50 clients per server, theta 0.9 costs 2pl-nowait and mvto 35 to
  40% of their throughput without skew, and calvin under 5%; mvto still outperforms calvin. The
  size of these losses does not hold at the published load: with 10,000 clients on each of 2
  servers, 2pl-nowait collapses and calvin does not. On 16 servers the ranking is not established.
  The paper's throughput values have not been compared.
figures: [throughput, aborts]

protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ, calvin]
theta: [0, 0.4, 0.6, 0.8, 0.9]

logic: node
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
machines: 8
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
