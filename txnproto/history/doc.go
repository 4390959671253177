// Package history records what the transactions of a run read and wrote, and
// judges afterwards which isolation level the run kept.
//
// The package is the independent judge: it imports no protocol, no node and not
// even the vocabulary of package txnproto. It has its own ids, and the caller
// converts.
//
//	event loop ── Commit, Abort, Install ──▶ Recorder ── Check ──▶ Result
//	                                          │    ▲
//	                                   Replay │    │ Reader.ReadAll
//	                                          ▼    │
//	                                     history file (JSON lines)
//
// # What is recorded
//
// Every attempt of a transaction has its own TxnID. Every write that a store
// installs makes a version of its key, and within one key the numeric order of
// versions is the version order; version 0 is the initial state, present or
// absent. That holds for a write that a younger one has overtaken, too (Thomas's
// write rule): its version stands below the other's. So a commit says how many rows
// it wrote, and where there are fewer versions a write is lost. The store reports
// versions as it installs them, in pieces and in any order relative to commit
// records. A committed attempt reports the version that each of its reads saw, and for each scan the versions of the keys in its
// range that were past version 0, tombstones included: a key of the range that
// is not listed was seen at version 0. Reads of a transaction's own writes are
// not reported; if they are, they are ignored. Aborted attempts matter only
// when they had installed versions that others could see.
//
// # The graph
//
// The checker builds the direct serialization graph of Adya ("Weak Consistency:
// A Generalized Theory and Optimistic Implementations for Distributed
// Transactions", MIT 1999; Adya, Liskov, O'Neil, ICDE 2000). Its nodes are the
// committed transactions, its edges
//
//   - ww: T2 installed the version that follows T1's;
//   - wr: T2 read T1's version;
//   - rw: T1 read a version and T2 installed the one that follows it;
//   - predicate rw: T1 scanned a range and T2 installed, for a key in it, the
//     version that follows the one the scan saw, and so inserted or deleted a row
//     of the range, or deleted one that was not there. An overwrite of a row that the
//     scan found, and that stays, is an ordinary rw: a lock on the row prevents it.
//
// A version's order and place are recorded, so nothing is guessed and the graph
// is exact. Versions of aborted transactions, and those that their own
// transaction overwrote, have no place in the version order. A delete of an
// absent row counts as a write, as it does in the store.
//
// # Levels
//
// A history keeps a level when it shows none of the phenomena the level rules out:
//
//	read-uncommitted     G0
//	read-committed       G0, G1a, G1b, G1c
//	snapshot             those, and every cycle without two rw edges in a row
//	repeatable-read      those of read-committed, and every cycle free of predicate rw
//	serializable         those of read-committed, and every cycle
//	strict-serializable  those of serializable, and every cycle with real-time edges
//
// Snapshot isolation is judged by the theorem of Cerone and Gotsman ("Analysing
// Snapshot Isolation", JACM 2018): a graph can come from snapshots if and only
// if every cycle has two adjacent anti-dependencies. Which snapshot a
// transaction took is not asked, so a snapshot older than the transaction's
// begin is accepted (generalized snapshot isolation); Adya's G-SIa, which
// compares start and commit times, is not judged. G-single and lost update are
// special cases of what this rules out.
//
// Whether a level was kept is decided exactly, by strongly connected
// components. Which cycles are shown and counted is a bounded search; Count
// says by what rule.
//
// # Transactions with levels of their own
//
// Where the transactions of a run were promised different levels, each is judged by its own
// (Result.Promises, Anomaly.Against). Adya's mixing-correct histories (thesis and ICDE 2000)
// leave out of the graph what a transaction's level does not care about: reads by those at
// read-uncommitted, and what follows in a row after it was read, unless the reader's level
// keeps it. What is left must have no cycle. Locking gives that. Snapshots do not: PostgreSQL
// looks for dangerous structures among serializable transactions only, and lets
//
//	T1 reads x, T2 writes x, T3 reads x and then y, T1 writes y
//
// pass when T2 runs at read committed. Vandevoort, Ketsman and Neven ("Allocating Isolation
// Levels to Transactions in a Multiversion Setting", PODS 2023) define the levels of one run so.
// We ask for what both kinds of systems give:
//
//   - towards everybody: Adya's graph has no cycle without two rw edges in a row. This is
//     the rule of snapshots for those that were promised one or more, and G0 and G1c for the
//     others;
//   - among those promised repeatable-read or more: no cycle free of predicate rw;
//   - among those promised serializable or more: no cycle;
//   - among those promised strict-serializable: no cycle with real-time edges.
//
// Where all have one level, this is the list above.
//
// # Cost
//
// Recording encodes into chunks without pointers, about 100 bytes for a
// transaction of ten operations. Checking is linear: two orders of the
// transactions are tried (commit order, then order of begin), and when every
// edge goes forward in one of them the graph has no cycle and is never stored.
// Otherwise only the stretches of the order that backward edges span are built
// and searched, since a cycle cannot leave them.
//
// # The online check
//
// With Options.Online, a long history is checked in rounds of about a thousand transactions.
// A round builds the graph of the retained transactions by the rules above, and divides them:
//
//   - held: recent ones, those with a pending outcome or pending versions, and those whose
//     edges depend on a pending one;
//   - settled: all others.
//
// Invariant: a settled transaction gains no incoming edge. Every future cycle has a new edge,
// which enters a held or future transaction, so it cannot pass through a transaction that no
// held one reaches. The round reports the cycles among such transactions and discards them,
// keeping only the latest discarded version of each key.
//
// The invariant is verified, not assumed. A read or scan of a discarded version, a version
// installed below a settled one, or another record of a settled transaction makes the result
// Undecided. The caller then records the history again and retains more (Online.Retry).
//
// Under weak levels, cycles can overlap without end, and then held transactions reach all
// others. When that happens, or a count reaches its bound, counting stops (Count.AtLeast). From
// then on only the subgraphs that are still acyclic decide what is retained, one for each level
// not yet broken. Which levels the history satisfies stays exact.
//
// Memory is proportional to the keys written and the transactions retained. A transaction that
// stays pending, as after a lost write, retains all that depend on it.
package history
