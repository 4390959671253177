# many-clients at the published maximum of 1,024 cores. Results and limits: docs/experiments.md.
# 2pl is left out: its deadlock searches take too long to simulate with this many waiters.
protocol: [2pl-nowait, 2pl-waitdie, to, mvto, occ]
clients: 1024
theta: 0.8

distribution: zipfian
keys: 20_000_000
ops: 16
read: 0.5
rmw: 0.5
cpus: 0
cpu-op: 3.9us
cpu-commit: 1us
cpu-check: 150ns

# One node without a network or a log.
shards: 1
machines: 1
replication: none
network: 0s
fsync: 0s
disk-bandwidth: 0

retry: fixed
backoff: 100us
jitter: 1
warmup: 25ms
duration: 50ms
seed: 1
