// Package calvin is Calvin's deterministic execution (Thomson et al., SIGMOD 2012), the
// commit.Executor of every sequenced controller that has none of its own. Package deterministic
// has the controller, which orders the transactions and grants their locks.
//
//	node ─ input ─► sequencer ─► log              the program and its claims
//	                sequencer ─ batch ─► every shard where it has claims
//	at each of these, when all its locks there are granted:
//	  its rows are read and sent to all shards where it writes (active participants)
//	at each active participant, when all rows have arrived:
//	  the program runs, the local rows are written, the locks are released
//	one active participant (its home) ─ result ─► node
//
// There is no vote, and no lock is held across a client round trip or a log write. A passive
// participant is done once it has sent its rows.
//
// # Recovery
//
// In the paper every replica executes every transaction. Here only the leader does, and logs the
// writes afterwards, in the background. A transaction is
//
//	finished  at a participant, once its writes there are durable or it is known to have none
//	settled   once its sequencer has heard that all active participants have finished it
//
// Both are reported as low-water marks on the controllers' messages, so they cost no message, and
// memory stays bounded as long as every sequencer tells every shard of each epoch in use.
//
// A sequencer sends a new leader all its unsettled inputs, and a new sequencer takes them from its
// log. The new leader executes them again in their order, except that it does not repeat writes that
// its log has. Other participants may still need the rows that these transactions first read, and
// later writes may be in the log:
//
//	T1 reads x at s1 and writes y at s2; T2 writes x; s1 logs T2; both leaders crash
//	s2 must execute T1 again, with the x from before T2
//
// So each write is logged with its before-image, until all earlier transactions are settled.
// Before-images add no bytes to the simulated log, because the paper's replicas would compute them.
//
// A sequencer answers a client's status query by asking the participants; see status.go. If the result of a
// transaction without writes is lost, that attempt is reported as aborted.
package calvin
