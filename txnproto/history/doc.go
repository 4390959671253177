// Package history records what the transactions of a run read and wrote, and determines which
// isolation levels the run satisfied.
//
// It follows Adya ("Weak Consistency: A Generalized Theory and Optimistic Implementations for
// Distributed Transactions", MIT 1999; Adya, Liskov and O'Neil, ICDE 2000): it builds the direct
// serialization graph of the history, and looks for the phenomena that each level prohibits.
//
// The checker must not share a bug with the code that it checks. It therefore imports no protocol, no
// cluster code and not even the types of package txnproto. The caller converts ids to the types of this
// package.
//
// # The path of a transaction
//
// The diagram shows the Go types through which the records pass. The left column names the stages.
//
//	                Commit, Abort, Install
//	                          ▼
//	Recording              Recorder ◀── Reader ◀── file ◀── Writer
//	              short history │ long history
//	                 ┌──────────┴──────────┐
//	                 ▼                     ▼
//	             recording               window ◀─────────┐
//	                 ▼                     ▼              │ retained
//	Graph          batch                 round ──▶ heldSet, retention
//	                 └──────────┬──────────┘              ▼
//	                            ▼                   discardedState
//	              dsg (txnTable, versionOrder)
//	                            ▼
//	Search     serialOrder ▶ components ▶ cycleSearch
//	                            ▼
//	Classification   classifier ▶ explainer
//	                            ▼
//	                   findings ▶ Result
//
// Take write skew as an example. T1 and T2 both read the initial versions of a and b. T1 then writes
// a, and T2 writes b.
//
//  1. Recording (recorder.go). The shards report version 1 of a by T1 and version 1 of b by T2. Each
//     commit record lists the reads of a and b at version 0. The Recorder appends the records to its
//     recording.
//  2. The graph (batch.go, dsg.go). Recorder.Check makes each transaction a graph node, sorts the versions
//     of each key, and resolves each read to the version that it saw. T1 read version 0 of b and T2 wrote
//     the next version, so dsg.itemReadEdges yields T1 -rw-> T2. Likewise, key a yields T2 -rw-> T1.
//  3. The search (check.go, search.go). If all edges pointed forward in commit order, that would be a
//     serial order and the check would end. T2 -rw-> T1 points backward, so the transactions from T1 to
//     T2 in commit order are searched. They form a strongly connected component. Each level has a
//     cycleClass, which restricts that component to the edges that matter to the level (see the view
//     type). The views of read uncommitted and read committed have no rw edges, and the view of snapshot
//     isolation has no path with two rw edges in a row. These three views are therefore acyclic. The view
//     of repeatable read has the cycle, so that level is broken. A breadth-first search from T2 back to
//     T1 produces the example cycle for the report.
//  4. Classification (cycle.go, classify.go). The cycle has two consecutive anti-dependencies and no
//     predicate rw edge, so shape.phenomenon names it G2-item. The classifier finds the key and versions
//     of each edge, and the explainer puts them into words.
//
// A long history takes the right branch of the diagram if Options.Online is set, as it is in ordinary
// simulations. By default, the switch happens at about 40,000 transactions. The right branch applies
// steps 2 to 4 to a window of recent records, as "The online check" below describes.
//
// # What is recorded
//
// Every attempt of a transaction has its own TxnID. The caller must maintain these invariants:
//
//   - Every write is reported as a version of its key, and the numeric order of a key's versions is
//     its version order. Version 0 is the initial state, in which the row is present or absent.
//   - A write that the Thomas write rule skips is reported too, with a version that precedes the version
//     that made it obsolete. A commit record can therefore state how many versions its transaction
//     writes, and the checker reports a lost write if fewer were installed.
//   - A commit record has the version that each read saw. For a scan it lists all keys of the range
//     that were past version 0, including tombstones. The scan saw the other keys at version 0.
//   - An abort is reported if the attempt had installed versions that others could read.
//
// The versions of a transaction may arrive in several calls of Install, before or after its commit
// record. Reads of a transaction's own writes need not be reported, and are ignored.
//
// # The serialization graph
//
// The nodes are the committed transactions. The version order of a key contains the final version
// of each committed writer, and omits aborted and intermediate versions. There is an edge from T1
// to T2 in these cases:
//
//	Kind          Condition
//	ww            T2 installed the next version of a key after a version of T1.
//	wr            T2 read or scanned a version of T1.
//	rw            T1 read a version, and T2 installed the next one.
//	predicate rw  T1 scanned a version, and the next one, by T2, inserts or deletes the row.
//	real-time     T1 ended before T2 began. Only strict serializability has these edges.
//
// The kinds rw and predicate rw are the anti-dependencies. The version order and the version of each
// read are recorded, not inferred, so the graph is exact.
//
// # Phenomena
//
// In the histories below, r(a,0) reads version 0 of the key a, and w(a,1) installs version 1. s(a..d:)
// scans the keys from a up to d and finds nothing, and [0,10] gives the begin and end of a transaction.
// The last line of each history has the anomaly that the checker reports, and the strongest level that
// the history satisfies. TestDocumentedHistories runs them all.
//
// G0, dirty write. The two transactions wrote a and b in opposite orders.
//
//	T1: w(a,1) w(b,2) commit
//	T2: w(a,2) w(b,1) commit
//	=> G0: T1 -ww-> T2 -ww-> T1; satisfies none
//
// G1a, aborted read. T2 read a version whose writer aborted. This phenomenon and the next are not
// cycles, and dsg.resolveRead detects them.
//
//	T1: w(a,1) abort
//	T2: r(a,1) commit
//	=> G1a: T1, T2; satisfies read-uncommitted
//
// G1b, intermediate read. T2 read a version that is not the final write of T1.
//
//	T1: w(a,1) w(a,2) commit
//	T2: r(a,1) commit
//	=> G1b: T1, T2; satisfies read-uncommitted
//
// G1c, circular information flow. Each transaction read a write of the other.
//
//	T1: w(a,1) r(b,1) commit
//	T2: w(b,1) r(a,1) commit
//	=> G1c: T1 -wr-> T2 -wr-> T1; satisfies read-uncommitted
//
// Lost update. T2 overwrote the version of T1 without having seen it.
//
//	T1: r(a,0) w(a,1) commit
//	T2: r(a,0) w(a,2) commit
//	=> lost-update: T1 -ww-> T2 -rw-> T1; satisfies read-committed
//
// OTV, observed transaction vanishes. T2 saw one write of T1, and afterwards missed another.
//
//	T1: w(a,1) w(b,1) commit
//	T2: r(b,1) r(a,0) commit
//	=> OTV: T1 -wr-> T2 -rw-> T1; satisfies read-committed
//
// G-single, read skew. With its reads in the other order, T2 read key a before T1 committed, and key b
// afterwards.
//
//	T1: w(a,1) w(b,1) commit
//	T2: r(a,0) r(b,1) commit
//	=> G-single: T1 -wr-> T2 -rw-> T1; satisfies read-committed
//
// G-nonadjacent, here a long fork. T3 and T4 saw two independent writes in opposite orders.
//
//	T1: w(a,1) commit
//	T2: w(b,1) commit
//	T3: r(a,1) r(b,0) commit
//	T4: r(a,0) r(b,1) commit
//	=> G-nonadjacent: T1 -wr-> T3 -rw-> T2 -wr-> T4 -rw-> T1; satisfies read-committed
//
// G2-item, write skew. Each transaction overwrote a version that the other had read.
//
//	T1: r(a,0) r(b,0) w(a,1) commit
//	T2: r(a,0) r(b,0) w(b,1) commit
//	=> G2-item: T1 -rw-> T2 -rw-> T1; satisfies snapshot
//
// G2, phantom. Each transaction found the range empty and inserted a row into it. Both snapshot isolation
// and repeatable read allow this history.
//
//	T1: s(a..d:) w(a,1) commit
//	T2: s(a..d:) w(b,1) commit
//	=> G2: T1 -predicate rw-> T2 -predicate rw-> T1; satisfies snapshot
//
// G-realtime, here a stale read. The only serial order is T2, T1, but T1 ended before T2 began.
//
//	T1 [0,10]: w(a,1) commit
//	T2 [20,30]: r(a,0) commit
//	=> G-realtime: T2 -rw-> T1 -real-time-> T2; satisfies serializable
//
// Inconsistent. The records contradict each other, here because version 7 was never installed.
//
//	T1: r(a,7) commit
//	=> inconsistent: T1; satisfies none
//
// # Isolation levels
//
// A history satisfies a level if it is consistent and has nothing that the level prohibits:
//
//	Level                Prohibits
//	read-uncommitted     G0
//	read-committed       G0, G1a, G1b, G1c
//	snapshot             G0, G1a, G1b, G1c, and any cycle without two consecutive anti-dependencies
//	repeatable-read      G0, G1a, G1b, G1c, and any cycle without a predicate rw edge
//	serializable         G0, G1a, G1b, G1c, and any cycle
//	strict-serializable  G0, G1a, G1b, G1c, and any cycle in the graph with real-time edges
//
// Apart from G1a and G1b, each row of the table asks whether one view of the graph is acyclic. The
// strongly connected components of the view decide that exactly. Only the search for example cycles has
// limits, which affect Result.Counts but not the verdict.
//
// # Transactions with their own levels
//
// If the transactions of a history have different levels, each transaction is checked against its own
// level, which is called its promise (Result.Promises, Anomaly.Against). Adya's mixed serialization graph
// omits the edges that a reader's level does not constrain, and he calls a history mixing-correct if that
// graph is acyclic. Systems based on locks guarantee that, but systems based on snapshots do not.
// PostgreSQL looks for dangerous structures only among serializable transactions, so it allows this
// non-serializable schedule if T2 runs at read committed:
//
//	T1 reads x, T2 writes x, T3 reads x and then y, T1 writes y
//
// Vandevoort, Ketsman and Neven ("Allocating Isolation Levels to Transactions in a Multiversion Setting",
// PODS 2023) define mixed levels as PostgreSQL implements them. The checker requires only what both
// lock-based and snapshot-based systems guarantee (mixed.go):
//
//   - In the mixed graph, every cycle has two consecutive anti-dependencies.
//   - Among the transactions at repeatable read or above, every cycle has a predicate rw edge.
//   - Among the transactions at serializable or above, there is no cycle.
//   - Among the transactions at strict serializable, there is no cycle even with real-time edges.
//
// If all transactions have the same level, these rules reduce to the table above.
//
// # Departures from Adya
//
//   - Snapshot isolation is checked by the theorem of Cerone and Gotsman ("Analysing Snapshot Isolation",
//     JACM 2018): a graph can arise under snapshot isolation if and only if each of its cycles has two
//     consecutive anti-dependencies. Adya's G-SIa, which compares start and commit times, is not checked.
//     A snapshot that is older than the transaction's begin is therefore accepted, as in generalized
//     snapshot isolation.
//   - Adya's phenomena overlap: a G-single is also a G2. Here each cycle has only its most specific
//     name. Lost update and OTV refine G-single, G-nonadjacent refines G2, and G-realtime is added.
//   - Repeatable read allows a cycle that has both item and predicate anti-dependencies.
//   - The only predicates are key ranges. A scan counts as a read of every key in its range, so an update
//     of a row that the scan returned is an item anti-dependency. A delete of an absent row is a write,
//     as it is in the store, and gives a predicate anti-dependency.
//   - Histories with mixed levels follow the rules of the previous section, which are weaker than Adya's.
//
// # The online check
//
// With Options.Online, a long history is checked while it is recorded (online.go). The check runs about once in a
// thousand transactions, and each such pass is called a round. A round builds the graph of the records that have not
// been discarded, and divides the transactions into two sets. A transaction is "held" if it may still gain an
// incoming edge: either it is recent, or it or one of its edges depends on a record that has not arrived (see the
// heldSet type). All other transactions are "settled", and they stay settled.
//
// Invariant: a settled transaction never gains an incoming edge.
//
// The round keeps in memory the held transactions, and every transaction that is reachable from a held one. Let D be
// the set of the other transactions. The round reports the cycles within D, and then discards D. No anomaly is lost,
// for these reasons:
//
//  1. No edge leads from a kept transaction into D, because the target of the edge would be reachable
//     from a held transaction too.
//  2. No edge into D is added later, by the invariant, because all of D is settled.
//  3. A cycle with transactions both inside and outside D would need an edge into D. Every cycle that
//     touches D, now or in the future, thus lies within D and already has all its edges, so this round
//     finds it. The edges that leave D lie on no cycle, and can be dropped.
//  4. By reason 1, applied to ww edges, the discarded versions of a key are a prefix of its version
//     order. The last of them is kept as the key's base. A later read of the base, or of any later
//     version, therefore still gets its rw edge to the right transaction.
//  5. G1a and G1b are reported in the first round that has both the read and the writer's abort or later
//     version. The reader is held until the writer's outcome and all its versions have arrived. An
//     aborted or intermediate version is retained for as long as it is later than the base of its key.
//
// Which transactions are recent is only an estimate (see the horizon type), so every round verifies the invariant.
// These are all the ways in which a settled transaction T could gain an incoming edge:
//
//   - wr: T read a version that is installed or committed only later. This cannot happen, because the
//     reads of T are all in its commit record, and T is held until the writers of those versions have an
//     outcome and have installed all their versions.
//   - ww or rw, through a new version: T installs another version, or another transaction installs a
//     version that precedes a version of T. round.noteArrivals and round.placeWrites reject these
//     records. If the preceding version was installed in time and only its writer's outcome was unknown,
//     T was held and not settled.
//   - rw, through a new read: a new commit read the version that precedes a version of T. round.listEdges
//     rejects this if T is retained. If T is discarded, the version read is older than the base, and
//     round.resolveRead rejects the read.
//   - real-time: a new commit ended before T began. round.checkEndTimes rejects this.
//
// Under a weak isolation level, cycles can overlap without end, so that every transaction is reachable from a held
// one and nothing could be discarded. If that happens, or a count of anomalies reaches its limit, the check stops
// counting cycles (see the retention type). For each level that is not yet violated, it then applies the argument
// above to the subgraph of the edges that matter to that level. It keeps the transactions that are reachable from a
// held one in any of these subgraphs. It also keeps the writers of all versions that follow a kept transaction's
// version, so that reason 4 still holds. The verdict on every level remains exact.
//
// # When the result is not exact
//
// Result.Exact is false in exactly two cases. In both, a violation may have been missed.
//
// The first is that Options.Online is nil and the recording outgrew Options.WindowBytes. The history is
// then checked in overlapping windows (slidingwindow.go). This method misses an anomaly whose records
// never share a window. It also misses lost writes and reads of versions that were never installed.
//
// The second is that the online check is Undecided. The caller should then record the history again
// with a larger Online.Retain (Online.Retry). This happens if
//
//   - a round rejects a record, as described above;
//   - a settled transaction would have to be held again;
//   - a transaction or request id is too old to tell whether it has occurred before (recentIDs); or
//   - a commit with its own level arrives after the check has stopped early, and no promise has been
//     broken so far. (The check stops early once the history as a whole breaks every level.)
//
// Exact describes the verdict, not the counts. A count is a lower bound if Count.AtLeast is set. After
// MarkUnfinished, the verdict covers only the versions and outcomes that were recorded.
//
// # Cost
//
// The recording takes about 100 bytes for a transaction of ten operations. If commit order is a serial
// order, the check takes one pass over the edges and never stores them. Otherwise it may also try the
// order of TxnIDs. It then stores only the edges between transactions that lie in a range spanned by
// backward edges (see serialOrder).
//
// The memory of the online check is proportional to the number of keys written and of transactions
// retained. If a version of a transaction never arrives, as after a lost write, the check retains that
// transaction and all transactions that depend on it.
package history
