// Package foundationdb models FoundationDB: optimistic concurrency control in a transaction system that
// is separate from storage. It follows read-write-path.rst and recovery-internals.md of apple/foundationdb.
//
//	client ─► GRV proxy ─► sequencer     the newest committed version
//	                   └─► all logs      is this epoch still live?
//	client ─► storage server             reads at that version; writes stay at the client
//	client ─► commit proxy               for a batch, one after another:
//	              ├─► sequencer          its commit version, and that of the batch before
//	              ├─► resolvers          has a read range been written since the read version?
//	              ├─► all logs           sync the mutations ── later ──► storage servers
//	              └─► sequencer          report the version as committed; then reply
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// The shards are the storage servers, and everything else is a commit.Service. When a service fails or
// returns, the cluster controller ends the epoch: it locks the logs, takes their lowest version as the
// recovery version, and recruits a new generation on the machines that are up.
//
// Under --service-failover the controller is elected among machines in several zones, which also replicate its
// record, as the coordinators do. A new controller always recovers. The stateless roles move to spare machines in
// the nearest zone when none is left in theirs, and move back when one returns. One old log suffices.
//
// Invariants:
//
//   - Resolvers and logs process batches in version order, without gaps.
//   - A version is committed when every log of its generation has synced it. So any one log has all
//     committed versions, and one locked log stops both commits and read versions.
//   - An epoch starts more than the transaction lifetime above the recovery version. Every earlier read
//     version is then too old, so resolvers start empty.
//   - A commit request is valid in one epoch. Once that has ended, the recovered log decides its outcome.
//
// Departures:
//
//   - The coordinators share the machines of the cluster controller. While there is no controller, the
//     current epoch goes on, but none can start.
//   - Every log has all mutations, and a generation may have as few as one log.
//   - Storage servers get only versions known to be committed, so they never roll back. Their replicas
//     follow the shard's replicated log, off the commit path, and only the leader serves reads.
//   - The logs keep each client's latest commit. It resolves commit_unknown_result, as an idempotency id
//     in the database does.
//   - A client tells the storage servers that it has read from when it commits, to end the engine's branches.
//   - Batch intervals are fixed, resolvers divide keys by hash, and each transaction of a batch has its
//     own version. There is no ratekeeper, data distribution, multi-region configuration or atomic
//     operation.
//
// The steps of the source have these names in simulate explain, whose end messages are the simulator's own:
//
//	start   get-read-version; get-live-version beside confirm-epoch
//	read    read
//	commit  commit-txn, batching, get-commit-version, resolve, push, report-version
//
// read-write-path.rst describes version 6.2, whose proxies ask each other for the latest version. This package
// follows the later code, in which they report it to the sequencer. Its other sources are performance.rst,
// architecture.rst, the commit proxy's code, and waitForVersion in the storage server.
package foundationdb
