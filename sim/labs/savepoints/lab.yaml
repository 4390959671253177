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
