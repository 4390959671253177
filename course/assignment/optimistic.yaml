title: Optimistic validation
description: >
  Implement optimistic concurrency control with backward validation. Grant
  every operation at once. At its commit, abort a transaction if something
  that it has read was overwritten since.
points: {properties: 40, schedules: 60}
schedules:
  - title: A read ignores an uncommitted write.
    schedule: w1(x) r2(x) c2 c1
    expect: nobody waits, T2 reads the initial x, nobody aborts
  - title: A write does not wait for a reader.
    schedule: r1(x) w2(x) c1 c2
    expect: nobody waits, nobody aborts
  - title: Blind writes need no validation.
    schedule: w1(x) w2(x) c2 c1
    expect: nobody waits, nobody aborts
  - title: A stale read fails the validation.
    schedule: r1(x) w2(x) c2 w1(y) c1
    expect: nobody waits, T2 commits, T1 aborts
  - title: The first committer wins, although it is older.
    schedule: r1(x) r2(x) w1(x) w2(x) c1 c2
    expect: nobody waits, T1 commits, T2 aborts
  - title: The first committer wins, although it is younger.
    schedule: r1(x) r2(x) w1(x) w2(x) c2 c1
    expect: nobody waits, T2 commits, T1 aborts
