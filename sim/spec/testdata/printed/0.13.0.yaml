# The version pins the defaults. Lines that begin with # show those in effect;
# remove the # to change one.
version: 0.13.0

# Protocol
protocol: [2pl, 2pl-basic, 2pl-nowait, 2pl-ordered, 2pl-timeout, 2pl-waitdie, 2pl-woundwait, aria, bamboo, calvin, cockroach, detock, etcd, foundationdb, innodb, janus, maat, mv2pl, mvto, none, occ, occ-forward, occ-parallel, occ-version, percolator, polaris, postgres, rc, si, silo, slog, spanner, sqlite, ssi, tapir, tictoc, tidb, to, to-strict, to-thomas] # concurrency control protocols (algorithms), or all (see: simulate list protocols)
param:
#  2pl-basic.detect: immediate
#  2pl-basic.detect-after: 100ms
#  2pl-basic.detect-interval: 100ms
#  2pl-basic.lock-timeout: "0s"
#  2pl-basic.queue: fifo
#  2pl-basic.recoverable: "false"
#  2pl-basic.victim: youngest
#  2pl-nowait.escalate-after: "0"
#  2pl-nowait.granularity: row
#  2pl-nowait.savepoint-locks: release
#  2pl-nowait.update-lock: x
#  2pl-ordered.queue: fifo
#  2pl-timeout.escalate-after: "0"
#  2pl-timeout.granularity: row
#  2pl-timeout.lock-timeout: 50ms
#  2pl-timeout.queue: fifo
#  2pl-timeout.savepoint-locks: release
#  2pl-timeout.update-lock: x
#  2pl-waitdie.escalate-after: "0"
#  2pl-waitdie.granularity: row
#  2pl-waitdie.queue: fifo
#  2pl-waitdie.savepoint-locks: release
#  2pl-waitdie.update-lock: x
#  2pl-woundwait.escalate-after: "0"
#  2pl-woundwait.granularity: row
#  2pl-woundwait.queue: age
#  2pl-woundwait.savepoint-locks: release
#  2pl-woundwait.timestamp: request
#  2pl-woundwait.update-lock: x
#  2pl.detect: immediate
#  2pl.detect-after: 100ms
#  2pl.detect-interval: 100ms
#  2pl.escalate-after: "0"
#  2pl.granularity: row
#  2pl.lock-timeout: "0s"
#  2pl.queue: fifo
#  2pl.savepoint-locks: release
#  2pl.update-lock: x
#  2pl.victim: youngest
#  aria.batch-size: 1000
#  aria.fallback: "false"
#  aria.reordering: "true"
#  aria.timeout: 1s
#  bamboo.reads-wound: "false"
#  bamboo.retire-ops: "0"
#  bamboo.timestamp: request
#  calvin.epoch: 10ms
#  calvin.locks: shared
#  cockroach.max-offset: 500ms
#  cockroach.one-phase: "true"
#  cockroach.parallel-commit: "true"
#  cockroach.pipelining: "true"
#  cockroach.push-delay: 100ms
#  cockroach.txn-expiry: 5s
#  detock.epoch: 5ms
#  detock.lookup: 1ms
#  detock.ordering: opportunistic
#  detock.overshoot: 2ms
#  detock.probe-interval: 200ms
#  detock.resolver-interval: 40ms
#  etcd.client: txn
#  etcd.reads: linearizable
#  foundationdb.commit-batch: 1ms
#  foundationdb.commit-proxies: 3
#  foundationdb.lifetime: 5s
#  foundationdb.logs: 3
#  foundationdb.read-batch: 1ms
#  foundationdb.resolvers: 1
#  foundationdb.spread-logs: "true"
#  innodb.innodb_lock_wait_timeout: 50s
#  innodb.innodb_rollback_on_timeout: "false"
#  innodb.innodb_snapshot_isolation: "false"
#  innodb.purge-delay: 500us
#  innodb.server: mariadb
#  innodb.transaction_isolation: repeatable-read
#  janus.path: fast
#  mv2pl.detect: immediate
#  mv2pl.detect-after: 100ms
#  mv2pl.detect-interval: 100ms
#  mv2pl.escalate-after: "0"
#  mv2pl.granularity: row
#  mv2pl.lock-timeout: "0s"
#  mv2pl.queue: fifo
#  mv2pl.savepoint-locks: release
#  mv2pl.update-lock: x
#  mv2pl.victim: youngest
#  occ-forward.policy: kill
#  percolator.async-commit: "false"
#  percolator.async-commit-keys: "0"
#  percolator.lock-ttl: 3s
#  percolator.one-phase: "false"
#  percolator.pessimistic: "false"
#  percolator.statement-retry: "true"
#  polaris.max-priority: 15
#  polaris.raise-after: 8
#  polaris.raise-every: 3
#  postgres.deadlock_timeout: 1s
#  postgres.default_transaction_isolation: "read committed"
#  postgres.enable_indexscan: "on"
#  postgres.lock_timeout: "0s"
#  postgres.plan: assumed
#  postgres.wakeup-time: 200us
#  rc.detect: immediate
#  rc.detect-after: 100ms
#  rc.detect-interval: 100ms
#  rc.lock-timeout: "0s"
#  rc.queue: fifo
#  rc.victim: youngest
#  si.conflict: first-updater
#  si.detect: immediate
#  si.detect-after: 100ms
#  si.detect-interval: 100ms
#  si.lock-timeout: "0s"
#  si.queue: fifo
#  si.victim: youngest
#  silo.node-keys: 16
#  slog.epoch: 5ms
#  slog.lookup: 1ms
#  slog.multi-home-epoch: 5ms
#  spanner.blind-writes: shared
#  spanner.epsilon-ratio: 1
#  spanner.queue: age
#  spanner.read-for-update: shared
#  sqlite.busy-sleep: 1ms
#  sqlite.busy_timeout: "0s"
#  sqlite.foreign_keys: "false"
#  sqlite.journal_mode: delete
#  sqlite.transaction: deferred
#  ssi.conflict: first-updater
#  ssi.detect: immediate
#  ssi.detect-after: 100ms
#  ssi.detect-interval: 100ms
#  ssi.lock-timeout: "0s"
#  ssi.queue: fifo
#  ssi.victim: youngest
#  tapir.path: fast
#  tapir.prepares: 5
#  tapir.votes: quorum
#  tidb.async-commit: "true"
#  tidb.async-commit-keys: 256
#  tidb.lock-ttl: 20s
#  tidb.one-phase: "true"
#  tidb.pessimistic: "true"
#  tidb.statement-retry: "true"

