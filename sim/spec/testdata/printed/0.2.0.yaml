# A setting behind a # has its default, shown as the runs have it.

# Protocol
#protocol: [2pl, to, occ, si] # concurrency control, or all (see: simulate list protocols)

# Timestamps
#timestamps: counter # where they come from: a counter that costs nothing, each client's own clock, or an oracle that must be asked

# Workload
workload: [ycsb, bank, tpcc] # what the clients do (see: simulate list workloads)
mix: [a, d, custom] # YCSB core mix, a to f, with its distribution unless another is given; or custom
#distribution: [scrambled-zipfian, latest, uniform, zipfian] # which keys are accessed (see: simulate list distributions)
#theta: [0.99, 0.8] # skew of the zipfian distributions: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme; of 100000 keys, the hottest gets 0.16 %, 2.2 %, 7.8 % and 20 % of the accesses
#keys: [100000, 1000] # rows in the database at the start
#ops: 10 # operations of one transaction

# Clients
clients: [8, 200] # clients, each with one request open at a time; open loop: requests served at a time
#logic: client # where transactions run: at the client, with a message for each operation, or at a node, with one for the whole transaction
#pipeline: false # operations of a transaction that do not need each other's results go out together, to all their shards at once
#think: "0s" # a client's pause between two requests, a distribution
#rate: 0 # open loop: requests that arrive per virtual second (Poisson); 0 is a closed loop
#per-client: 0 # requests of each client, which then stops; all clients begin at once; 0 is no end
#mpl: 0 # multiprogramming limit: requests let in at a time; with mpl-keep, the connections that clients share; 0 is no limit

# Retry
#retry: exponential # how an aborted request is tried again; adaptive waits about as long as requests take, at most backoff-max
#backoff: 1ms # wait before the first retry
#backoff-max: 100ms # longest wait before a retry
#jitter: 0.5 # share of the wait that is random
#max-attempts: 0 # attempts after which a request is given up; 0 is no bound
#fresh-keys: false # a retry is another transaction of its class, with other keys, instead of the same one again

# Cluster
#shards: 3 # partitions of the keys, each a replicated log
#replicas: 3 # copies of each shard, on different machines
#machines: 3 # machines, each with processors and a log disk
#replication: raft # hashicorp/raft in virtual time, its fast model, or a single copy
#placement: hash # how keys are divided among the shards
#commit: default # how several shards commit: two-phase, or by the coordinator's log alone; default is the protocol's own
#network: lan # latencies between the machines (see: simulate list networks), or the time of each message, a distribution
#loss: 0 # share of transmissions that are lost and sent again
#cpus: 4 # processors of a machine; 0 is as many as anybody wants
#serve: arrived # when processors and data disks serve an operation: when it has arrived, or when its protocol has granted it
#cpu-op: "exp:20µs" # processor time of an operation, a distribution
#cpu-commit: "exp:20µs" # processor time of a commit, prepare or decision, a distribution
#cpu-check: 3µs # processor time of each row that the protocol locks, validates or compares by timestamps
#cpu-step: 100ns # processor time of each entry that it passes: of a queue, of a row's versions, of a list of conflicts
#fsync: "lognormal:500µs,0.3" # time of a disk sync, a distribution
#disk-bandwidth: 500MB # of a log disk, bytes per second; 0 is no limit
#page-io: "0s" # time in which a data disk reads or writes a page, a distribution; 0s: all rows are in memory

# Measurement
#precision: 0 # end as soon as the throughput is known so well: 0.05 or 5% is a 95 % interval of ±5 %; 0 goes on to the end
#requests: [2000, 8000] # end when so many requests have completed after the warm-up; with more than 50 clients, 40 for each of them unless it is given
#warmup: [100ms, 1.6s] # virtual time before measurement starts; with more than 24 clients, 8ms for each of them unless it is given
#max-virtual-time: 1h # end a run that takes longer from when its clients begin, with the verdict virtual-time-bound
#seed: 1 # root of all randomness: same spec, same seed, same run
#starvation-attempts: 10 # a request that needed more attempts counts as starved
#check: true # prove from the history that the promised isolation was kept
#check-window: 0 # check in overlapping windows of so many requests; 0 checks the whole history
