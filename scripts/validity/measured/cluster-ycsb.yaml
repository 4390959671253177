version: 0.8.0
protocol: [2pl, 2pl-woundwait, to, mvto, occ, ssi]
distribution: zipfian
theta: 0.9
ops: 4
clients: 32
shards: 3
network: lognormal:3ms,0.1
fsync: lognormal:12ms,0.3
duration: 55s
warmup: 5s
