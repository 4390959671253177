question: >-
  A writer waits for a row that readers have locked, and more readers arrive. Does the writer
  starve?
why: >-
  Lock requests are granted in arrival order (FIFO). A new reader queues behind the waiting
  writer, although its shared lock is compatible with those already held. If readers could
  overtake, the writer might wait forever (starvation).
cases:
  - {name: one late reader, protocol: 2pl, schedule: "r1(x) r2(x) w3(x) r4(x) c4 c1 c2 c3"}
  - {name: two late readers, protocol: 2pl, schedule: "r1(x) w2(x) r3(x) r4(x) c3 c4 c1 c2"}
tables:
  - values: [waits, commits as commit order]
