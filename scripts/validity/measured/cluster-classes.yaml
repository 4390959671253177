version: 0.8.0
protocol: [2pl, 2pl-woundwait, to, mvto, occ, ssi]
distribution: zipfian
theta: 0.8
classes: "short:9:ops=4; long:1:ops=20"
clients: 12
shards: 1
network: lognormal:1.5ms,0.1
fsync: lognormal:6ms,0.3
duration: 55s
warmup: 5s
