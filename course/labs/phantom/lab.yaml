question: >-
  A table holds 10, 20 and 30. A reads the range 15 to 25 twice, and B inserts a row in between.
  Does A see it?
why: >-
  A row that appears in a repeated range query is a phantom. Row locks cannot prevent it, because
  the row did not exist at the first read. Snapshot isolation hides the new row. Next-key locking
  also locks the gaps between the keys scanned, so an insert there waits, while an insert
  elsewhere proceeds.
columns:
  - {name: read committed, protocol: rc}
  - {name: snapshot isolation, protocol: si}
  - {name: next-key locking, protocol: 2pl}
cases:
  - {name: insert 18, steps: inside.sql, saw: A}
  - {name: insert 5, steps: outside.sql, saw: A}
tables:
  - values: [reads A as A reads, waits, anomalies]
predict:
  question: Under which protocols does A see the new row?
  setup: >-
    A table holds 10, 20 and 30. A reads the range 15 to 25 twice, and B inserts 18 in between. This
    runs under read committed, snapshot isolation and next-key locking.
  answers:
    - text: Only read committed
      verdict: A sees the phantom only at read committed.
      when:
        insert 18, read committed: [reads A has 18]
        insert 18, snapshot isolation: [reads A lacks 18]
        insert 18, next-key locking: [reads A lacks 18]
    - text: All but snapshot isolation
      verdict: Only snapshot isolation hides the phantom from A.
      when:
        insert 18, read committed: [reads A has 18]
        insert 18, snapshot isolation: [reads A lacks 18]
        insert 18, next-key locking: [reads A has 18]
    - text: All but next-key locking
      verdict: Only next-key locking keeps the phantom from A.
      when:
        insert 18, read committed: [reads A has 18]
        insert 18, snapshot isolation: [reads A has 18]
        insert 18, next-key locking: [reads A lacks 18]
    - text: None of the three
      verdict: No protocol shows the phantom to A.
      when:
        insert 18, read committed: [reads A lacks 18]
        insert 18, snapshot isolation: [reads A lacks 18]
        insert 18, next-key locking: [reads A lacks 18]
