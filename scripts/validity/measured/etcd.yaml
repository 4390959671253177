# etcd's two clients under contention: scripts/measure etcd --spec etcd.yaml
#
# The runs of etcd and PostgreSQL in runs.csv had real fsync, and up to 13 ran at once on an otherwise idle machine. The
# development cells have one-way delays of 5 and 40 ms. A cell's confidence interval is by batch means if it has one
# run, and otherwise over its runs.
#
# etcd has pre-vote on, and after an error its clients ask all members for the leader. In the failover runs, of which
# four ran at once, kill is SIGKILL and pause is SIGSTOP.
#
# With 8 clients at 40 ms, Txn is about 10% faster than predicted. Its clients fall into step with the ReadIndex rounds,
# and less than a millisecond decides whether a read joins a round or waits for the next.
protocol: etcd
param:
  etcd.client: [txn, stm]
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
