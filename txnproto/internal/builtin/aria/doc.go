// Package aria implements Aria (Lu, Yu, Cao and Madden, "Aria: A Fast and Practical Deterministic OLTP
// Database", PVLDB 13(11), 2020), following the authors' implementation (luyi0619/aria).
//
//	aria.go          the rules: reservations, dependencies, the commit rule, the fallback's locks
//	controller.go    the phases at one shard: admission, barriers, stragglers, recovery
//	sequencer.go     forms the batches, and starts each phase when all shards have completed the last
//	barrier.go       the messages between them
//	fallback.go      matches clients' retries with reruns
//	branches.go, reservations.go, lockqueues.go    data structures
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Algorithm
//
// Transactions run in batches, ordered by TID. They declare nothing beforehand.
//
// Execution phase. All read the same snapshot, buffer their writes, and reserve the rows that they have
// read and written. A reservation keeps the smallest TID.
//
// Commit phase. Each transaction looks for reservations with a smaller TID than its own:
//
//	WAW  it writes a row with such a write reservation
//	RAW  it has read a row with such a write reservation
//	WAR  it writes a row with such a read reservation
//
// It aborts on WAW or RAW. With deterministic reordering, it aborts on WAW, or on both RAW and WAR.
// A read-only transaction always commits. An aborted one keeps its place in the order, so it comes
// first in its next batch.
//
// Fallback phase, if enabled. The aborted transactions run again under Calvin's ordered locks, on the
// read and write sets of their first execution. One that needs another row aborts, with the reason
// reconnaissance, and joins the next batch.
//
// # Invariants
//
//   - A transaction is in the same batch, with the same TID, at all its shards. Whether it commits
//     depends only on that batch's read and write sets.
//   - No row changes during an execution phase, and nothing executes during a commit phase.
//   - In a batch, no two commits write the same row, so every edge of the serialization graph leads
//     from a reader to a writer. The largest TID of a cycle would have both a RAW and a WAR dependency.
//
// Batches follow each other in real time, so the history is strictly serializable.
//
// # Example
//
//	r1(x) w1(y)   T1 has no dependency
//	r2(y) w2(z)   T2 has a RAW dependency on T1, and no WAR dependency
//	c1 c2         c1 waits until T2 has executed
//
// Without reordering, T2 aborts. With it, both commit, in the serial order T2, T1.
//
// # Departures
//
// Transactions are not stored procedures here. They arrive one operation at a time, as under the other
// protocols, and only leaders execute them.
//
//   - A batch admits transactions as they arrive, up to batch-size. It is sealed when the first asks to
//     commit; those that begin later wait for the next.
//   - Writes are logged, by default with coordinator-log commit. The votes carry each shard's
//     dependencies, and the next phase starts once the writes are installed.
//   - An aborted transaction runs again only when its client retries. Use --retry immediate; any
//     backoff delays the fallback phase, and so all transactions. A client that gives up instead, as
//     under --max-attempts, stalls that phase for a whole timeout.
//   - A client may never finish or retry, so a shard waits for it only until the timeout. A straggler,
//     which has executed but missed the commit phase, moves to the next batch. It aborts with the reason
//     validation if this one has overwritten what it read. When the fallback phase times out, its
//     remaining reruns abort with the reason fallback-timeout.
//   - The fallback is on or off for the whole run.
//   - A transaction counts as read-only if it has declared so, or has only read at a single shard.
//   - A scan reserves its key range, which prevents phantoms. A rollback to a savepoint does not shrink
//     the sets.
//   - Writes cannot be buffered at the client: a shard may check a batch before a commit request arrives.
//   - The first shard's leader is the sequencer, and every phase needs all shards. So no transaction
//     commits while any shard lacks a leader. A leader change aborts all that have executed and not
//     prepared, and the next batch starts once the prepared ones have ended.
package aria
