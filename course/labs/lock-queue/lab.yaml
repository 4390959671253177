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
predict:
  question: Does a late reader overtake the waiting writer?
  setup: T1 and T2 hold shared locks on x, and T3 waits to write it. Then T4 asks to read x.
  answers:
    - text: Yes, it reads at once
      verdict: The late reader shares the lock at once, so the writer can starve.
      when: {one late reader: [waits lacks T4 waits, aborts = none]}
    - text: No, it waits for the writer
      verdict: The late reader queues behind the writer, so the writer does not starve.
      when: {one late reader: [waits has T4 waits for T3, aborts = none]}
    - text: No, it is aborted
      verdict: The late reader is aborted in favour of the writer.
      when: {one late reader: [aborts has T4]}
