question: Do the protocols scale to hundreds of cores under high contention?
source: "Yu, Bezerra, Pavlo, Devadas, Stonebraker: Staring into the Abyss: An Evaluation of Concurrency Control with One Thousand Cores. PVLDB 8(3), 2014"
setup: >
  Up to 256 cores instead of 1,024, otherwise the published scale: theta 0.8, 20 million rows, 16
  accesses per transaction, half of them writes, and a restart delay of up to 100 us. 2pl combines
  deadlock detection with a 100 us lock timeout, like the paper's DL_DETECT. cpu-op is calibrated
  on one point, DL_DETECT without skew on 64 cores. Latches, cache coherence and timestamp
  allocation are not modelled.
answer: >
  No. The speedup on 256 cores is below 25, and 2pl, to and mvto are slower on 256 cores than on
  64. Throughput is still falling in several runs, so read it as an upper bound. The conclusion
  holds at 1,024 cores for the five protocols other than 2pl, which was not measured there
  (docs/experiments.md). The paper also finds that no protocol scales under high contention. The
  paper's throughput values have not been compared.
figures: [throughput, aborts]

protocol: [2pl, 2pl-nowait, 2pl-waitdie, to, mvto, occ]
param:
  2pl.lock-timeout: 100us
clients: [1, 4, 16, 64, 256]
theta: 0.8

distribution: zipfian
keys: 20_000_000
ops: 16
read: 0.5
rmw: 0.5
cpus: 0
cpu-op: 3.9us
cpu-commit: 1us
cpu-check: 150ns

# One node without a network or a log.
shards: 1
machines: 1
replication: none
network: 0s
fsync: 0s
disk-bandwidth: 0

retry: fixed
backoff: 100us
jitter: 1
warmup: 30ms
duration: 60ms
seed: 1..2
