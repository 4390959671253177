// Package timestamp implements timestamp ordering (TO), with single and with multiple versions.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// Each attempt draws a unique timestamp, TS, when it begins, and the serial order is the order of
// timestamps. For each item x, a shard keeps R-ts(x) and W-ts(x), the highest timestamps of a reader
// and of a writer. An operation that arrives too late for its timestamp is rejected: its
// transaction aborts with the reason ts-order, and retries with a new timestamp.
//
//	             read of x               write of x
//	to           reject if TS < W-ts(x)  reject if TS < R-ts(x) or TS < W-ts(x)
//	to-thomas    as to                   reject if TS < R-ts(x); ignore if TS < W-ts(x)
//	to-strict    as to                   as to, and wait for an older uncommitted write
//	mvto         never rejected          reject if TS < R-ts of the preceding version
//
// Under all four, a read waits for an older uncommitted write that it would return. Each
// protocol's rules are in the file named after it:
//
//	to.go        basic TO with prewrites (Bernstein and Goodman)
//	tothomas.go  the Thomas write rule
//	tostrict.go  strict TO (Bernstein, Hadzilacos and Goodman)
//	mvto.go      multiversion TO (Reed)
//
// The other files support them:
//
//	items.go     the timestamp table and the prewrites
//	versions.go  mvto's version chains and their garbage collection
//	conflict.go  rejecting an operation, delaying it and retrying it
//	describe.go  state dumps for schedule --explain and for tests
//
// # Example
//
// Ti has timestamp i. T3 writes x and y ahead of two older transactions:
//
//	simulate schedule 'b1 b2 b3 b4 w3(x) w3(y) r4(x) c3 r1(x) w2(y) c1 c2 c4' --protocol to --explain
//
//	w3(x) w3(y)  Both prewrites are accepted.
//	r4(x)        T4 waits for the older prewrite.
//	c3           W-ts(x) = W-ts(y) = 3. T4 resumes and reads T3's value, so R-ts(x) = 4.
//	r1(x)        1 < W-ts(x), so T1 aborts. Under mvto it reads the initial version instead.
//	w2(y)        2 < W-ts(y), so T2 aborts. Under to-thomas it commits and its write is ignored.
//	             Under mvto it commits, and its version is ordered before T3's.
//
// # Invariants
//
//   - Every dependency between committed transactions points from a lower to a higher timestamp.
//   - No transaction reads another's uncommitted write, so there are no cascading aborts.
//   - A transaction waits only for an older one. So there is no deadlock, within a shard or
//     across shards.
//   - Once all its operations are accepted, no rule can abort a transaction.
//   - The single-version protocols install the writes of an item in timestamp order, apart from
//     those that the Thomas write rule ignores. mvto installs versions in any order.
//
// # Sharding
//
// The rules need no change for several shards, because every shard orders by the same timestamps.
// Reads need no validation, so a read-only transaction commits with its last read, and a read-only
// participant takes no part in two-phase commit.
//
// R-ts and W-ts are not logged. A new leader treats every item as read and written at the highest
// timestamp drawn so far, Host.NewestTS. Older transactions abort with leader-change at their next
// operation on that shard. The writes of prepared transactions are restored from the log.
//
// # Departures from the papers
//
//   - Under to and to-thomas, a write counts towards W-ts when its transaction prepares, because
//     the log may install it at any time after that, even before Finish. An older read in that
//     interval is rejected, although its version may still be there. Textbook TO without
//     prewrites sets W-ts earlier, at the write; simulate schedule shows both where they differ.
//   - If a writer aborts, or rolls back to a savepoint, W-ts returns to its earlier value. R-ts
//     never decreases.
//   - A scan reads every key of its range, present or not, and the range has an R-ts of its own, which
//     prevents phantoms.
//   - Under mvto, the R-ts of a range is not kept per version. A write that is older than a scan of
//     its key is rejected even if that scan read a version younger than the write.
package timestamp
