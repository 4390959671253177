version: 0.8.0
protocol: [2pl, 2pl-woundwait, to, mvto, occ, ssi]
workload: smallbank
distribution: zipfian
clients: 48
shards: 2
network: lognormal:5ms,0.1
fsync: lognormal:25ms,0.3
duration: 55s
warmup: 5s
