# The nine tables of a course assignment: six schemes by four transaction durations.
question: How do serial execution, locking, OCC and MVCC compare by transaction duration and contention?
source: "University of Maryland, CMSC 624, fall 2021, assignment 2: Understanding Locking, OCC and MVCC"
setup: >
  The assignment's nine tests and four durations, with 100 active transactions and 8 workers, and
  like it almost without warm-up. The duration is think time; locks, validation, versions and the
  scheduler thread cost nothing. So OCC-P equals OCC, and the implementation overheads that some of
  the assignment's questions ask about do not appear. Serial and both locking schemes are calvin,
  which queues all lock requests in arrival order; its 1 µs epoch costs up to 1%. Only 8
  transactions queue for locks, not 100. The assignment retries at once, but on a random worker,
  which reorders timestamps. Without that, mvto livelocks with 10 writes on 100 rows, so MVCC has an
  adaptive restart delay instead. The values have not been compared with the assignment's program.
answer: >
  At low contention, serial execution commits one transaction per duration, and the others 8.
  Locking A loses this on contended read-only transactions, and is serial with 30 of 100 rows.
  With 10 writes on 100 rows and a fixed duration, OCC reaches 1.8 times the serial throughput and
  locking 1.4; with mixed durations, one run shows no significant difference between them. The MVCC
  runs of that test are not in steady state, and can be slower than serial execution, because younger
  readers abort older writers. In the mixed read-only and read-write test MVCC is best.
figures: [throughput, aborts]
rows:
  - Serial = calvin locks=shard retry=immediate
  - Locking A = calvin locks=exclusive retry=immediate
  - Locking B = calvin locks=shared retry=immediate
  - OCC = occ retry=immediate
  - OCC-P = occ-parallel retry=immediate
  - MVCC = mvto retry=adaptive

protocol: [calvin, occ, occ-parallel, mvto]
param:
  calvin.locks: [shard, exclusive, shared]
  calvin.epoch: 1us

workload: cmsc624
workload-param:
  test:
    - low-contention-read-only-5
    - low-contention-read-only-30
    - high-contention-read-only-5
    - high-contention-read-only-30
    - low-contention-read-write-5
    - low-contention-read-write-10
    - high-contention-read-write-5
    - high-contention-read-write-10
    - high-contention-mixed
  txn-time: [0.1ms, 1ms, 10ms, mixed]

clients: 100
logic: client # also for calvin, which stands for plain locking
mpl: 8 # the worker threads
retry: [immediate, adaptive] # rows selects one for each protocol
backoff-max: 10s

# All other costs are zero.
shards: 1
nodes: 1
replication: none
network: 0s
fsync: 0s
disk-bandwidth: 0
cpu-op: 0s
cpu-sequence: 0s
cpu-schedule: 0s
cpu-commit: 0s
cpu-check: 0s
cpu-message: 0s
cpu-step: 0s

warmup: 10ms
requests: 3000
max-virtual-time: 8m
