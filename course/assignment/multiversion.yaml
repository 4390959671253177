title: Multiversion timestamp ordering
description: >
  Implement multiversion timestamp ordering, and declare versions="by-start".
  A read returns the newest version that is not younger than its transaction.
  A write aborts if a younger transaction has read an earlier version.
points: {properties: 40, schedules: 60}
schedules:
  - title: A late read gets an older version.
    schedule: b1 b2 w2(x) c2 r1(x) c1
    expect: nobody waits, T1 reads the initial x, nobody aborts
  - title: Each read gets the version of its timestamp.
    schedule: b1 b2 b3 b4 w1(x) c1 w3(x) c3 r2(x) r4(x) c2 c4
    expect: T2 reads x from T1, T4 reads x from T3, nobody aborts
  - title: A write aborts if a younger transaction has read.
    schedule: b1 b2 r2(x) w1(x) c1 c2
    expect: T1 aborts, T2 commits
  - title: A write does not wait for an older reader.
    schedule: b1 b2 r1(x) w2(x) c2 r1(x) c1
    expect: nobody waits, T1 reads the initial x, nobody aborts
  - title: A late write that nobody has missed commits.
    schedule: b1 b2 b3 w2(x) c2 w1(x) c1 r3(x) c3
    expect: T3 reads x from T2, nobody aborts
  - title: A reader does not miss an older write.
    schedule: b1 b2 w1(x) r2(x) c1 c2
    expect: T2 reads x from T1 or T1 aborts, T2 commits
