question: How do Janus and TAPIR respond to skew on three continents?
source: "Tiga's artifact: github.com/New-Consensus-Concurrency-Control/Tiga, commit fd4c389"
setup: >
  Tiga's microbenchmark at a twentieth of its load and rows. Three shards have a replica in each of
  three regions, and a quarter of the clients are in a fourth. A transaction modifies one row of
  each shard. TAPIR is the testbed's variant, which needs unanimous votes. It retries at once, and
  gives up after 21 attempts. One factor for all CPU times is fitted to Janus's peak throughput at
  theta 0.5. docs/evidence/validation.md has the errors.
answer: >
  At theta 0.5, janus commits nearly all of the load, while the retries of tapir saturate the CPUs.
  At 0.9 both are overloaded, but janus, which waits instead of aborting, stays far ahead.
figures: [throughput, latency]

protocol: [janus, tapir]
param:
  votes: unanimous
theta: [0.5, 0.7, 0.9]

# The round trips are inferred from the latencies of several protocols at the lowest load. The data only bound the one
# between Finland and Hong Kong.
network: "rtt:carolina=0.2/121/117/201;finland=121/0.2/216/280;brazil=117/216/0.2/302;hong-kong=201/280/302/0.2"
nodes: 12 # each replica has its own, and those of Hong Kong are idle
shards: 3
replicas: 3
leaders: carolina # puts the other replicas in the two nearest regions

# Three times the defaults, for a twentieth of the load.
cpus: 1
cpu-op: exp:30us
cpu-commit: exp:60us
cpu-check: 9us
cpu-step: 300ns
cpu-message: 15us

# With a twentieth of the load and of the rows, row n is about as busy as the real row 20n.
distribution: zipfian
keys: 150_000
ops: 3
rmw: 1
pipeline: true
workload-param:
  txn-shards: 3
  value-bytes: 8

# Eight proxies each send 8,000 requests per second. The source of their limit on open requests is not published.
# Little's law gives about 5,000 each.
rate: 3200
clients: 2000
max-open: 2000
retry: immediate
max-attempts: 21
warmup: 3s
duration: 8s
