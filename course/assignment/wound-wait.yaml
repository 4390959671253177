title: Wound-wait
description: >
  Implement strict two-phase locking with wound-wait. An older transaction
  kills the younger ones in its way at once, with the reason "wounded". A
  younger one waits. A retry keeps its age.
require: [starvation]
points: {properties: 20, schedules: 60, goal: 20}
schedules:
  - title: Readers share a lock.
    schedule: b1 b2 r2(x) r1(x) c1 c2
    expect: nobody waits, nobody aborts
  - title: An older writer wounds a younger writer.
    schedule: b1 b2 w2(x) w1(x) c1 c2
    expect: T2 aborts, T1 commits
  - title: An older writer wounds every younger reader.
    schedule: b1 b2 b3 r2(x) r3(x) w1(x) c1 c2 c3
    expect: T2 and T3 abort, T1 commits
  - title: An older reader wounds a younger writer.
    schedule: b1 b2 w2(x) r1(x) c1 c2
    expect: T2 aborts, T1 reads the initial x, T1 commits
  - title: A younger writer waits for an older reader.
    schedule: b1 b2 r1(x) w2(x) c1 c2
    expect: T2 waits, nobody aborts
  - title: Younger ones wait for an older writer.
    schedule: b1 b2 b3 w1(x) r2(x) w3(x) c1 c2 c3
    expect: T2 and T3 wait, T2 reads x from T1, T1 and T2 commit
run: {distribution: zipfian, theta: 0.8, seed: 1..3}
goal: throughput >= 500, starved < 1%
