question: >-
  Spanner orders transactions by timestamps from clocks that can be wrong by up to ε. Before it
  reports a commit, it waits until the timestamp is certainly in the past. What does that cost, and
  what goes wrong if the wait is too short?
why: |-
  A commit takes the latest time that it could be now, and waits until even the earliest is later:
  at least 2ε. The wait overlaps the log write, about 10 ms here, so only the excess delays the
  commit. Accurate clocks make it free.

  A leader that assumes ε = 0 waits only for its own clock. A client with a slower one can then start
  after a commit has returned, and still read at an earlier timestamp. It misses the write, which
  violates real-time order (G-realtime).
run:
  replication: quorum
  network: 5ms
  fsync: 0s
  warmup: 0s
  distribution: uniform
  keys: "20"
  classes: "writer:1:ops=1,update=1;reader:1:ops=2,read=1"
  clients: "4"
  per-client: "40"
  seed: "2"
cases:
  - {name: "ε = 1 ms", protocol: spanner, run: {clock-skew: 1ms}}
  - {name: "ε = 4 ms", protocol: spanner, run: {clock-skew: 4ms}}
  - {name: "ε = 50 ms", protocol: spanner, run: {clock-skew: 50ms}}
  - {name: "ε = 50 ms, assumed 0", protocol: spanner, param: {epsilon-ratio: "0"}, run: {clock-skew: 50ms}}
tables:
  - values: [commit-wait as wait (ms), exposed-wait as excess (ms), class-latency writer as write latency (ms), anomalies]
predict:
  question: How much latency does commit wait add at ε = 4 ms?
  setup: >-
    Spanner's clocks can be wrong by up to ε, so a commit waits until its timestamp is certainly in
    the past. Writing its log record takes about 10 ms.
  answers:
    - text: None
      verdict: At ε = 4 ms, the commit wait adds no latency.
      when: {ε = 4 ms: [exposed-wait < 0.5]}
    - text: About 4 ms
      verdict: At ε = 4 ms, the commit wait adds about ε to the latency.
      when: {ε = 4 ms: [exposed-wait > 3, exposed-wait < 5]}
    - text: About 8 ms
      verdict: At ε = 4 ms, the commit wait adds about 2ε to the latency.
      when: {ε = 4 ms: [exposed-wait > 7, exposed-wait < 9]}
