# The workload of docs/guides/nightly.md: three protocols, with and without skew, on five seeds.
version: 0.13.0
protocol: [2pl, to, occ]
distribution: [uniform, zipfian]
replication: quorum
seed: 1..5