# Timestamps
#timestamps: counter # timestamp source: counter (global, zero cost), clock (each client's local clock) or oracle (a central timestamp server)
#clock-skew: 4ms # with --timestamps clock: maximum clock offset; each client's offset is uniform within +/- this value
#clock-drift: 0 # with --timestamps clock: maximum drift rate, in parts per million; drift reverses at the skew bound
#clock-catch-up: false # with --timestamps clock: after a timestamp-order abort, a client advances its clock past the shard's highest observed timestamp
#oracle-service: 10us # with --timestamps oracle: CPU time per timestamp request (distribution)

# Workload
#workload: ycsb # workload to run (see: simulate list workloads)
workload-param:
#  hot-offset: "0"
#  op-think: "0s"
#  order: drawn
#  remote: 1
#  rmw-think: "0s"
#  rollback: "0"
#  scan-length-max: 100
#  scan-length-min: 1
#  scan-lengths: uniform
#  txn-shards: "0"
#  undo: "0"
#  value-bytes: 1000
#  wait: block
#  write-think: "0s"
#  writes: in-turn
#mix: custom # YCSB core workload a to f, or custom; a core workload also sets the key distribution, unless distribution or theta is given
#distribution: [uniform, zipfian] # key access distribution; the parameter of one, such as --theta, selects it (see: simulate list distributions)
#theta: 0.8 # Zipfian skew, which raises contention on hot keys: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme (the hottest of 100,000 keys gets 0.16%, 2.2%, 7.8% and 20% of accesses)
#keys: 100000 # initial number of rows (records), where fewer mean more contention
#ops: 10 # operations per transaction
#read: 0.5 # fraction of operations that are reads
#rmw: 0.5 # fraction of operations that are read-modify-writes; locking protocols take the exclusive lock at the read

