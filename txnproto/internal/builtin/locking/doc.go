// Package locking implements two-phase locking (2PL) and its textbook variants.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Algorithm
//
// A transaction takes a shared lock (S) on a row before it reads it, and an exclusive lock (X) before
// it writes it. Shared locks are compatible only with each other; a conflicting request waits in the
// row's queue, whose order the parameter queue selects. A scan also locks the gaps between its rows,
// against phantoms. The two-phase rule is that a transaction acquires no lock after it has released
// one. Its lock point is the end of the growing phase, when it holds all its locks, and every schedule
// is conflict equivalent to the serial order of lock points (Eswaran, Gray, Lorie and Traiger 1976).
//
// All variants but 2pl-basic are strict. They hold read locks as well as write locks until commit or
// abort, which is also called rigorous 2PL, so there are no dirty reads or cascading aborts. They
// differ in how they handle deadlocks:
//
//	2pl            twophase.go   waits; detects cycles and aborts a victim (detection.go)
//	2pl-timeout    timeout.go    waits for a limited time
//	2pl-nowait     nowait.go     aborts on any conflict
//	2pl-waitdie    waitdie.go    waits for younger transactions; aborts if a blocker is older
//	2pl-woundwait  woundwait.go  waits for older transactions; aborts younger holders; queues by age
//	2pl-ordered    ordered.go    predeclares its locks and takes them in key order
//	2pl-basic      basic.go      as 2pl, but releases locks early, from its lock point on
//
// # Example
//
// T1 is older than T2. Each reads one row and then writes the other's:
//
//	simulate schedule 'r1(x) r2(y) w1(y) w2(x) c1 c2' --protocol 2pl
//
//	step   changed lock table entry    waits-for graph
//	r1(x)  x: T1 S
//	r2(y)  y: T2 S
//	w1(y)  y: T2 S | waiting: T1 X     T1 → T2
//	w2(x)  x: T1 S | waiting: T2 X     T1 → T2 → T1: abort the youngest, T2
//	a2     y: T1 X                     w1(y) resumes
//	c1     (no locks are left)
//
// Under wait-die, T1 waits at w1(y) and T2 dies at w2(x), so the cycle never forms. Under wound-wait,
// T1 wounds T2 at w1(y). Under no-wait, T1 aborts at w1(y) and T2 commits.
//
// # Invariants
//
// After each call of a controller:
//   - The locks that different transactions hold on one key are compatible.
//   - Every waiting request has a blocker.
//   - A transaction that has scanned an absent key holds a shared lock that covers it.
//   - With granularity=auto, a transaction that locks a row holds an intention lock, or a stronger one,
//     on the table.
//   - Under wait-die, no transaction waits for an older one. Under wound-wait, one that blocks an older
//     transaction is aborting or has prepared. Under detection, every cycle has a check or a victim's
//     abort pending, unless detect=off.
//
// # Sharding and other departures from the papers
//
//   - Each shard has its own lock table, on its leader. The client asks to commit only after its last
//     operation on any shard, so the two-phase rule holds globally. A shard that was only read can
//     therefore release its locks at prepare.
//   - With --write-path buffered, write locks are acquired during the commit, so a transaction can be
//     prepared on one shard while it waits on another. A shard that was only read then keeps its locks
//     until the decision, and wound-wait wounds a prepared transaction through its coordinator.
//     2pl-ordered and 2pl-basic refuse buffered writes and ignore --pipeline, since they depend on the
//     order of operations. 2pl-basic also refuses --commit coordinator-log.
//   - Locks are not replicated. A new leader locks the write sets of the prepared transactions again.
//     These need no read locks, being past their lock points. The shard's other transactions abort.
//   - A cycle that spans shards is found by a central detector on shard 0, or by edge chasing with
//     detect=probe. Both use messages, so they can find a deadlock that no longer exists.
//   - Under wait-die, queues are FIFO, so a requester also dies for an older waiter. With queue=youngest it
//     is compared only with the holders, as in DBx1000.
//   - A retry that meets the locks of its own previous attempt waits for their release. The host holds its
//     operation back, so the controller never sees that conflict.
//   - Of SQL's four row lock strengths, FOR KEY SHARE is FOR SHARE, and FOR NO KEY UPDATE is FOR
//     UPDATE.
//   - NOWAIT and lock timeouts fail only the operation, so a program can catch the error and continue.
//     A query with LIMIT and SKIP LOCKED searches without locks, and then locks the rows that it
//     returns.
//   - A rollback to a savepoint releases the locks acquired since, unless savepoint-locks=keep.
//
// # Where each rule is
//
// This package has the protocols. Their lock manager is in internal/lockmgr.
//
//	growing phase                  twophase.go: lockOperation
//	shrinking phase, strictness    twophase.go: Finish
//	early release                  basic.go, with readsfrom.go and dirtywrites.go
//	intention locks, escalation    granularity.go
//	timestamps for prevention      policy.go
//	when to look for deadlocks     detection.go
//	compatibility, conversion      internal/lockmgr/modes.go
//	queueing, upgrade, grant       internal/lockmgr/locktable.go
//	queueing by age                internal/lockmgr/ordering.go
//	granting policies              internal/lockmgr/granting.go
//	blocking and resuming          internal/lockmgr/manager.go
//	deadlock policy interface      internal/lockmgr/policy.go
//	waits-for graph, cycle search  internal/lockmgr/waitsfor.go
//	phantoms, next-key locking     internal/lockmgr/nextkey.go
//	victim selection               internal/deadlock/victim.go
//	distributed detection          internal/deadlock/centralized.go, probe.go
//
// The models of InnoDB's and PostgreSQL's lock managers are not part of these protocols. They are in
// internal/innodb and internal/postgres, and servers.go exports them for package snapshot. Package
// spanner builds on [NewWoundWait].
package locking
