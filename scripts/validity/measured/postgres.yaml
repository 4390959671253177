# PostgreSQL's two lock policies under contention: scripts/measure postgres --spec postgres.yaml
#
# A client locks with SELECT FOR UPDATE, and either NOWAIT (predicted by 2pl-nowait) or a lock_timeout (postgres). It
# runs PREPARE TRANSACTION and COMMIT PREPARED itself. The model's coordinator is a shard, so its latency is equal, but
# the other shards hold their locks for one more message delay.
#
# Cells that were off by more than 15% in throughput or 5 points in abort rate were measured again with more seeds.
# etcd.yaml describes the other conditions of runs.csv.
protocol: [2pl-nowait, postgres]
param:
  postgres.lock_timeout: 500ms
clients: [8, 32]
distribution: [uniform, zipfian]
retry: [immediate, exponential]

keys: 1000
ops: 4
rmw: 1
workload-param:
  value-bytes: 100
backoff: 10ms
backoff-max: 1s
