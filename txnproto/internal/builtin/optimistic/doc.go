// Package optimistic implements optimistic concurrency control (OCC).
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A transaction has three phases. In the read phase (Access) it reads committed rows without
// locks, and the host buffers its writes. The validation phase (Prepare) tests whether it can be
// serialized. In the write phase the host installs its writes through the shard's replicated log,
// and then calls Finish. From a successful validation until Finish, a transaction is prepared.
//
// Each protocol's rules are in the file named after it:
//
//	occ.go          Kung and Robinson: no write set since start tn intersects the read set
//	occparallel.go  the same, and no write set of a concurrent write phase intersects the write set
//	occforward.go   Härder: the write set intersects the read set of no active transaction
//	occversion.go   a version column: the rows both read and written are unchanged
//	silo.go         Silo: lock the write set; the read set is unchanged and unlocked
//	tictoc.go       TicToc: lock the write set; the read set is valid at a computed commit_ts
//
// The other files support them:
//
//	conflict.go       whether to wait or abort on a conflict with a prepared transaction
//	reservations.go   starvation avoidance for the transactions that wait
//	history.go        occ and occ-parallel: validated transactions by transaction number
//	validation.go     the other four: the controller that takes them through the phases
//	txntable.go       its open transactions and write locks
//	changelog.go      its recent inserts and deletes, for phantom detection
//	rowtimestamps.go  TicToc's wts and rts
//	readset.go, keyindex.go, slotlist.go  small data structures
//	describe.go       state dumps for schedule --explain and for tests
//
// # Example
//
// T3 overwrites x after T2 has read it, and commits first:
//
//	simulate schedule 'r1(x) w1(z) c1 r2(x) w3(x) c3 w2(y) c2' --protocol occ --explain
//
//	occ          T1 gets tn 1, so T2 has start tn 1. T3 gets tn 2. At c2, finish tn is 2, and
//	             the write set {x} of tn 2 intersects T2's read set: T2 aborts.
//	occ-forward  At c3, T3's write set intersects the read set of the active T2: T2 is killed.
//	occ-version  T2 does not write x, so x is not validated: T2 commits.
//	silo         At c2, phase 2 finds that the TID of x has changed: T2 aborts.
//	tictoc       Every row starts with wts = rts = 1. T1 commits at 2 and extends the rts of x
//	             to 2, so T3 commits at 3. T2 needs commit_ts 2 to write y, and the version of
//	             x that it read is valid from 1 to 2: T2 commits, and is serialized before T3.
//
// # Invariants
//
//   - A transaction reads only committed versions and its own writes.
//   - A transaction waits only for a prepared one. On a sharded database it waits in validation
//     only for a younger one. So there is no deadlock, within a shard or across shards.
//   - The controller never aborts a prepared transaction.
//   - Under every protocol but occ-version, the read and write sets of a multi-shard transaction
//     cannot be overwritten while it is prepared.
//
// # Sharding
//
// Each shard validates its own part of a transaction, and two-phase commit decides the outcome. That
// alone is not serializable, because two shards can validate two transactions in opposite orders:
//
//	T1 reads x and writes y. T2 reads y and writes x. x is on shard A, y on shard B.
//	A validates T1, then T2, which read nothing there: T1 precedes T2.
//	B validates T2, then T1, which read nothing there: T2 precedes T1.
//
// So a prepared transaction protects its read set as well as its write set until it finishes. A
// transaction that writes a key in either, or has read a key in the write set, conflicts with it.
// Conflicting transactions are then never prepared at the same time, every dependency points from
// an earlier commit decision to a later one, and the order of decisions is a serial order. (TicToc
// orders by commit_ts instead.) The example also shows why the read-only optimization of two-phase
// commit (DropReadOnly) is unsafe: T1 only reads on A, and T2 only on B.
//
// A conflict with a prepared transaction is resolved by wait-die, using the age of the first
// attempt. An older transaction waits for the prepared one to finish and validates again, so OCC
// also reports lock waits. A younger one aborts with the reason pending. If both aborted, two
// transactions that meet on two shards could abort each other on every retry; if the older one
// did, new transactions could abort it indefinitely. There are two exceptions: occ-parallel never
// waits, and Silo and TicToc do not wait for a locked row in their read set.
//
// # Starvation
//
// A waiting transaction can be overtaken by others that conflict with it but not with its blocker.
// If commits are slow, as they are across regions, this can continue indefinitely:
//
//	T1 writes x, and waits for the prepared T2, which has read x.
//	T3 reads x and prepares. T2 finishes, and T1 waits for T3. T4 reads x and prepares…
//
// So on its fifth wait a transaction reserves its read and write sets, and a younger transaction that
// conflicts with them aborts. That adds no wait, and the oldest transaction can no longer be overtaken.
// A single shard needs no reservations, because there the overtaking transaction commits. Reservations
// do not help a transaction that repeatedly fails validation; package polaris addresses that.
//
// # Leader changes
//
// The log holds the write sets of prepared transactions, and a new leader protects them again. It
// holds no read sets, and nothing for a read-only participant. Those need no protection: before
// the new leader serves requests, the host ensures that such transactions are decided or aborted,
// so they precede every later writer in the order of decisions.
//
// # Kung and Robinson
//
// In the paper, validation, the write phase and the assignment of the transaction number form one
// critical section. A write to a replicated log is too slow for that. Here the number is assigned
// at validation, and the log applies the writes in that order. A numbered transaction may thus not
// be visible yet, so start tn is the highest number up to which all transactions have finished.
// A transaction is validated against all later numbers, except those that finished before it began.
//
// A shard learns of a transaction at its first operation there, and takes start tn at that time.
// This is safe, and aborts less than an earlier start. An explicit begin gives the paper's behaviour:
//
//	b1 w2(x) c2 r1(x) c1   T1 aborts, although it has read T2's write
//
// Validation takes no virtual time and the log orders all writes, so parallel validation gains nothing
// here: occ-parallel shows the cost of also validating write sets against each other. It too assigns
// the number at validation. Since it never waits, it relies on the backoff of retries for progress.
//
// # Forward validation
//
// In Härder's paper, validation and the write phase form one critical section. Here a reader
// waits instead until a prepared writer of its row has finished.
//
// # Silo
//
//   - There are no epochs. Silo uses them for group commit and recovery, which the replicated log
//     provides here. A TID is just the row's version number.
//   - Write locks are held until the log entry is durable, because rows change only through the
//     log. Silo unlocks first and delays only the reply. A hot row therefore allows one commit per
//     log write.
//   - Phase 1 acquires all locks at once or waits holding none, so it needs no lock order. Phases
//     1 and 2 are one atomic step.
//   - A read or scan of a locked row waits in a queue instead of spinning.
//   - A leaf node is a fixed range of node-keys consecutive keys. Nodes never split.
//   - Shards run phase 2 at different times, so there is no single serialization point. The read
//     set is protected instead, as described under "Sharding".
//
// # TicToc
//
// Every dependency leads to a higher commit_ts, or to an equal one from a writer to its reader, so
// there is no cycle, whatever the order of commits in real time.
//
//   - All shards must use the same commit_ts. Each votes with the interval that it accepts, and the
//     coordinator takes the lowest timestamp in their intersection, or aborts. The versions read
//     are protected until the decision, and then extended to that timestamp.
//   - A read-only transaction needs no vote. Its commit_ts is the highest wts that it read, which
//     the client knows, and each shard validates at that timestamp in a single round.
//   - The paper leaves phantoms to the index. Here a scanned range has an rts, which a write in it
//     must exceed, and a deleted row keeps the wts of its delete.
//   - Timestamps are not logged. A new leader starts every row at Host.NewestTS()+1. That is an
//     upper bound for all earlier commit timestamps, because each commit raises the maximum by at
//     most one. After an earlier leader change a commit_ts could exceed the bound; such a
//     transaction aborts with leader-change.
//   - If the agreed commit_ts is lost with the coordinator, participants use an upper bound for it
//     on their rows, and a lower bound to validate scans.
package optimistic
