// Package percolator models the transactions of Percolator (Peng and Dabek 2010, figure 6) and TiDB's
// extensions of them. The protocol percolator has the extensions off by default, and guarantees snapshot
// isolation. The protocol tidb has them on, as a new cluster of TiDB 7.0 or later does.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// The client coordinates. It reads at start_ts from the oracle, buffers its writes, and then commits:
//
//	client ── prewrite ────────► every shard    checks for conflicts, logs locks and values
//	client ── timestamp ───────► oracle         commit_ts
//	client ── commit-primary ──► primary        logs the commit record: the commit point
//	client ── decide ──────────► secondaries    not awaited
//
// Under async-commit, the oracle is asked first, and the last prewrite is the commit point. Each lock
// has a min_commit_ts above every snapshot read at its shard, and commit_ts is their maximum. Under
// one-phase, the prewrite of a sole shard computes commit_ts in the same way and commits at once. Under
// pessimistic, writes and locking reads lock their rows as they execute, so prewrite cannot conflict.
//
// There is no recovery of the client. Whoever meets one of its locks asks the primary, and resolves the
// lock: forward if the primary has committed, and back if it has not and its TTL has expired.
//
//	committer.go    the client: prewrite and commit
//	locker.go       the client: pessimistic locks and statement retry
//	resolver.go     the client of a blocked transaction: lock resolution
//	mvcc.go         a shard's reads, conflict checks and lock table
//	pessimistic.go  a shard's pessimistic locks
//	store.go        a shard's commands and their log records
//	gc.go           the removal of commit and rollback records
//
// # Statement retry
//
// A lock request carries for_update_ts, which starts as start_ts. It waits for the holder, for at most 50 s,
// and of several waiters the one with the lowest start_ts is served first. Plain reads ignore these locks.
// If the row then has a newer version, the shard grants the lock all the same and returns that version:
// TiDB's fair locking. The client gets a new for_update_ts from the oracle, and retries the statement. A
// statement with one lock reuses the returned row, so the retry costs one round trip to the oracle. A
// statement with several, such as a batch under --pipeline, also sends all its requests again.
//
// Writes stay at the client until the prewrite. A write first locks its row, unless the transaction has done
// so. As in TiKV, pessimistic locks are only in the leader's memory, and a central detector finds deadlocks.
//
// Plain reads and scans still see the snapshot of start_ts. A transaction's isolation therefore depends on
// its operations:
//
//	only plain reads               a consistent snapshot
//	only locking reads and writes  serializable among such transactions and the read-only ones
//	both                           read committed: lost updates and read skew are possible
//
// TiDB calls this repeatable read, as MySQL does. Runs are checked against read committed.
//
// # Invariants
//
//   - A pessimistic transaction's commit_ts is above its for_update_ts, and so above every version that it
//     has locked.
//   - A lock is removed only by a durable commit or rollback record.
//   - A shard tells a resolver "aborted" only after it has logged a rollback record, which makes a
//     late prewrite fail.
//   - A commit record that a resolver can ask for is kept until no shard has a lock of its transaction.
//
// # Departures
//
//   - A shard's keys are prewritten, committed and resolved together, so the primary is a shard. All
//     shards are prewritten in parallel, as in TiDB.
//   - A blocked operation waits at the shard and resumes when the lock is removed, instead of backing
//     off and polling. Readers do not push min_commit_ts to pass a live lock, as TiDB's can do with the
//     prewrite of a two-phase commit, but not with that of an async or one-phase commit.
//   - Pessimistic locks are those of protocol 2pl, and are all exclusive. Its deadlock detector counts the earlier
//     waiters as blockers, and aborts the youngest transaction. TiKV aborts the one that closes the cycle.
//   - A statement with several locks keeps them during its retry. TiDB releases them and queues again. It
//     also retries such a statement if it deadlocks over its own keys.
//   - A transaction aborts if, after a scan, it deletes a row that another has deleted since start_ts. An
//     application would see that no row was affected, or search with FOR UPDATE; a program can do neither.
//   - A dead client's pessimistic locks expire like any unprepared branch, not after lock-ttl. A leader change
//     aborts their transactions, whereas TiKV accepts the prewrite if the row has not changed.
//   - Every transaction is explicit. TiDB first runs an autocommit statement optimistically.
//   - With statement-retry=false, percolator uses the locks of protocol si, which are granted in order of arrival,
//     and sends each write to its shard.
//   - Requests to the oracle are not batched.
//   - Heartbeats are not logged, so a new leader restarts the TTL.
//   - An optimistic locking read leaves its commit record only in the leader's memory. A new leader
//     therefore refuses the prewrites of transactions that began before its term.
//   - A resolver checks the secondaries of an async commit one at a time, and only the number of its keys is
//     limited. TiDB also limits their total size to 4 KiB.
//   - A shard resolves a lock by itself one TTL after it has expired. TiDB leaves that to garbage collection.
//   - A new leader takes max_ts from Host.NewestTS, and the safe point is Host.OldestTS. TiKV asks the
//     placement driver for both.
//
// # Steps in simulate explain
//
// After the start timestamp and the reads, Percolator prewrites the primary, prewrites the secondaries, gets a
// timestamp and commits the primary. The chart follows TiDB instead:
//
//	default                    prewrite all, timestamp, commit primary  3 round trips, 2 log writes
//	async or one-phase commit  timestamp, prewrite all                  2 round trips, 1 log write
//
// # Sources for TiDB
//
//	pingcap/docs    pessimistic-transaction.md, system-variables.md
//	pingcap/tidb    pkg/sessiontxn/isolation/repeatable_read.go
//	tikv/client-go  txnkv/transaction/{txn,pessimistic,2pc}.go
//	tikv/tikv       acquire_pessimistic_lock.rs, lock_waiting_queue.rs, deadlock.rs, lock.rs, check_txn_status.rs;
//	                raftstore's peer.rs, in which a leader sends its entries before it writes them
//	tikv/pd         tso.go, lease.go
package percolator
