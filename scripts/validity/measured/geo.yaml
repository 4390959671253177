# The settings that all rows of geo.csv share: simulate calibrate geo.csv --spec geo.yaml
regions: eight-regions
nodes: 32
shards: 32
replication: quorum
fsync: 850us
distribution: uniform
keys: 1000000000
ops: 10
update: 1
workload-param:
  multi-home: 0.5
  txn-shards: 2
  remote: 0.5
