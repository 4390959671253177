// Package spanner models the transactions of Spanner (Corbett et al., OSDI 2012, section 4). A shard is
// a Paxos group.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A read-write transaction reads under shared locks with wound-wait, and buffers its writes. Its
// client then drives two-phase commit:
//
//	client ─ commit, its writes ──► coordinator          write locks; notes TT.now().latest
//	client ─ prepare, its writes ─► participant          write locks; prepare timestamp
//	                                participant ─► log   prepare record: writes, read locks, timestamp
//	coordinator ◄─ vote ─────────── participant
//	coordinator ─► log                                   commit record with the commit timestamp s
//	coordinator                                          commit wait: until TT.after(s)
//	client ◄─ outcome ───────────── coordinator          releases its locks
//	coordinator ─ decision ───────► participant ─► log   then applies the writes at s, releases its locks
//
// As in Cloud Spanner (its documentation, "Transactions overview"), a blind write takes a writer-shared
// lock, which conflicts only with reads. Concurrent writers of a row may then commit in any order, and
// their versions are ordered by timestamp. A write of a row that the transaction has read is exclusive.
//
// A leader writes its log while it replicates (section 5.1), so leader-sync defaults to parallel.
//
// A read-only transaction takes no locks. It reads at a timestamp, once no prepared write to the same
// keys can still commit at or below it.
//
// # Invariants
//
// While every clock is within ε of true time:
//
//   - Start: s is at least the true time at which the transaction acquired its last lock.
//   - Commit wait: no lock is released, and nobody learns of the commit, until s is in the past.
//   - Monotonicity: a leader assigns only timestamps above those that it, or an earlier leader of its
//     group, has assigned, applied or served reads at.
//   - Uniqueness: two writers of one row have different commit timestamps.
//
// So timestamp order is a serial order that agrees with real time.
//
// # Departures from the paper
//
//   - ε is constant, not a sawtooth.
//   - Locks cover whole rows, where Cloud Spanner's cover one column of a row. A scan takes next-key locks,
//     which can be wider than its range. No source gives the order of waiters; here it is by age.
//   - A failed leader is replaced after the election timeout, not when a lease of 10 s expires.
//   - The engine's leases are not measured in TrueTime. In place of disjoint lease intervals, a new leader
//     waits until any timestamp of its predecessor is in the past; see timestamps.takeOver.
//   - A prepare timestamp is also at least TT.now().latest. A read-write transaction that has only read,
//     from one group, can therefore end at its last read, without a timestamp.
//   - A commit in progress at its coordinator counts as prepared when LastTS is considered; see
//     controller.readTimestamp.
//   - Aborts are presumed, not logged.
//   - A transaction reads its own buffered writes.
//   - Only leaders serve strong reads, so the Paxos safe time never holds one back. With --read-path
//     follower, read-only transactions are the paper's snapshot reads in the past instead, at any replica.
//
// # Steps in simulate explain
//
// After the reads, the steps of section 4.2.1 have these names:
//
//	client to leaders: commit message with writes                   prepare, commit
//	participant logs a prepare record, notifies the coordinator     log: prepare, vote
//	coordinator logs a commit record, waits, replies                log: commit, commit wait, outcome
//	after the reply, participant logs the outcome, releases locks   log: outcome
//
// # Sources
//
// The model follows sections 3, 4, 5.1 and 5.2 of the paper, and the pages "Transactions overview" and
// "Understanding transactional locking in Cloud Spanner" of Cloud Spanner's documentation.
package spanner
