# The experiment of docs/guides/paper.md.
version: 0.6.0
question: Which protocol tolerates skew best when transactions span shards?
protocol: [2pl, 2pl-woundwait, occ, mvto]
distribution: zipfian
theta: [0, 0.6, 0.9]
workload-param:
  txn-shards: 2
clients: 24
seed: 1..5
figures: [throughput, aborts, latency]
