# Two deadlock victim policies at two levels of skew: four runs.
version: 0.13.0
protocol: 2pl
param:
  2pl.victim: [oldest, youngest]
distribution: zipfian
theta: [0.6, 0.9]
replication: quorum
