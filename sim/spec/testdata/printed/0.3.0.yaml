# The version pins the defaults. Lines that begin with # show those in effect;
# remove the # to change one.
version: 0.3.0

# Protocol
protocol: [2pl, 2pl-basic, 2pl-nowait, 2pl-ordered, 2pl-timeout, 2pl-waitdie, 2pl-woundwait, calvin, innodb, mv2pl, mvto, occ, occ-forward, occ-parallel, occ-version, postgres, rc, si, silo, sqlite, ssi, tictoc, to, to-strict, to-thomas] # concurrency control, or all (see: simulate list protocols)
param:
#  2pl-basic.detect: immediate
#  2pl-basic.detect-after: 100ms
#  2pl-basic.detect-interval: 100ms
#  2pl-basic.lock-timeout: "0s"
#  2pl-basic.recoverable: "false"
#  2pl-basic.victim: youngest
#  2pl-nowait.escalate-after: "0"
#  2pl-nowait.granularity: row
#  2pl-nowait.savepoint-locks: release
#  2pl-nowait.update-lock: x
#  2pl-timeout.escalate-after: "0"
#  2pl-timeout.granularity: row
#  2pl-timeout.lock-timeout: 50ms
#  2pl-timeout.savepoint-locks: release
#  2pl-timeout.update-lock: x
#  2pl-waitdie.escalate-after: "0"
#  2pl-waitdie.granularity: row
#  2pl-waitdie.savepoint-locks: release
#  2pl-waitdie.update-lock: x
#  2pl-woundwait.escalate-after: "0"
#  2pl-woundwait.granularity: row
#  2pl-woundwait.savepoint-locks: release
#  2pl-woundwait.update-lock: x
#  2pl.detect: immediate
#  2pl.detect-after: 100ms
#  2pl.detect-interval: 100ms
#  2pl.escalate-after: "0"
#  2pl.granularity: row
#  2pl.lock-timeout: "0s"
#  2pl.savepoint-locks: release
#  2pl.update-lock: x
#  2pl.victim: youngest
#  calvin.commit: default
#  calvin.epoch: 10ms
#  innodb.innodb_lock_wait_timeout: 50s
#  innodb.innodb_rollback_on_timeout: "false"
#  innodb.innodb_snapshot_isolation: "true"
#  innodb.transaction_isolation: repeatable-read
#  mv2pl.detect: immediate
#  mv2pl.detect-after: 100ms
#  mv2pl.detect-interval: 100ms
#  mv2pl.escalate-after: "0"
#  mv2pl.granularity: row
#  mv2pl.lock-timeout: "0s"
#  mv2pl.savepoint-locks: release
#  mv2pl.update-lock: x
#  mv2pl.victim: youngest
#  occ-forward.policy: kill
#  postgres.deadlock_timeout: 1s
#  postgres.default_transaction_isolation: "read committed"
#  postgres.lock_timeout: "0s"
#  rc.detect: immediate
#  rc.detect-after: 100ms
#  rc.detect-interval: 100ms
#  rc.lock-timeout: "0s"
#  rc.victim: youngest
#  si.detect: immediate
#  si.detect-after: 100ms
#  si.detect-interval: 100ms
#  si.lock-timeout: "0s"
#  si.victim: youngest
#  silo.node-keys: 16
#  sqlite.busy_timeout: "0s"
#  sqlite.journal_mode: delete
#  sqlite.transaction: deferred
#  ssi.detect: immediate
#  ssi.detect-after: 100ms
#  ssi.detect-interval: 100ms
#  ssi.lock-timeout: "0s"
#  ssi.victim: youngest

# Timestamps
#timestamps: counter # where they come from: a counter that costs nothing, each client's own clock, or an oracle that must be asked

# Workload
workload: [ycsb, bank, tpcc, smallbank, queue] # what the clients do (see: simulate list workloads)
workload-param:
#  access: for-update
#  amount-max: 100
#  audit: "0"
#  audit-keys: "0"
#  initial: 1000
#  op-think: "0s"
#  order: drawn
#  remote: 1
#  remote-lines: "0.01"
#  remote-payments: "0.15"
#  rollback: "0"
#  scan-length-max: 100
#  scan-length-min: 1
#  scan-lengths: uniform
#  terminals: busy
#  transactions: "new-order=45,payment=43,order-status=4,delivery=4,stock-level=4"
#  txn-shards: "0"
#  undo: "0"
#  value-bytes: [1000, 100]
#  wait: [block, skip-locked]
#  warehouses: 4
#  write-think: "0s"
#  writes: in-turn
mix: [a, d, custom] # YCSB core mix, a to f, with its distribution unless another, or theta, is given; or custom
#distribution: [ycsb-zipfian, latest, uniform, zipfian] # which keys are accessed (see: simulate list distributions)
# ycsb-zipfian has YCSB's fixed theta: 0.99
#theta: [0.99, 0.8] # skew of the zipfian distributions: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme; of 100000 keys, the hottest gets 0.16 %, 2.2 %, 7.8 % and 20 % of the accesses
#keys: [100000, 1000, 18000, 100] # rows in the database at the start
#ops: 10 # operations of one transaction
#read: 0.5 # share of operations that read
#rmw: 0.5 # share of operations that read a row, and then write it; protocols with locks take the exclusive lock at the read

# Clients
clients: [8, 200] # clients, each with one request open at a time; open loop: requests served at a time
#logic: client # where transactions run: at the client, with a message for each operation, or at a node, with one for the whole transaction
#pipeline: false # operations of a transaction that do not need each other's results go out together, to all their shards at once
#think: "0s" # a client's pause between two requests, a distribution
#rate: 0 # open loop: requests that arrive per virtual second (Poisson); 0 is a closed loop
#per-client: 0 # requests of each client, which then stops; all clients begin at once; 0 is no end
mpl: 4 # multiprogramming limit: requests let in at a time; with mpl-keep, the connections that clients share; 0 is no limit
#mpl-keep: false # with mpl: a request keeps its place while it waits for its next attempt, instead of queueing again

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
page-io: 1ms # time in which a data disk reads or writes a page, a distribution; 0s: all rows are in memory
#data-disks: 1 # data disks of a machine, each with a queue of its own; 0 is as many as anybody wants
#buffer-hits: 0 # share of page reads that find their page in memory
#page-writes: later # when changed pages are written: later, when nobody waits for them, or before their transaction is committed

# Measurement
#precision: 0 # end as soon as the throughput is known so well: 0.05 or 5% is a 95 % interval of ±5 %; 0 goes on to the end
#requests: [2000, 8000, 120] # requests to measure after the warm-up; unless given, a minimum (at least 40 per client) that the run extends
#warmup: [100ms, 1.6s, "0s"] # virtual time before measurement starts; unless given, a minimum (8ms per client above 24 clients) that the run extends
#extend: [both, none] # which of warmup and requests are minimums, extended until the run is in steady state; by default, those not given
#max-virtual-time: 1h # end a run that takes longer from when its clients begin, with the verdict virtual-time-bound
#seed: 1 # root of all randomness: same spec, same seed, same run
#starvation-attempts: 10 # a request with more attempts counts in the metric starved_by_attempts
#check: true # prove from the history that the promised isolation was kept
#check-window: 0 # check in overlapping windows of so many requests; 0 checks the whole history
