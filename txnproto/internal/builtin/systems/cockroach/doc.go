// Package cockroach models CockroachDB's serializable transactions.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A client's gateway coordinates its transaction. It reads at readTS, from its hybrid logical clock, and
// will commit at writeTS. An intent is a replicated, provisional write, and also a lock. The shard of the
// first lock, the anchor, has the transaction record, which decides the outcome.
//
// # Commit
//
// The gateway buffers writes until the commit, as CockroachDB 26.2 does by default in explicit serializable
// transactions. A write that depends on its row first makes a locking read. If all writes are at the anchor,
// they commit in one phase, with no intents and no record:
//
//	gateway ─ commit-in-batch ► anchor ─► log    the committed writes
//
// Otherwise the commit is parallel:
//
//	gateway ─ commit-in-batch ► anchor ─► log    intents, and a staging record that lists the other writes
//	gateway ─ write-batch ────► shards ─► log    in parallel; intents
//	client ◄─ committed                          implicitly, after one round of consensus
//	gateway ─ make-explicit ──► anchor ─► log    committed record, the second round
//	anchor ── resolve-intents ► shards           install the writes and release the locks
//
// If the anchor's writes are pushed and the transaction has not read, the anchor moves the commit forward by
// itself (a server-side refresh). After any other push, the gateway refreshes its reads, and then commits the
// intents explicitly with end-txn. After a timeout it asks the anchor to roll back, and so learns the outcome.
//
// With one-phase=false, each write is sent when it is issued, as in the RFC on parallel commit:
//
//	gateway ─ write ──────────► shard ─► log     intent; answered before it is replicated
//	gateway ─ refresh ────────► shards           only if writeTS has moved above readTS
//	gateway ─ end-txn ────────► anchor ─► log    staging record, which lists the in-flight writes
//	gateway ─ query-intent ───► shards           in parallel; answered when they are replicated
//	client ◄─ committed                          implicitly; the rest is as above
//
// # Conflicts
//
//	write below a read or a version     writeTS moves above it (timestamp cache)
//	locking read below a version        readTS moves above it, by a refresh
//	read below an uncertain write       likewise
//	read above a lock, or second lock   waits, and after push-delay pushes the holder
//
// A non-locking read waits only while its key has a lock at or below its timestamp. When that is released, the
// read goes before the queued locking requests, which are served in order of arrival.
//
// A refresh checks that no key that was read has a write between the old and the new readTS. Otherwise
// the transaction restarts. A push waits at the holder's record, unless the pusher has a higher priority,
// there is a deadlock, or the record has expired. At a staging record, these cases start status
// recovery, which commits if it finds all in-flight writes, and none above the record's timestamp.
//
// A write is uncertain if it may have committed before the reader began: it is less than max-offset
// above the reader's first timestamp, and its shard served it before the reader's first visit there.
//
// # Invariants
//
//   - A transaction commits only at a timestamp at which all its reads are in the timestamp caches,
//     and that is not below any of its intents. So timestamp order is a serial order, whatever the clocks.
//   - While no two clocks differ by more than max-offset, a read sees every write of its key that was
//     acknowledged before its transaction began. Transactions without a common key can be serialized
//     against their order in real time.
//   - A buffered write is executed at most once, and never after its shard has reported it as missing.
//   - A record outlives the intents of a committed transaction.
//
// # Differences from CockroachDB
//
//   - A shard is one range, and has its own hybrid clock and observed timestamps, instead of its node's.
//   - A new leaseholder takes its low-water mark from Host.NewestTS, which stands for the start of its
//     lease. That, and Host.OldestTS for garbage collection, is all that is known without a message.
//   - A restart is a new attempt, which keeps its uncertainty interval but not its locks. So it can
//     commit in one phase, which CockroachDB allows only in the first epoch.
//   - Pending records and their heartbeats are not replicated, and shards remember the spans that were
//     read. So a leader change aborts a transaction that has a pending record there, or returns there
//     for an operation or a refresh. A new leaseholder recovers its staging records at once.
//   - A locking read keeps its lock while its transaction refreshes.
//   - Resolving an intent releases its lock before that is replicated.
//   - Buffered writes are sent once: those of a pushed commit stay as intents. CockroachDB sends them again
//     after the refresh. A batch also keeps its earlier locks while it waits for a later one.
//   - A blind write takes no lock before the commit, like a Put of the key-value layer. SQL can ask for
//     one (MustAcquireExclusiveLock). The buffer has no size limit, and answers locking reads of its rows.
//   - There are no closed timestamps, follower reads, shared locks or weaker isolation levels.
//
// # Steps in simulate explain
//
// With one-phase=false, after the reads and writes, the steps of the RFC on parallel commit have these names:
//
//	staged record and, in parallel, proof of the writes  end-txn, log: staging record; query-intent
//	after the reply, committed record                    make-explicit, log: commit
//	intents are resolved                                 resolve-intents
//
// # Sources
//
// The model follows the page "Transaction Layer" of cockroachdb/docs, version 26.2, and these parts of
// cockroachdb/cockroach: the RFC 20180324_parallel_commit, concurrency_control.go, lock_table.go,
// replica_write.go, cmd_push_txn.go, the write buffer, committer and span refresher in kvcoord, and the setting
// kv.lock.exclusive_locks_block_non_locking_reads.enabled.
package cockroach
