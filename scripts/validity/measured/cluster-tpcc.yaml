version: 0.8.0
protocol: [2pl, 2pl-woundwait, to, mvto, occ, ssi]
workload: tpcc
clients: 16
shards: 4
network: lognormal:2ms,0.1
fsync: lognormal:15ms,0.3
duration: 55s
warmup: 5s
