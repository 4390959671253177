question: How do geo-replicated databases perform as more transactions span home regions? (example)
source: "Ren, Li, Abadi: SLOG: Serializable, Low-latency, Geo-replicated Transactions. PVLDB 12(11), 2019"
setup: >
  An example on the paper's subject, not a reproduction. Eight AWS regions have 2 nodes and 10
  clients each. A transaction updates 10 rows of its client's region, or 5 of them and 5 of another
  region. calvin, slog and detock keep a copy of all rows in every region and replicate
  asynchronously, so they can lose commits with a region. spanner and cockroach replicate each
  shard synchronously in three regions, and batch their reads. docs/concepts/systems.md describes
  the deployment.
answer: >
  Without multi-home transactions, slog and detock commit within the region, and are over 3 times
  as fast as cockroach. Most of that is their weaker durability: with --full-replication sync, they
  lead it by about a fifth. When all transactions are multi-home, detock is about 1.5 times as fast
  as slog, which first sends them to the ordering region. calvin ignores homes, and leads from a
  share of 25% on. Its total hides that the two regions beside its log make over 80% of the commits,
  and that the farthest clients wait a quarter of a second.
figures: [throughput, latency]

protocol: [calvin, slog, detock, spanner, cockroach]
full-replication: async
conditional: # each design writes its log as it does alone
  - protocol=calvin => leader-sync=serial
  - protocol=slog => leader-sync=serial
  - protocol=detock => leader-sync=serial
  - protocol=spanner => leader-sync=parallel
  - protocol=cockroach => leader-sync=parallel
workload-param:
  multi-home: [0, 0.1, 0.25, 0.5, 1]

regions: eight-regions
ordering-zone: first
backoff-max: 100ms
shards: 16
nodes: 16
clients: 80
pipeline: true
distribution: zipfian
theta: 0.6
keys: 160_000
ops: 10
rmw: 1
param:
  calvin.epoch: 5ms
warmup: 2s
requests: 2500
seed: 1..3
