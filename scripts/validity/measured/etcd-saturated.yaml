# The same reads and writes in 2 to 9 requests: scripts/measure etcd --saturate --spec etcd-saturated.yaml
#
# The method is that of postgres-saturated.yaml, with --on 'ops=4 and clients=32'. The leader used only 66 to 93% of its
# CPU. Both followers ran on the clients' CPU, which was 66 to 91% busy.
protocol: etcd
ops: [2, 4, 8]
param:
  etcd.client: [txn, stm]
clients: [32, 64]
seed: [1, 2]

distribution: uniform
keys: 20000
rmw: 1
retry: immediate
workload-param:
  value-bytes: 100
duration: 3s
warmup: 1s
