title: Locking on one node
shards: 1
points: {properties: 30, schedules: 50, goal: 20}
schedules:
  - title: Readers share a lock.
    schedule: b1 b2 r2(x) r1(x) c1 c2
    expect: nobody waits, nobody aborts
  - schedule: b1 b2 w1(x) r2(x) c1 c2
    expect: T2 waits, T2 reads x from T1
run: {distribution: uniform, replication: quorum, clients: 4, requests: 300, seed: 1..2}
goal: throughput >= 100
