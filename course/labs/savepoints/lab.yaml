question: What does ROLLBACK TO a savepoint undo, and does RELEASE commit anything?
why: >-
  ROLLBACK TO undoes everything after the savepoint, including later savepoints. The savepoint
  itself remains and can be used again. RELEASE removes it, so ROLLBACK TO then fails, but commits
  nothing: a full ROLLBACK still undoes all the work. After an error, ROLLBACK TO lets the
  transaction continue and commit.
show: select n from t order by n
cases:
  - {name: rollback to savepoint, steps: back.sql}
  - {name: "release, then rollback", steps: release.sql}
  - {name: "error, then rollback to", steps: error.sql}
tables:
  - values: [show n as values committed, errors]
predict:
  question: Which values are committed?
  setup: >-
    A inserts 1, sets savepoint one, inserts 2, sets savepoint two and inserts 3. It rolls back to
    one, inserts 4, rolls back to one again and commits.
  answers:
    - text: Only 1
      verdict: Each ROLLBACK TO undoes everything after the savepoint, so only 1 is committed.
      when: {rollback to savepoint: [show n = 1]}
    - text: 1 and 2
      verdict: ROLLBACK TO stops at the later savepoint, so 1 and 2 are committed.
      when: {rollback to savepoint: ["show n = 1, 2"]}
    - text: 1 and 4
      verdict: The second ROLLBACK TO has no effect, so 1 and 4 are committed.
      when: {rollback to savepoint: ["show n = 1, 4"]}
    - text: "None: the second rollback fails"
      verdict: The second ROLLBACK TO fails, so nothing is committed.
      when: {rollback to savepoint: [show n = none, errors != none]}
