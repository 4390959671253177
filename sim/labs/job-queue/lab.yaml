question: Three workers each claim the next unassigned job. Do they block each other?
why: >-
  With FOR UPDATE, each worker tries to lock the job that the previous one still holds, so they
  run one at a time. SKIP LOCKED ignores locked rows, so each worker gets a different job without
  waiting.
cases:
  - {name: for update, steps: wait.sql}
  - {name: for update skip locked, steps: skip.sql}
tables:
  - values: [reads A as A's job, reads B as B's job, reads C as C's job, waits]
