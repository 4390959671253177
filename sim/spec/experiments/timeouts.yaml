question: Which lock timeout gives the highest throughput?
source: "Yu, Bezerra, Pavlo, Devadas, Stonebraker: Staring into the Abyss: An Evaluation of Concurrency Control with One Thousand Cores. PVLDB 8(3), 2014"
setup: >
  Published scale (Fig. 5): 64 cores, theta 0.8, 20 million rows, 16 accesses per transaction,
  half of them writes, and a restart delay of up to 100 us. 2pl combines deadlock detection with a
  lock timeout, like the paper's DL_DETECT. cpu-op is calibrated on one point, DL_DETECT without
  skew on 64 cores. Latches, cache coherence and timestamp allocation are not modelled.
answer: >
  The paper's optimum at 100 us is not reproduced. Here, timeouts of 0 and 10 us are within 10% of
  each other. Relative to 10 us, 100 us costs about a sixth of the throughput, and 1 ms about 40%.
  docs/experiments.md lists both sets of values with the error.
figures: [throughput, aborts]

# 2pl-nowait is the timeout of 0: for 2pl, lock-timeout=0s means no timeout.
protocol: [2pl-nowait, 2pl]
param:
  2pl.lock-timeout: [1us, 10us, 100us, 1ms]
theta: 0.8
clients: 64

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
warmup: 50ms
duration: 150ms
seed: 1..5
