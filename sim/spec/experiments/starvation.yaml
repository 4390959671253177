question: Which remedy for starvation shortens the latency tail, and at what cost? (example)
source: "Ye, Hwang, Chen, Yu: Polaris: Enabling Transaction Priority in Optimistic Concurrency Control. SIGMOD 2023"
setup: >
  An example based on the authors' settings, not a reproduction: 64 cores, theta 0.99 and 16
  accesses per transaction, half of them writes. The table size, CPU costs and restart delay of up
  to 1 ms are those of --spec skew; the authors use 100 million rows and 1 us. The remedies are
  exponential backoff up to 4 ms, priorities that rise with aborts (polaris) and priority by age
  (wound-wait). --metric p99.9 ranks them by the tail.
answer: >
  With the fixed delay, polaris cuts p99.9 from silo's 51 ms (95% CI: 35%) to 9.5 ms (2%), for
  about 6% less throughput. Wound-wait reaches 5.4 ms (6%), for 35% less. Exponential backoff
  does not shorten silo's tail, costs it 17% of its throughput, and lengthens the other two tails.
  Polaris starves under a tenth as many requests as silo, although more of them exceed 50 times
  the uncontended latency.
figures: [latency, starvation, throughput]

protocol: [silo, polaris, 2pl-woundwait]
retry: [fixed, exponential]
clients: 64

distribution: zipfian
theta: 0.99
keys: 20_000_000
ops: 16
read: 0.5
rmw: 0.5
cpus: 0
cpu-op: 3.9us
cpu-commit: 1us
cpu-check: 150ns
cpu-message: 0s

# One node without a network or a log.
shards: 1
nodes: 1
replication: none
network: 0s
fsync: 0s
disk-bandwidth: 0

backoff: 1ms
backoff-max: 4ms
jitter: 1
warmup: 100ms
duration: 600ms
seed: 1..3
