// Package postgres models how PostgreSQL locks rows, tables and advisory keys, on top of package
// lockmgr. The protocol postgres, in package snapshot, reads from snapshots and uses it for writes and
// locking reads. It differs from textbook two-phase locking in these ways:
//
//   - Rows have four lock modes (manual, sec. 13.3.2). A row lock that is compatible with the holders is
//     granted at once, even if others are waiting. See controller.go.
//   - The waiters for a row keep their order only until it is updated. See race.go.
//   - Table and advisory locks have their own modes, and are granted in queue order. See named.go.
//   - One wait for a row consists of several waits in the server, each of which restarts lock_timeout
//     and deadlock_timeout. See waits.go and timers.go.
//   - A waiter checks for a deadlock once, after deadlock_timeout. It first tries to resolve a cycle
//     by reordering wait queues, and otherwise is itself the victim. Only its statement fails. See
//     policy.go and reorder.go.
//
// PostgreSQL has one node. Cycles that span shards are found by the central detector of package
// deadlock, which aborts the youngest transaction.
package postgres
