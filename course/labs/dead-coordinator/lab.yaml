question: >-
  In Percolator, the client coordinates its own commit. A client updates two rows on two shards and
  dies. At 300 ms, another client needs the same rows. Who removes the locks, and how long does it wait?
why: |-
  Each lock names the transaction's primary lock, and whoever meets it asks the primary. If that has
  committed, the lock is rolled forward at once. If not, the owner may only be slow, so its locks are
  rolled back only after their TTL, here 1 s.

  Under async commit, the last prewrite is the commit point. The same death then leaves a committed
  transaction, and the other client rolls it forward after the TTL.

  When the first client restarts, it retries only if it was rolled back. Both updates happen once.
run:
  replication: raft
  network: 10ms
  fsync: 0s
  shards: "2"
  placement: range
  distribution: uniform
  keys: "2"
  ops: "2"
  read: "0"
  rmw: "1"
  clients: "2"
  per-client: "1"
  warmup: 0s
cases:
  - name: dies before prewrite
    protocol: percolator
    param: {lock-ttl: 1s}
    run: {fault: "client-death:c0@10ms+2s,client-death:c1@0s+300ms"}
  - name: dies after prewrite
    protocol: percolator
    param: {lock-ttl: 1s}
    run: {fault: "client-death:c0@90ms+2s,client-death:c1@0s+300ms"}
  - name: dies after primary commit
    protocol: percolator
    param: {lock-ttl: 1s}
    run: {fault: "client-death:c0@140ms+2s,client-death:c1@0s+300ms"}
  - name: dies after prewrite, async commit
    protocol: percolator
    param: {lock-ttl: 1s, async-commit: "true"}
    run: {fault: "client-death:c0@90ms+2s,client-death:c1@0s+300ms"}
tables:
  - values: [blocked as blocked (ms), counter locks-rolled-back as rolled back, counter locks-rolled-forward as rolled forward]
predict:
  question: What happens to a dead client's locks?
  setup: >-
    In Percolator, a client locks two rows (the prewrite) and dies before it commits. Its locks have
    a time to live (TTL) of 1 s, and it restarts after 2 s. At 300 ms, another client needs the same
    rows.
  answers:
    - text: Rolled back at once
      verdict: If the client dies after its prewrite, its locks are rolled back at once.
      when: {dies after prewrite: [counter locks-rolled-back > 0, blocked < 200]}
    - text: Rolled back after the TTL
      verdict: >-
        If the client dies after its prewrite, its locks are rolled back only when their TTL
        expires.
      when: {dies after prewrite: [counter locks-rolled-back > 0, blocked > 500]}
    - text: Rolled forward
      verdict: If the client dies after its prewrite, the other client completes the commit.
      when: {dies after prewrite: [counter locks-rolled-forward > 0]}
    - text: Held until it restarts
      verdict: If the client dies after its prewrite, no other client removes its locks.
      when: {dies after prewrite: [counter locks-rolled-back = 0, counter locks-rolled-forward = 0]}
