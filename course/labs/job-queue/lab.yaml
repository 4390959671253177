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
predict:
  question: Which job does worker B get?
  setup: >-
    Three workers each claim the first unassigned job with SELECT FOR UPDATE. A has locked job 1
    when B asks.
  answers:
    - text: Job 2, at once
      verdict: With FOR UPDATE, B gets the next job without waiting.
      when: {for update: [reads B = 2, waits lacks B waits]}
    - text: Job 2, after a wait
      verdict: With FOR UPDATE, B waits for A and then gets the next job.
      when: {for update: [reads B = 2, waits has B waits]}
    - text: Job 1, after a wait
      verdict: With FOR UPDATE, B waits for A and then gets the same job.
      when: {for update: [reads B = 1, waits has B waits]}
    - text: None, after a wait
      verdict: With FOR UPDATE, B waits for A and then gets no job.
      when: {for update: [reads B = no rows, waits has B waits]}
