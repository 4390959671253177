# An experiment that compares two deadlock victim policies on short and long transactions.
question: How does the deadlock victim policy affect long transactions?
figures: [starvation, latency, throughput]
protocol: 2pl
param:
  2pl.victim: [youngest, oldest]
classes: short:9:ops=4;long:1:ops=40
distribution: zipfian
replication: quorum
seed: 1..3
