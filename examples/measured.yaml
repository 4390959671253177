# The server and workload of measured.csv, with a first guess of the CPU costs. See docs/calibration.md.
distribution: zipfian
theta: 0.8
keys: 10000
shards: 1
nodes: 1
replication: none
network: 0s
fsync: 0s
disk-bandwidth: 0
cpus: 0
cpu-op: 4us
cpu-commit: 4us
cpu-check: 200ns
retry: fixed
backoff: 100us
warmup: 5ms
requests: 2000
