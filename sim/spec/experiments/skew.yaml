question: How does Zipfian skew affect throughput on a 64-core server?
source: "Yu, Bezerra, Pavlo, Devadas, Stonebraker: Staring into the Abyss: An Evaluation of Concurrency Control with One Thousand Cores. PVLDB 8(3), 2014"
setup: >
  Published scale (Fig. 11): 64 cores, 20 million rows, 16 accesses per transaction, half of them
  writes, and a restart delay of up to 100 us. 2pl combines deadlock detection with a 100 us lock
  timeout, like the paper's DL_DETECT. cpu-op is calibrated on one point, DL_DETECT without skew
  on 64 cores. Latches, cache coherence and timestamp allocation are not modelled.
answer: >
  Up to theta 0.6, skew costs under 3% of the throughput. At 0.9 every protocol loses about 90% or
  more, and occ and 2pl-waitdie have the highest throughput. From 0.8 on, to and mvto do not reach
  a steady state within the run. Only the calibration point has been compared with the paper's
  plot.
figures: [throughput, aborts]

protocol: [2pl, 2pl-nowait, 2pl-waitdie, to, mvto, occ]
param:
  2pl.lock-timeout: 100us
theta: [0, 0.4, 0.6, 0.7, 0.8, 0.9]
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
warmup: 40ms
duration: 80ms
seed: 1..3
