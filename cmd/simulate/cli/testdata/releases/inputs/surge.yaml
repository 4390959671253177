# The load quadruples for half a second. The run with a deadline recovers, and the other is still draining.
protocol: 2pl
distribution: uniform
keys: 200
ops: 2
shards: 1
cpus: 1
cpu-op: 2ms
replication: quorum
rate: 100
clients: 50
fault: surge=4:clients@1s+500ms
warmup: 100ms
duration: 3s
deadline: [0s, 150ms]
figures: none
