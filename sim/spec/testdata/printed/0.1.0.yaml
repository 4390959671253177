# A setting behind a # has its default, shown as the runs have it.

# Protocol
#protocol: [2pl, to, occ] # concurrency control, or all (see: simulate list protocols)

# Timestamps
#timestamps: counter # where they come from: a counter that costs nothing, each client's own clock, or an oracle that must be asked

# Workload
workload: [ycsb, bank] # what the clients do (see: simulate list workloads)
mix: [a, d, custom] # YCSB core mix, a to f, with its distribution unless another is given; or custom
#distribution: [scrambled-zipfian, latest, uniform, zipfian] # which keys are accessed (see: simulate list distributions)
#theta: 0.99 # skew of the zipfian distributions: 0 is uniform, 1.2 is extreme
#keys: [10000, 1000] # rows in the database at the start
#ops: 10 # operations of one transaction

# Clients
clients: [8, 200] # clients, each with one request open at a time; open loop: requests served at a time
#think: "0s" # a client's pause between two requests, a distribution
#rate: 0 # open loop: requests that arrive per virtual second (Poisson); 0 is a closed loop
mpl: 4 # multiprogramming limit: requests let in at a time, those that wait for their next attempt included; 0 is no limit

# Retry
#retry: exponential # how an aborted request is tried again; adaptive waits about as long as requests take, at most backoff-max
#backoff: 1ms # wait before the first retry
#backoff-max: 100ms # longest wait before a retry
#jitter: 0.5 # share of the wait that is random
#max-attempts: 0 # attempts after which a request is given up; 0 is no bound
#fresh-keys: false # a retry draws new keys instead of repeating its own

# Cluster
#shards: 3 # partitions of the keys, each a replicated log
#replicas: 3 # copies of each shard, on different machines
#machines: 3 # machines, each with processors and a log disk
#replication: raft # hashicorp/raft in virtual time, its fast model, or a single copy
#placement: hash # how keys are divided among the shards
#network: lan # latencies between the machines (see: simulate list networks)
#loss: 0 # share of transmissions that are lost and sent again
#cpus: 4 # processors of a machine
#cpu-op: "exp:20µs" # processor time of an operation, a distribution
#cpu-commit: "exp:20µs" # processor time of a commit, prepare or decision, a distribution
#fsync: "lognormal:500µs,0.3" # time of a disk sync, a distribution
#disk-bandwidth: 500MB # of a log disk, bytes per second; 0 is no limit

# Measurement
#requests: 2000 # end when so many requests have completed after the warm-up
#warmup: 100ms # virtual time before measurement starts
#max-virtual-time: 1h # end a run that takes longer from when its clients begin, with the verdict virtual-time-bound
#seed: 1 # root of all randomness: same spec, same seed, same run
#starvation-attempts: 10 # a request that needed more attempts counts as starved
#check: true # prove from the history that the promised isolation was kept
#check-window: 0 # check in overlapping windows of so many requests; 0 checks the whole history
