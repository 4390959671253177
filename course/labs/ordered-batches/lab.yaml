question: Two batches update overlapping sets of rows. Can they deadlock?
why: >-
  Batches that first lock all their rows in key order (ORDER BY id FOR UPDATE) cannot deadlock. A
  lock taken before that statement breaks the order. A missing row causes no error, so check what
  the query returns: in the last case A requests rows 3 and 7, gets only row 3 and rolls back.
cases:
  - {name: locks in key order, steps: ordered.sql}
  - {name: B locks row 3 first, steps: broken.sql}
  - {name: row 7 is missing, steps: missing.sql}
tables:
  - values: [reads A as ids A selects, waits, errors]
predict:
  question: Can batches that lock in key order deadlock?
  setup: >-
    Two batches lock overlapping rows with ORDER BY id FOR UPDATE. In the second case, B has updated
    row 3 beforehand.
  answers:
    - text: In neither case
      verdict: The batches do not deadlock, even after an earlier lock.
      when: {locks in key order: [errors = none], B locks row 3 first: [errors = none]}
    - text: Only in the second case
      verdict: The batches deadlock only if an earlier lock breaks the key order.
      when: {locks in key order: [errors = none], B locks row 3 first: [errors has deadlock]}
    - text: In both cases
      verdict: The batches deadlock in spite of the key order.
      when: {locks in key order: [errors has deadlock], B locks row 3 first: [errors has deadlock]}
