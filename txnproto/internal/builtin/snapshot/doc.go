// Package snapshot implements multiversion concurrency control with snapshot reads. A read sees the
// versions committed before some timestamp and takes no lock, so readers do not block writers. The
// protocols differ in when the snapshot is taken and in what they check on writes:
//
//	       snapshot of            write-write conflict             also
//	rc     each statement         wait, then overwrite
//	si     each transaction       first updater or committer wins
//	ssi    each transaction       as si                            aborts a pivot
//	mv2pl  read-only transaction  wait, then overwrite             the others lock their reads
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// Row locks, deadlock detection and lock timeouts are those of 2pl. Importing this package also
// registers postgres and innodb, which its subpackages implement.
//
// # Algorithm
//
// Under snapshot isolation (si), a transaction reads the snapshot of its start. Of two concurrent
// transactions that write the same row, one aborts: at its write (first-updater-wins) or at its commit
// (first-committer-wins).
//
// Serializable snapshot isolation (ssi) also tracks rw-antidependencies: T1 -rw-> T2 if T1 read a version
// that the concurrent T2 overwrites. Reads take non-blocking SIREAD locks to find them. Every
// non-serializable history contains a dangerous structure T1 -rw-> T2 -rw-> T3 in which T3 commits
// first. SSI aborts its pivot, T2, or T1 if T2 has committed. The rules are in internal/ssi/ssi.go.
//
// # Files
//
//	rc.go, si.go, ssi.go, mv2pl.go  the rules and the registration of each protocol
//	firstcommitter.go, claims.go    validation under conflict=first-committer
//	rowlocks.go                     2pl's controller as the lock manager
//	internal/ssi                    SIREAD locks, rw-antidependencies and dangerous structures
//	internal/mvcc                   lock waits, prepared writes and recovery
//	postgres, innodb                the models of these systems
//
// # Invariants
//
//   - A transaction's versions carry its commit timestamp c on every shard. Snapshot s contains exactly
//     the versions with c <= s, so it sees all of a transaction or none.
//   - A row has at most one prepared writer.
//   - Under si and ssi, no two concurrent transactions both commit a write of the same row.
//   - Under ssi, no dangerous structure T1 -rw-> T2 -rw-> T3 commits in full with T3 first, unless T1 is
//     read-only and its snapshot precedes T3's commit.
//
// # Example
//
// Write skew, where each transaction overwrites a row that the other has read:
//
//	simulate schedule 'r1(x) r1(y) r2(x) r2(y) w1(x) w2(y) c1 c2' --protocol ssi --explain
//
//	r1(x) r1(y)  T1 has snapshot 1, and SIREAD locks on x and y
//	r2(x) r2(y)  T2 has snapshot 2, and the same locks
//	w1(x)        T1 locks x and finds T2's SIREAD lock: T2 -rw-> T1
//	w2(y)        T1 -rw-> T2. Both are pivots, but neither has committed, so both continue
//	c1           T1 commits at 3
//	c2           in T1 -rw-> T2 -rw-> T1, T1 has committed first: T2 aborts (ssi-pivot)
//
// Under si both commit, because their write sets are disjoint, and the history is not serializable.
//
// # Departures for sharding
//
// Start and commit timestamps come from one counter or oracle, and c is allocated after all branches
// have prepared. A reader at snapshot s that meets a writer W of the same row has three cases:
//
//   - W has finished on this shard. Its version number decides.
//   - W has not prepared on this shard. Then c will be above s, and the write is invisible.
//   - W has prepared on this shard. If s is above W's prepare timestamp, c may be on either side of s,
//     and the reader waits for W's outcome.
//
// That wait lasts for one commit. It cannot deadlock, because a prepared transaction has no operation
// pending on any shard. With buffered writes it may have one, and the wait then goes through the lock
// table, whose deadlock detection works across shards.
//
// SSI was published for one node. Here the later of two conflicting committers waits until the earlier
// one is decided, and the coordinator finds a pivot from the votes of its branches; see
// internal/ssi/shards.go. A read or write also waits for a conflicting prepared transaction, where
// PostgreSQL would treat that one as committed and abort. SIREAD locks cover exactly the rows and ranges
// read, without promotion. There are no deferrable transactions.
//
// With conflict=first-committer, a locking read is validated like a write, unless its transaction writes
// nothing; FOR KEY SHARE conflicts only with deletes. NOWAIT and SKIP LOCKED have no effect. On a conflict
// with a prepared transaction, a younger one waits for its outcome, and an older one that spans several
// shards aborts (pending).
//
// Only postgres has all four row-lock modes of SQL. The others use the next stronger lock that they have.
//
// # Loosely synchronized clocks
//
// With --timestamps clock, si is Clock-SI (Du, Elnikety and Zwaenepoel 2013). s is a reading of the
// client's clock, each branch prepares at a reading of its node's clock, and c is the maximum of the
// prepare timestamps. The host delays an operation until the node's clock has reached s, so a writer that
// has not prepared still commits above s. A new leader's timestamps are above all snapshots that its
// predecessor served. Unlike in the paper, the client reads the clock instead of a partition, and its
// next snapshot always includes its own last commit.
//
// rc, ssi and mv2pl need timestamps in real-time order, from a counter or an oracle.
//
// # Leader changes
//
// A new leader recovers the row locks of prepared writers from the log. Read protection is not logged:
// ssi's SIREAD locks, mv2pl's read locks and the locking reads of first-committer-wins are lost, although
// their transactions may still commit. The new leader therefore aborts (leader-change) whatever could
// conflict with them, unless it started after all transactions of the predecessor had ended. That applies
// to every operation under ssi, to writes under mv2pl, and to validation under first-committer-wins.
package snapshot

import (
	_ "interleave/txnproto/internal/builtin/snapshot/innodb"   // registers innodb
	_ "interleave/txnproto/internal/builtin/snapshot/postgres" // registers postgres
)
