// Package deterministic implements Calvin (Thomson, Diamond, Weng, Ren, Shao and Abadi, "Calvin:
// Fast Distributed Transactions for Partitioned Database Systems", SIGMOD 2012).
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// Calvin orders transactions before it executes them. A transaction declares its read/write set
// (its txnproto.Claims) to a sequencer. Each shard has one, which collects a batch per epoch,
// replicates it and sends every shard's scheduler its part. A scheduler waits until it has the
// epoch's batches from all sequencers, merges them into the global order, and requests each
// transaction's locks in that order. A transaction executes as soon as it holds all its locks.
// The sequencer and the scheduler run on one thread each; see txnproto.Stage.
//
//	calvin.go     the protocol, step by step, and the scheduler
//	sequencer.go  epochs, and the collection, replication and distribution of batches
//	order.go      the merge of the batches into the global order
//	txntable.go   the scheduler's transactions
//	messages.go   the messages between shards
//	describe.go   state dumps for schedule --explain and for tests
//
// Package internal/locktable has the FIFO lock queues, the range locks and the OLLP recheck.
//
// # Example
//
// This schedule deadlocks under two-phase locking:
//
//	simulate schedule 'r1(x) r2(y) w1(y) w2(x) c1 c2' --protocol calvin --explain
//
//	r1(x)     T1 is sequenced first. It gets a shared lock on x and an exclusive lock on y.
//	r2(y)     T2 is sequenced second. It queues behind T1 for both keys, so its read waits.
//	w1(y) c1  T1 finishes, and T2 gets both locks.
//	w2(x) c2  T2 has read T1's y, and commits.
//
// # Invariants
//
//   - All schedulers request locks in the same order, that of txnproto.Place: by epoch, then by
//     sequencer, then by position in the batch.
//   - Locks are granted in the order requested, so a transaction waits only for earlier ones.
//     There is no deadlock, within a shard or across shards.
//   - No conflict aborts a transaction, except an insert or delete that invalidates its
//     reconnaissance query. Failures can abort it too; see "Leader changes".
//   - A transaction holds all its locks on a shard before it executes there, and until it finishes.
//     As under two-phase locking, histories are serializable, and a read-only participant may release
//     its locks when it prepares.
//   - A transaction that begins after another has committed is sequenced after it, so histories are
//     strictly serializable.
//
// # Where the transaction logic runs
//
// With --logic node, execution follows the paper. The log holds transaction inputs, every shard that
// a transaction writes executes it, and there is no vote. The host does this (txnproto.Runner and
// package commit/calvin) once the scheduler has granted the locks:
//
//	node ─ input, read/write set ─► sequencer                  collects until the epoch ends
//	                                sequencer ─► log           one entry per batch
//	                                sequencer ─► schedulers    each gets its part of the batch
//	                                             schedulers    lock, then let their hosts execute
//
// Unlike in the paper, only leaders execute, and followers receive the writes asynchronously. All
// declared rows are read, including those that are only written.
//
// With --logic client, the logic runs at the client, for comparison with the other protocols:
//
//	client ─ reconnaissance ─► shards          reads without locks, to find the rows of its scans
//	client ─ read/write set ─► sequencer       collects until the epoch ends, then logs the batch
//	client ◄─ position ─────── sequencer       and sends the batch to the schedulers
//	client ─ operations ─────► schedulers      each waits until the transaction holds its locks there
//	client ─ commit ─────────► coordinator     one log entry with the writes of all shards
//
// Locks are then held across round trips and think time. A batch holds only read/write sets, so a
// shard cannot recompute the writes, and they must be logged before the commit is acknowledged. By
// default the coordinator collects them in one round trip and logs them in one entry (coordinator
// log; Stamos and Cristian 1990, 1993). With --commit two-phase, each participant logs its own. A
// participant votes no only after a leader change.
//
// With --full-replication, every region has a copy of all rows and executes the input, as in the paper. The
// sequencers of one region then order all transactions, and package replica takes the place of this one.
//
// # Leader changes
//
// A shard's lock table and its unsent batches are lost with its leader. The new leader takes no part
// in earlier epochs, and exchanges msgHello with the other shards to agree where their batches resume.
//
// With --logic node, no logged transaction is lost. Sequencers resend the logged batches that a shard
// may not have executed. With --logic client, the attempts that depended on the lost state abort with
// leader-change and are sequenced again. Prepared ones keep their write locks.
//
// # Other departures from the paper
//
//   - The paper locks only records. For a transaction whose read/write set depends on the data, its
//     optimistic lock location prediction (OLLP) runs a reconnaissance query, and restarts the
//     transaction if the prediction is wrong at execution. Here a program declares the ranges that it
//     scans, and reconnaissance finds their rows. Each row is locked, and so is the range, in shared
//     mode, to prevent phantoms between the recheck and the commit. A failed recheck aborts with the
//     reason reconnaissance.
//   - The paper's sequencers close an epoch every 10 ms, even when idle. Here an unused epoch costs
//     nothing: a sequencer announces an epoch when it gets its first transaction, and the others then
//     close it too. That costs one more message per sequencer and epoch, and delays nothing unless a
//     link is slower than an epoch and a log write together. With --logic node, an announcement covers
//     the next 100 epochs.
//   - NOWAIT and SKIP LOCKED have no effect, because locks are requested before the operation that
//     carries the clause.
package deterministic
