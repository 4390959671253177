// Package etcd models transactions on etcd: one Raft group with a multiversion store, and clients that
// commit by compare-and-swap. It follows server/etcdserver/v3_server.go and client/v3/concurrency/stm.go
// of etcd-io/etcd.
//
//	client                          leader                        followers
//	get ──────────────────────────► ReadIndex ◄── heartbeats ───►   unless serializable
//	rows, revision ◄─────────────── reads the store
//	get at that revision ◄────────► reads the store
//	txn: if guards then puts ─────► appends an entry ◄── log ───►   takes no lock
//	                                applies it: evaluates the guards, as each follower does
//	succeeded, or fresh rows ◄─────
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// The parameters select one of four clients:
//
//	client  reads         first get  later gets   guards          read-only commit  after a failure
//	txn     linearizable  ReadIndex  at revision  reads           none              reads again
//	txn     serializable  local      at revision  reads           none              reads again
//	stm     linearizable  ReadIndex  at revision  reads, writes   ReadIndex         has fresh rows
//	stm     serializable  local      local        reads           local             reads again
//
// A txn client gets all the keys that it knows of at once. The stm clients get one at a time; they are
// the library's default isolation, SerializableSnapshot, and its RepeatableReads. No client gets a key twice.
// The fresh rows serve only a retry without backoff (--retry immediate), which is the library's own.
//
// A transaction with writes takes effect when its entry is applied, and then all its reads are current.
// One without has read a single revision. That is the newest under linearizable reads, which makes the
// history strictly serializable. A local read may be stale, so there the history is only serializable.
//
// The leader replicates an entry while it writes it to its own log (server/etcdserver/raft.go), so the
// default of leader-sync is parallel.
//
// Departures:
//
//   - A member's Raft loop blocks while it syncs, which delays its heartbeats, its ReadIndex rounds and the
//     application of earlier entries. Here only the next log write waits.
//   - The apply loop delays only the reply to a txn that succeeds. Its writes are visible from the moment that its
//     entry is committed, and its guards are evaluated on any CPU.
//   - The STM has no scans. Here a scan is guarded as by a range comparison (no key in the range was
//     modified after the scan's revision) and a comparison for each row (it was not deleted).
//   - A guard also fails if an absent key was created and deleted again, which etcd does not notice.
//   - Clients talk to the leader, so no request is forwarded, and local reads are the leader's.
//   - etcd keeps nothing about a transaction before its commit. The engine does, so an attempt that has
//     read aborts when the leader changes, and one that ends without a txn sends a notice.
//   - A client repeats a txn that has timed out, and learns its outcome. etcd's reports an error.
//   - The store is compacted as early as the clients allow, and requests have no size limit.
package etcd
