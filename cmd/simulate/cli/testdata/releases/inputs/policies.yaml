# A policy for each decision, an attempt timeout, and a class with its own keys.
protocol: [2pl]
param: {2pl.queue: [age, most-blocking]}
distribution: [zipfian]
keys: 50
classes: "short:3:ops=2;long:1:ops=6,keys=20,theta=0.5"
clients: 8
mpl: 6
admission-order: lifo
backoff-factor: 1.5
attempt-timeout: 20ms
replication: quorum
requests: 60
warmup: 0s
