question: >-
  A commit must wait until its log record is flushed to disk (fsync). What does that cost, and how
  much does group commit help?
why: >-
  A single client pays for one fsync per transaction, so the disk limits its throughput. With many
  clients, commits that arrive during one fsync share the next (group commit). Throughput rises,
  but each commit still waits for the disk.
run:
  replication: none
  shards: "1"
  machines: "1"
  replicas: "1"
  warmup: 0s
  distribution: uniform
  update: "1"
  ops: "4"
  requests: "500"
cases:
  - {name: "0.1 ms fsync, 1 client", protocol: 2pl, run: {fsync: 100us, clients: "1"}}
  - {name: "5 ms fsync, 1 client", protocol: 2pl, run: {fsync: 5ms, clients: "1"}}
  - {name: "5 ms fsync, 50 clients", protocol: 2pl, run: {fsync: 5ms, clients: "50"}}
tables:
  - values: [commits, fsyncs, throughput as throughput (txn/s), latency as mean latency (ms)]
predict:
  question: How many commits per second do 50 clients reach?
  setup: >-
    A commit waits until its log record is flushed to disk (fsync). That takes 5 ms, so one client
    reaches just under 200 commits per second.
  answers:
    - text: Fewer than one client
      verdict: Competition for the disk makes 50 clients slower than one.
      when: {"5 ms fsync, 50 clients": [throughput < 150]}
    - text: Still about 200
      verdict: The disk limits 50 clients to the throughput of one.
      when: {"5 ms fsync, 50 clients": [throughput > 150, throughput < 250]}
    - text: A few thousand
      verdict: With 50 clients, commits share fsyncs, and throughput reaches thousands per second.
      when: {"5 ms fsync, 50 clients": [throughput > 2000, throughput < 8000, fsyncs < 100]}
    - text: About 10,000
      verdict: Throughput grows in proportion to the number of clients.
      when: {"5 ms fsync, 50 clients": [throughput > 8000]}
