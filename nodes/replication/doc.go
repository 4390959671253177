// Package replication replicates the logs of a cluster's shards. It has two implementations.
// Raft runs hashicorp/raft in virtual time, with elections, crashes and restarts. Quorum models
// it with plain events in the absence of failures, and also serves for a single copy.
//
// To choose how logs are replicated, use the setting "replication" of [interleave/sim/spec].
//
// Both follow the same steps. Sweeps and the fuzzer check that their results are equal:
//
//	leader     gathers proposals while its disk writes the previous batch
//	           writes the batch ─► sends it to each follower, and writes the next
//	follower   writes the batch, at most LogBatch entries to a sync ─► responds
//	leader     commits what a majority has on disk, itself included, and applies it
//
// With nodes.Config.BlockingLogWrites, a follower syncs one request before it reads the next, and a leader commits only
// between its own syncs (leaderLoop). nodes.Config.MaxRPCsInFlight limits the requests to a follower (sendWindow). Both
// implementations use these two types, and TestModelPredictsTheLibraryInProduction checks them against the library on its own
// transport and timers. docs/reference/cluster.md lists the main differences that remain. These are the smaller ones:
//
//   - A server's batch has up to 65 entries instead of 64, which changes results by under 2% when batches are full.
//   - A server takes a snapshot every two to four minutes, and keeps 10,240 entries; compare "Catching up under Raft".
//   - A server's vote waits for the log's syncs. Here it is written at once.
//
// A follower applies an entry when a later message shows that it is committed. Each request and response costs CPU
// time at both ends, and waits for its receiver's CPU; see replicaCPUs.
//
// # The parts of a Raft replica
//
// The comment of raftLogs explains how the library is made deterministic. A replica dispatches
// events and packets to these components:
//
//	instance        one running hashicorp/raft node, and the inputs that it takes
//	logWriter       disk writes, and the messages that wait for them
//	rpcClient       outgoing RPCs: deadlines, resends and responses
//	pipeline        the entries that wait to be sent to a follower
//	rpcServer       incoming RPCs, and the rules that the library lacks
//	election        election timeouts, pre-votes and leader stickiness
//	leadership      heartbeats, the lease and the followers' progress
//	leaderTransfer  the return of a leadership to its preferred replica
//	proposer        batches of proposals
//	applier         notifications of applied entries, and snapshots
//
// # Parallel sync
//
// With nodes.Config.ParallelLeaderSync, the leader sends a batch when it starts to write it (Ongaro 2014,
// section 10.2.1), so a commit takes one sync instead of two. Nothing else changes. The next batch still waits
// for the leader's sync, and so does the commit: Raft would allow a majority of followers to commit alone, but
// etcd applies nothing that its leader is still writing (server/etcdserver/raft.go). A leader that crashes can
// lose entries that its followers have. They were not committed, and the next leader keeps or overwrites them.
//
// # Catching up under Raft
//
// A follower that has been unreachable receives one batch a round trip. A replica takes a snapshot every 16,384
// entries and keeps 1,024 older ones; a follower that needs more is sent the snapshot. Its size is that of the rows
// written since the start, their values and their old versions. It shares the link with other traffic, and the
// follower writes it to its log disk before it continues. Taking a snapshot, and reading one or the log from disk,
// cost nothing.
//
// Two shortcuts save time without changing a result. In a run without faults, followers are given the commit index
// in steps of up to 32 entries (raft_commitlag.go). A snapshot is an undo log until a restart, a lagging follower
// or a data file needs its bytes (nodes/internal/shardlog/snapshotdeferred.go).
package replication