# Clients
#clients: 24 # number of concurrent clients (threads, terminals, connections or users), each running one request at a time, or peak for the number with the highest throughput; in an open loop, the maximum number of requests in service
#logic: [client, node] # where transaction logic runs: client (interactive, one round trip per operation) or node (stored procedure, one per transaction or SQL statement; the default of calvin, aria, slog, detock, janus and SQL)
#pipeline: false # send a transaction's independent operations to their shards in parallel
#write-path: immediate # when writes are sent to their shards: immediate (one round trip each) or buffered (with the commit request)
#think: "0s" # think time between a client's requests (distribution)
#rate: 0 # open-loop Poisson arrival rate, in transactions per second of virtual time; 0 = closed loop
#per-client: 0 # requests per client, with all clients starting together; 0 = unlimited
#dedicated-clients: false # divide the clients among the transaction classes by weight, instead of the requests; each class gets at least one client
#mpl: 0 # multiprogramming level, or admission limit: maximum concurrent requests; with --mpl-keep, the connection pool size; 0 = unlimited
#admission-order: fifo # admission policy, which chooses among the requests that wait for --mpl or for a client of an open loop: fifo, lifo or priority, the default with --priority

# Retry
#retry: exponential # retry policy after an abort: immediate, fixed, exponential or adaptive (a random delay whose mean is the mean latency so far, up to --backoff-max)
#backoff: 1ms # delay before the first retry, before --jitter shortens it
#backoff-max: 100ms # maximum delay before a retry; the default rises to ten first backoffs, and to ten round trips if one exceeds it
#backoff-factor: 2 # each retry delay is this multiple of the previous one
#jitter: 0.5 # each retry delay is shortened at random by up to this fraction
#max-attempts: 0 # retry limit: maximum attempts per request, which is one more than its retries; 0 = unlimited
#attempt-timeout: "0s" # age at which an attempt is aborted and retried, unless it is committing; the nodes still do the work that it has queued; 0 = unlimited
#deadline: none # age at which a request is abandoned, such as 200ms, or long=1s,others=100ms by class; such runs are ranked by goodput
#fresh-keys: false # retry with a new transaction of the same class, on newly drawn keys
#timer-slack: "0s" # how late a client wakes up when it sleeps before a retry; Linux's default is 50us
#retry-buffer: 0 # a client starts other requests during a backoff, until this many await their retries, which go first; 0 or 1 = it sleeps
#retry-discount: 0 # fraction of --cpu-op that a retry saves on the operations that it repeats, whose rows are in the CPU's caches

