// Package lockmgr is the lock manager of one shard, after Gray and Reuter 1993, ch. 7-8. It grants
// locks, queues conflicting requests, and resumes an operation when its request is granted. The
// protocols in package locking decide which locks an operation needs, when they are released, and
// how deadlocks are handled.
//
//	Manager          manager.go    runs operations: blocks, resumes and aborts them
//	Release          release.go    releases locks; savepoint.go has partial rollbacks
//	Policy           policy.go     the interface of deadlock policies
//	Scheduler        scheduler.go  lock timeouts and pending deadlock checks
//	WaitsFor         waitsfor.go   the waits-for graph and its cycle search
//	NextKeyLocking   nextkey.go    range locks for scans and inserts
//	KeySpace         keyspace.go   the keys that delimit gaps; splits and merges gap locks
//	Table            locktable.go  the rules for granting, upgrading and queueing; ordering.go has queues by age
//	granting         granting.go   asks a granting policy which waiter is next
//	Entry, Request   entry.go      the holders of one key; queue.go has its waiters, and overtaking.go moves them
//	cohort           cohort.go     consecutive waiters that a scan of a long queue treats as one
//	thinLock         thinlock.go   the compact form of a lock that only one transaction has requested
//	Txn              txn.go        a transaction's locked keys and its current wait
//	Mode, Lock       modes.go      the compatibility and conversion matrices
//
// Nothing blocks the caller. A request that must wait stays in its queue, and the controller answers
// txnproto.Waiting. A release only records which requests it granted; Manager.Settle then resumes
// their operations and runs the deadlock checks that are due. So a protocol is never re-entered
// while the lock table is being changed.
//
// After Settle, these invariants hold:
//   - The locks that different transactions hold on one key are compatible.
//   - Every waiting request has a blocker, so no grant is missed.
//   - A transaction waits for at most one request on a shard.
package lockmgr
