// Package polaris implements Polaris (Ye, Hwang, Chen and Yu, "Polaris: Enabling Transaction Priority
// in Optimistic Concurrency Control", SIGMOD 2023): Silo, with reservations that protect a transaction
// from writers of lower priority. The rules and defaults follow the authors' implementation,
// github.com/chenhao-ye/polaris. The package uses only the public interface of txnproto.
//
//	polaris.go   the rules: priority assignment, execution, validation and release
//	prepared.go  latches and protected reads between Prepare and Finish
//	txn.go, records.go, ranges.go  the state of transactions, rows and scans
//	describe.go  that state as text
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Algorithm
//
// A record has a data version and a latch, as in Silo. It also has at most one reservation: a
// priority, a priority version that identifies the reservation, and a count of its holders.
//
//  1. An attempt has the priority of its class, raised by one for every raise-every aborts beyond the
//     first raise-after, up to max-priority.
//  2. An access reserves the record. It shares a reservation of the same priority, and preempts a
//     lower one, whose holders are not told. Priority 0 reserves nothing.
//  3. If the record is reserved at a higher priority, a read proceeds without a reservation, and a
//     write aborts.
//  4. At commit, the transaction latches its write set. It aborts if one of those records has been
//     reserved at a higher priority in the meantime.
//  5. It validates its read set as in Silo, and installs its writes, which clears their reservations.
//  6. It releases its other reservations, unless their priority versions have changed.
//
// # Invariants
//
//   - Serializability depends only on latches and data versions. Reservations only add aborts.
//   - While a reservation lasts, no transaction of lower priority latches the record to overwrite
//     what a holder has read.
//   - Nobody waits for a reservation. Transactions of equal priority behave as in Silo, so those at
//     max-priority can still starve each other.
//
// # Example
//
// T1 has priority 1, and T2 priority 0:
//
//	w2(x)  x is not reserved; T2 buffers its write
//	r1(x)  T1 reserves x at priority 1
//	c2     T2 cannot latch x, and aborts
//	c1     x is unchanged, so T1 commits
//
// Under Silo, T2 commits and T1 fails validation.
//
// # Sharding and replication
//
// Most departures are those of protocol silo, so that the two can be compared:
//
//   - There are no epochs. A latch is held until the shard's log has the write, and readers queue for
//     it instead of spinning. A blind write does not wait before Prepare.
//   - The write set is latched in one step. A transaction that must wait holds no latch on that shard.
//   - Shards validate at different times, so a transaction that spans shards protects its read set
//     from Prepare to Finish. Otherwise two such transactions could commit a write skew.
//   - With several shards, waits in Prepare follow wait-die, by priority and then by age. Once a writer
//     has waited more than four times, later transactions that would block it again abort.
//   - A new leader restores the latches of prepared transactions, and no reservations.
//
// # Other departures
//
//   - A scan reserves and validates its exact key range, which prevents phantoms. Range reservations
//     are not preempted. Silo validates index leaves instead.
//   - A read for update counts as a write in rule 3.
//   - In rule 4, the authors' code retries until the reservation ends or validation fails.
//   - A writer that aborts after latching leaves the reservations of others in place. The authors' code
//     clears them, because their holders cannot update a latched TID word.
//   - Priorities range up to 255 instead of 15, and priority versions do not wrap around.
package polaris