# Cluster
#shards: 3 # number of shards (partitions), each with its own replicated log
#replicas: 3 # replicas per shard (replication factor), each on a different node
#nodes: 3 # number of nodes (servers or sites), each with its own CPUs and log disk
#replication: raft # log replication: raft (hashicorp/raft in virtual time), quorum (its exact, faster model, without failures) or none
#leader-sync: [parallel, serial] # when a leader syncs its log: serial (before it replicates, as hashicorp/raft does) or parallel (while it replicates; the default of systems that do)
#log-writes: async # what a replica does while it syncs its log: blocking (nothing, as in hashicorp/raft) or async (it accepts entries and commits; the default of systems that do)
#placement: hash # partitioning of keys across shards: hash or range
#commit: default # atomic commit protocol (see: simulate list commits); default is two-phase, or coordinator-log for aria; calvin has none, or coordinator-log with --logic client
#read-path: lease # who serves reads: the leader, under its lease or after a round of heartbeats (read-index); or, for read-only transactions, the nearest replica (follower)
#network: lan # network preset (see: simulate list networks), CSV or Markdown file of round-trip times (RTT) between zones in ms (FILE:a+b selects zones), or one-way message latency (distribution)
#local-latency: "0s" # latency of a message within a node, as from a stored procedure to a local shard; if --network is given as a duration and is shorter, that applies instead
#leaders: any # zones of the shards' leaders, joined by +; leaders return there after a fault (any: spread over the zones, with no return; by-node: spread by node number alone)
#client-zones: all # zones of the clients, joined by +; they get equal shares, or shares in proportion to weights, as in dallas:3+london:1
#full-replication: ["off", async] # every zone has a copy of all rows, and executes all transactions: async (a log is durable within its zone; the default of slog and detock) or sync (on a majority of its replicas, in several zones)
#ordering-zone: central # with --full-replication: the zone of calvin's log, and of slog's order of multi-home transactions
#loss: 0 # packet loss probability; lost messages are retransmitted
#cpus: 4 # CPUs (cores) per node; 0 = unlimited
#shared-cpus: none # who shares a pool of CPUs: none, all (the nodes and the clients), or groups such as clients+n1+n2/n3:4, where :4 replaces --cpus; clients in a group pay --cpu-message
#serve: arrived # when an operation costs --cpu-op and --page-io: arrived (before concurrency control) or granted (only once it is allowed to proceed)
#admission: immediate # with --logic node: when a node starts a new transaction: immediate, or idle-cpu (running transactions and retries go first)
#cpu-op: "exp:10us" # CPU time per operation, without its messages (distribution)
#cpu-row: 1us # CPU time per row that a scan covers
#cpu-commit: "exp:20us" # CPU time per commit, prepare or commit decision (distribution)
#cpu-check: 3us # CPU time per row lock, validation or timestamp check
#cpu-step: 100ns # CPU time per entry traversed in a lock queue, version chain or conflict list
#cpu-message: 5us # CPU time to send or to receive a message, at every node and service
#cpu-wakeup: "0s" # CPU time to wake the receiver of a message, shared by those that arrive while it waits for a CPU
#cpu-apply: 3us # CPU time for a follower, or etcd's leader, to apply one row of a log entry
#cpu-log: "0s" # CPU time of one log write (one batch), at every replica and at services that log
#cpu-sequence: 6us # CPU time per transaction on the single thread of a shard's sequencer
#cpu-schedule: 5us # CPU time per transaction on the single thread of a shard's scheduler, which also spends --cpu-check per lock
#latch: "0s" # how long a lock request, a lock release or a write holds its row's latch, for which others wait; 0s = no latches
#gc-interval: 1ms # how often shards learn the timestamp of the oldest running transaction, below which they discard versions and read sets
#batch-checks: serial # when one message has several operations: serial (each waits for the --cpu-check time of those before it) or background (the CPU spends that time, but they do not wait)
#fsync: "lognormal:500us,0.3" # log disk fsync latency (distribution)
#log-syncs: 1 # consecutive syncs per log write, each of which takes --fsync; BoltDB needs 2
#disk-sync: serial # when a log disk starts a write's sync: serial (after the one in progress, together with all waiting writes) or parallel (at once)
#log-batch: 64 # maximum number of a shard's log entries in one sync or message; the default and the limit are those of hashicorp/raft
#disk-bandwidth: 500MB # log disk bandwidth, in bytes/s; 0 = unlimited
#page-io: "0s" # data disk latency per page read or write (distribution); 0s = in-memory database

# Faults
#failure-detection: false # simulate heartbeats and timeouts in a run without faults, as every run with faults other than surges does; true by default for the baseline of such a run

# Measurement
#precision: 0 # stop when the 95% confidence interval of throughput is this narrow: 0.05 or 5% means +/-5%; 0 = never stop early
#requests: 2000 # requests (transactions) to measure after the warm-up; the default is raised to 40 per client, and then adapts to the run; a run goes on until it has covered its faults
#warmup: 100ms # virtual time before measurement starts; the default is raised to 8ms times the clients if there are over 24, then adapts to the run, and ends before the first fault
#start-spread: 1ms # the clients of a closed loop start at random times within this interval, so that they do not run in lockstep
#extend: both # what to extend until the run reaches steady state: warmup, requests, both or none (default: whichever of the two is not given)
#run-length: single # size the automatic window for a single run, or for a mean over seeds (pooled: the default with three or more seeds)
#max-virtual-time: 1h # limit on virtual time after the clients start; a run that reaches it ends with the verdict virtual-time-bound
#seed: 1 # random seed, or several for repeated runs (trials), such as 1..5; the same spec and seed reproduce a run exactly; auto starts with 3 seeds, and uses up to 24 where the winner is open
#starvation-rule: overtaken # which late requests are starved: overtaken (those that were given up or passed over) or late (all), which is the default with starvation-after
#starvation-attempts: 10 # attempts above which a request counts in the metric starved_by_attempts
#check: true # check the history against the isolation level that the protocol guarantees
#check-window: 0 # minimum number of recent transactions that the isolation check retains; the verdict does not depend on it; 0 = automatic
