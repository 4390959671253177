// Package maat implements MaaT (Mahmoud, Arora, Nawab, Agrawal and El Abbadi, "MaaT: Effective and
// scalable coordination of distributed transactions in the cloud", 2014), following its
// implementation in Deneva (mitdbg/deneva).
//
//	maat.go        the rules: read phase, validation, commit
//	timetable.go   each transaction's range of commit timestamps
//	softlocks.go   the uncommitted readers and writers of each row
//	timestamps.go  each row's read and write timestamps
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Algorithm
//
// The time table gives each transaction a range [lower, upper] of possible commit timestamps, at first
// [1, inf]. A conflict does not abort: it orders the two transactions, by making their ranges disjoint.
//
// Read phase. A read returns the latest committed value, raises lower above the row's write timestamp,
// and takes a soft read lock. A write is buffered, and takes a soft write lock. Soft locks block nobody.
//
// Validation. T is ordered against each U that has a conflicting soft lock:
//
//	T      U      order       U is validated        U is running
//	read   write  T before U  T.upper < U.lower     U.lower is raised above T.upper
//	write  read   U before T  T.lower > U.upper     U.upper is lowered below T.lower
//	write  write  U before T  T.lower > U.upper
//	              T before U                        U.lower is raised above T.upper
//
// A write also raises T.lower above the row's read and write timestamps. T aborts if its range is
// empty. Otherwise it first gives up part of its range to leave room for the running transactions,
// and then adjusts theirs.
//
// Commit. The coordinator intersects the ranges of all shards, and takes the lower bound as the commit
// timestamp. Each shard stamps the rows, and orders before T whoever has read its write set since it
// validated.
//
// # Invariants
//
//   - A range only shrinks, and that of a validated transaction does not change.
//   - Two validated transactions that conflict at a shard have disjoint ranges there.
//
// So every dependency leads to a higher commit timestamp. That order is serial, but need not be the
// order in real time.
//
// # Example
//
//	r1(x)   T1 [1, inf]
//	w2(x)   T2 [1, inf]
//	c2      T2 leaves room for T1, and commits at 2; T1 [1, 1]
//	w1(y)
//	c1      T1 commits at 1, before T2
//
// Backward validation aborts T1, because its read set has been overwritten.
//
// # Departures from Deneva
//
//   - Validation looks at the current soft locks, and not at copies made by each access.
//   - A range with a single timestamp is not empty, and a writer also leaves room for readers whose
//     upper bound is still inf. Deneva aborts T1 in the example.
//   - A single-shard transaction fixes its timestamp when it validates. Any other keeps its upper bound
//     until the decision, as in Deneva. If that is inf, no transaction can follow it meanwhile.
//   - Rows are installed in order of decision, and not of timestamp. So a write of a row that has a
//     validated writer aborts as pending, unless both transactions are single-shard.
//   - A scan takes a soft read lock on its key range, which prevents phantoms.
//   - A read waits if the log has installed a write whose commit the controller has yet to see.
//   - Timestamps are not logged. A new leader starts all rows at an upper bound on the earlier commit
//     timestamps, and gives each in-doubt transaction the range [1, inf]. If a commit timestamp is lost,
//     rows get the latest possible one, and readers are ordered before the earliest.
package maat
