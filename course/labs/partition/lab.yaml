question: >-
  A counter is stored on three replicas, and two clients each add 1 to it 100 times. The network
  splits for one second. Can the clients go on, and is the total still 200?
why: |-
  Raft commits with a majority, so losing one follower costs nothing. If the leader is cut off, the
  other two replicas wait for one to two election timeouts (100 ms unless stated) and elect a new
  one. Without a majority on any side, nothing commits until the network heals: the system gives
  up availability to stay consistent.

  A client whose commit times out asks for its outcome before it retries, so no increment is lost
  or applied twice.
run:
  replication: raft
  shards: "1"
  machines: "3"
  replicas: "3"
  warmup: 0s
  schema: counter.sql
  sql: add.sql
  logic: client
  clients: "2"
  per-client: "100"
  think: 15ms
  election-timeout: 100ms
  rpc-timeout: 20ms
show: select n from counter
cases:
  - {name: follower cut off, run: {fault: "partition:follower0@300ms+1s"}}
  - {name: leader cut off, run: {fault: "partition:leader0@300ms+1s"}}
  - {name: "leader cut off, 400 ms timeout", run: {fault: "partition:leader0@300ms+1s", election-timeout: 400ms}}
  - {name: no majority, run: {fault: "partition:n1/nodes@300ms+1s,partition:n2/n3@300ms+1s"}}
tables:
  - values: [unavailable as unavailable (ms), failover as failover (ms), show n as total]
predict:
  question: What happens if the leader is cut off?
  setup: >-
    Two clients each add 1 to a counter 100 times. It has three Raft replicas, and the network
    isolates their leader for one second.
  answers:
    - text: Commits never pause
      verdict: Cutting off the leader does not interrupt the commits.
      when: {leader cut off: [show n = 200, unavailable = 0]}
    - text: Commits pause briefly
      verdict: Cutting off the leader stops commits only briefly, and loses no increment.
      when: {leader cut off: [show n = 200, unavailable > 0, unavailable < 500]}
    - text: Commits stop for the second
      verdict: Cutting off the leader stops commits until the network heals.
      when: {leader cut off: [show n = 200, unavailable > 900]}
    - text: Some increments are lost
      verdict: Cutting off the leader loses increments.
      when: {leader cut off: [show n < 200]}
