title: Deadlock detection on one node
description: >
  Implement strict two-phase locking on a single node. Let every conflicting
  request wait. Find the cycles of the waits-for graph, and abort one member
  of each, with the reason "deadlock".
shards: 1
points: {properties: 20, schedules: 80}
schedules:
  - title: Readers share a lock.
    schedule: r1(x) r2(x) c1 c2
    expect: nobody waits, nobody aborts
  - title: A younger transaction waits for an older one.
    schedule: b1 b2 w1(x) r2(x) c1 c2
    expect: T2 waits, T2 reads x from T1, nobody aborts
  - title: An older transaction waits for a younger one.
    schedule: b1 b2 r2(x) w1(x) c2 c1
    expect: T1 waits, nobody aborts
  - title: A long wait is no deadlock.
    schedule: "0s: w1(x) w2(x) 1m: c1 c2"
    expect: T2 waits, nobody aborts
  - title: A chain of waits is no deadlock.
    schedule: w1(x) w2(y) w2(x) w3(y) c1 c2 c3
    expect: T2 and T3 wait, nobody aborts
  - title: A cycle of two has one victim.
    schedule: w1(x) w2(y) w1(y) w2(x) c1 c2
    expect: T1 waits, T1 or T2 aborts, T1 or T2 commits
  - title: Two upgrades of one lock have one victim.
    schedule: r1(x) r2(x) w1(x) w2(x) c1 c2
    expect: T1 or T2 aborts, T1 or T2 commits
  - title: A cycle of four has one victim.
    schedule: w1(p) w2(q) w3(x) w4(y) w1(q) w2(x) w3(y) w4(p) c1 c2 c3 c4
    expect:
      - T1 or T2 or T3 or T4 aborts
      - T1 or T2 commits, T1 or T3 commits, T1 or T4 commits
      - T2 or T3 commits, T2 or T4 commits, T3 or T4 commits
