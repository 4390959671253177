# The data and the load grow with the cluster.
together: [nodes, shards, keys, clients]
nodes: [2, 4, 8, 16]
shards: [2, 4, 8, 16]
keys: [4000, 8000, 16000, 32000]
clients: [8, 16, 32, 64]
protocol: [2pl, occ]
distribution: uniform
replication: none
workload-param:
  txn-shards: 2
