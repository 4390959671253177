# The experiment of docs/guides/paper.md.
version: 0.13.0
question: Does MVTO or wound-wait locking tolerate skew better?
protocol: [mvto, 2pl-woundwait]
distribution: zipfian
theta: 0..1.2:0.3
ops: 4
workload-param:
  txn-shards: 2
cpus: 1
replication: quorum
clients: peak
seed: 1..5
figures: [throughput, aborts, load-curve, time]
