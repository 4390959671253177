question: Two batches update overlapping sets of rows. Can they deadlock?
why: >-
  Batches that first lock all their rows in key order (ORDER BY id FOR UPDATE) cannot deadlock. A
  lock taken before that statement breaks the order. A missing row is not locked, so check what
  the query returns: in the last case A requests rows 3 and 7, but B can still insert row 7 and
  waits only for row 3.
cases:
  - {name: locks in key order, steps: ordered.sql}
  - {name: B locks row 3 first, steps: broken.sql}
  - {name: row 7 is missing, steps: missing.sql}
tables:
  - values: [reads A as ids A selects, waits, errors]
