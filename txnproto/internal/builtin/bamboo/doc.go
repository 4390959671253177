// Package bamboo implements Bamboo (Guo, Wu, Yan and Yu, "Releasing Locks As Early As You Can: Reducing
// Contention of Hotspots by Violating Two-Phase Locking", SIGMOD 2021): wound-wait in which a
// transaction retires each lock after using it, so that a hot row is locked for one operation instead
// of a whole transaction. The rules and defaults follow the authors' implementation,
// github.com/ScarletGuo/Bamboo-Public. The package uses only the public interface of txnproto.
//
//	bamboo.go      the rules: acquire, retire, commit, release and cascade
//	dirtyreads.go  which version a transaction reads
//	timestamps.go  when a transaction gets its timestamp
//	locktable.go, txn.go  the state of keys and transactions
//	waits.go       blocking and resuming transactions
//	describe.go    the state as text
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Algorithm
//
// A lock entry has a list of retired locks, an owner and a list of waiters. By default, a request keeps
// its timestamp over retries.
//
//  1. To acquire a lock, a transaction wounds every younger one that holds a conflicting lock, retired
//     or not, and joins the waiters.
//  2. Waiters are granted in timestamp order, while they do not conflict with the owner. Retired locks
//     do not block them: they read the last retired write.
//  3. A write retires its lock once it is performed. A read retires at once.
//  4. A transaction's commit semaphore counts its locks that a conflicting lock precedes. It may
//     commit only when the semaphore is zero.
//  5. An abort cascades to every transaction that follows one of its writes in a lock entry.
//  6. A second write of a row takes the retired lock back, and aborts the transactions that follow it.
//
// As an exception to rule 1, a read does not wound a younger writer. It is placed before that writer in
// the retired list, and reads the preceding version. The parameter reads-wound disables this.
//
// # Invariants
//
//   - Conflicting locks of an entry are in serialization order, and their transactions commit in that
//     order. Committed transactions are therefore serializable and have read only committed data.
//   - A transaction waits for, or depends on, only one that is older, wounded or already decided. There
//     is no deadlock, within or across shards.
//   - A transaction that will abort may have read uncommitted or inconsistent data.
//
// # Example
//
//	w1(x)  T1 writes x and retires its lock
//	r2(x)  T2 reads the write of T1; its semaphore is 1
//	w2(y)
//	r3(y)  T3 reads the write of T2; its semaphore is 1
//	c3     T3 waits for T2
//	a1     T2 aborts, and T3 with it
//
// Under wound-wait, T2 waits at r2(x) until T1 has finished, and only T1 aborts.
//
// # Sharding and replication
//
//   - Each shard has its own commit semaphore for a transaction, and votes when that is zero. Locks are
//     released after the decision is logged, so a hot row commits once per log write, or once per
//     two-phase commit. Bamboo saves only the execution time after the access.
//   - A transaction can be prepared on one shard while it waits for an older one on another. If the older
//     one then needs its lock, they would deadlock. The shard therefore asks the coordinator to abort the
//     prepared transaction (txnproto.Wounder), and the older one waits for the outcome.
//   - Read-only transactions and participants take the full commit protocol; txnproto.ReadRule shows
//     why. Writes cannot be buffered or pipelined.
//   - A new leader restores the write locks of prepared transactions, as retired.
//
// # Other departures
//
//   - A shard cannot know whether a write is the transaction's last of that row. So every write
//     retires, and rule 6 applies if it was not the last. A read for update keeps its lock until the
//     write.
//   - The authors' code does not retire the writes in a final fraction of a transaction, which gain
//     little and can cascade. A shard does not know a transaction's length, so retire-ops counts from
//     its start.
//   - The authors' code gives each retry a new timestamp, and by default assigns it at the attempt's first
//     conflict. The parameter timestamp selects either; the latter needs a single shard, because all
//     shards must agree on the order. A higher class priority counts as older.
//   - A scan takes a shared lock on its key range, which prevents phantoms.
//   - A rollback to a savepoint cascades like an abort, for the writes that it undoes.
package bamboo
