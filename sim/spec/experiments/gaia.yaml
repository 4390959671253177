question: How do Calvin, SLOG and Detock scale with load on eight cloud regions?
source: "Gaia, a benchmark of geo-distributed databases: github.com/delftdata/Gaia, commit e51c3eb"
setup: >
  Gaia's scalability experiment with YCSB. Eight AWS regions have four servers with 16 vCPUs each,
  and a copy of all rows. A transaction writes 10 rows. Half of the transactions are multi-home and,
  independently, half use two partitions. cpu-sequence and cpu-schedule are fitted to the measured
  throughput with 1,000 clients per region, and fsync to the latency of one client. They describe
  the authors' implementation, not the designs. docs/evidence/validation.md has the errors. For Gaia's TPC-C
  deployment, add --workload tpcc --workload-param warehouses=1200; the costs were not fitted to it.
answer: >
  With 10 clients per region, detock is over twice as fast as calvin, and slog about 1.6 times,
  because their local transactions stay in one region. With 1,000, calvin's sequencers and the
  schedulers of the others are saturated, and both lead it by about 1.4 times.
figures: [throughput, latency]
rows:
  - Calvin = calvin full-replication=sync
  - SLOG = slog full-replication=async
  - Detock = detock full-replication=async

# Gaia's repository has the workload and the batching intervals, but not the configuration of its AWS runs. Its list of
# hosts has four servers in each region, and starts with eu-west-1, which is therefore the ordering region. The network
# is the median of three measurements, none of which is known to be from the day of the runs.
#
# calvin's synchronous replication on 5 replicas is fitted to its 55 txn/s with one client per region. async predicts
# about 270, because the clients beside the log would be fast, and the 7 acceptors of the source predict 51.
protocol: [calvin, slog, detock]
full-replication: [sync, async]
clients: [80, 800, 8000]
param:
  epoch: 5ms

regions: eight-regions
ordering-zone: first
backoff-max: 100ms
nodes: 32
shards: 32
replicas: 5 # of calvin's log; the other logs stay on the four nodes of their region
replication: quorum
cpus: 16
cpu-sequence: 123us
cpu-schedule: 40us
# With the default cpu-check, locks would be most of a scheduler's time, and multi-home transactions would cost too
# little more than local ones.
cpu-check: 100ns # an in-memory lock table, as in DBx1000
fsync: 800us # stands for fixed delays, since the systems write no log to disk

distribution: uniform
keys: 1_000_000_000
ops: 10
update: 1
workload-param:
  multi-home: 0.5
  txn-shards: 2
  remote: 0.5
warmup: 1s
requests: 16_000
