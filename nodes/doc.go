// Package nodes simulates the storage nodes: machines with CPUs and a log disk that hold
// replicas of shards. A Replication keeps each shard's log on its replicas, and each replica
// applies it to a state machine: the versioned store and the durable state of atomic commit.
//
// To build and run a cluster, use [interleave/sim].
//
// This package routes messages to the shards' leaders and detects failures. The rest is in packages
// that cannot reach the cluster:
//
//	message ─► transport ─► Node ─► leadership ─► internal/host      controller and commit protocol
//	                         │                     └► internal/shardlog  log entries, state machine
//	                         ▼                         └► internal/storage   rows and versions
//	                 internal/hardware   CPUs and disks
//
// A leadership is one term of a shard at a node. It owns the peerTable, the handover and the
// readBarrier. See detection.go for how failures are detected.
//
// # The path of a message
//
// An operation takes these steps from its client to the host of its shard, and back:
//
//  1. [Cluster.FromClient] calls transport.send. That computes the size of the message (costModel.bytes), charges a
//     sender that has a CPU, applies link faults, and has the simulated network schedule its arrival.
//  2. Cluster.arrive passes it to Node.receive, which drops it if the node is down, and announces an operation to the host.
//  3. Node.admit and Node.enqueue read its pages, if the node has data disks. Node.submitToCPU then queues it for
//     its reception and its service time (costModel.service).
//  4. Node.onServed passes it to the host, whose package comment continues from here. If the node does not lead
//     the shard, Node.redirectOrDrop answers instead.
//  5. The host turns the message into its reply, and sends it through Node.toClientAt and transport.send. It leaves
//     when the CPU has done the controller's work; see hardware.Server.SendDelay.
//  6. Cluster.deliver passes it to the clients.
//
// Messages between shards take the same steps, but begin at Node.toNode. Those between controllers, such as the
// reports for deadlock detection, also pass a coalescer at each end. So every message is sent by transport.send,
// and received by either Cluster.arrive or Cluster.deliver. A delay or a cost for each message belongs there, as
// reception.go shows for [Config.CPUMessage].
//
// Replication is the exception. Its appends, votes, heartbeats and snapshots are not wire.Messages: package
// replication puts them on the simulated network, and charges the CPUs for them, itself.
//
// # Elections and leases
//
// A run without faults sends none of the following messages. docs/reference/cluster.md gives the timeouts.
//
// A leader sends heartbeats every tenth of the election timeout, or every quarter of the lease if
// that is shorter. A follower that hears none for 1 to 2 election timeouts starts a pre-vote, and
// becomes a candidate only if a majority would vote for it. It refuses all votes for one election
// timeout after a heartbeat or a restart. A leader steps down when its lease expires, on any read
// path. A paused leader still believes that it leads when its successor is elected, so it checks its
// lease before it handles anything else.
//
// With preferred zones (--leaders), a shard returns to its first leader or, while that one is unfit,
// to another replica in a listed zone. The target must have answered and kept up with the log for
// one election timeout. The leader then holds back new writes until the target has the whole log,
// gives up its lease, and tells the target to campaign at once. Each failed transfer doubles the
// wait, up to 64 election timeouts.
//
// Under SSI, and for writes under mv2pl and innodb, a new leader waits until all attempts from
// before its election have ended. A client that is dead or cut off while committing delays neither
// this nor garbage collection: its attempt counts only until the coordinator has decided or expired it.
//
// # Lost messages and silent peers
//
// A client caches each shard's leader and term. After a timeout it asks all replicas, four times per
// RPC timeout, until one leads. A request names the term, so no later leader executes a delayed copy.
// A waiting client sends four keepalives per RPC timeout, and a reply that its request is in progress
// extends the deadline. A leader probes another shard when an answer is overdue, and so learns its
// leader. The response depends on what is lost or silent:
//
//   - An operation or its reply: the attempt aborts after the RPC timeout. Duplicates are discarded.
//   - A commit request or its outcome: the client queries the outcome until it gets one. The answer
//     "aborted" fences the request.
//   - A prepare, vote, decision or acknowledgement: it is repeated after half an RPC timeout, and then
//     whenever a later probe is answered. All are idempotent. A node whose CPU queue exceeds four RPC
//     timeouts keeps one copy of each.
//   - Rows under calvin with --logic node: they are requested again after half an RPC timeout, and
//     sent again to a new leader.
//   - The timestamp oracle: a client repeats its request after each RPC timeout, and a coordinator,
//     which keeps its locks, after half of one. A client that coordinates its commit aborts.
//     After an unanswered request, both ask all of the oracle's machines; see internal/election.
//   - A participant: the coordinator aborts after one RPC timeout of unanswered probes.
//   - A coordinator: prepared transactions stay in doubt, hold their locks and keep inquiring.
//   - A client: its unprepared transactions and Calvin claims expire after two RPC timeouts.
//   - A message between controllers: it is retransmitted, and delivered once and in order, until
//     either leader changes. Then PeerReset is called.
//   - The node that runs a stored procedure: the client takes the request back after one RPC timeout,
//     and submits it to the next node.
//   - A leader that a stored procedure needs: the node hands the request back after searching for one
//     RPC timeout. The client avoids that node until a keepalive has passed through it to the leader.
//
// Leaders allow for each other's CPU queues before they repeat a message. A client doubles the delay between its queries
// for an outcome, up to the RPC timeout. The first delay is a tenth of the interval at which it retries a refused
// connection.
//
// Failure detection adds work even while nothing fails. Read-only participants acknowledge decisions, and under full
// replication a replica copies each outcome to the shard that took the request. Each costs a few percent where messages
// saturate the CPUs. A leader also stops pipelining to a follower whose queue exceeds half an election timeout.
//
// # Connection resets
//
// The host of a killed process sends a reset to every client and node, and answers each later message
// with another, unless it has also crashed. Link faults apply to resets, so a lost one leaves the
// timeout, and a late one can abort an attempt after the restart.
//
//   - A client's calls to the node time out at once, and its follower reads avoid the node. If it has
//     no leader or is refused again, it retries every 50 ms, or four times per RPC timeout if that is
//     more often.
//   - The leader of another shard aborts the undecided commits that wait for the node, and probes all
//     replicas.
//   - Raft, services and the timers of a commit protocol ignore resets. A lost message that is not a
//     call, such as Percolator's query about a lock, is still repeated only after half an RPC timeout
//     or more.
//
// # ReadIndex
//
// Under --read-path read-index, a leader has one round of heartbeats in progress at a time, as in etcd, and the
// reads that arrive during it share the next. The wait precedes the CPU queue and any lock request. Reads that
// are waiting when the term ends abort with leader-change. With one replica there is no round.
// In the latency breakdown the wait counts as replication, or as commit protocol at a participant. The messages count
// as heartbeats, but cost CPU time.
//
// These requests wait for a round:
//
//   - an operation that returns rows (read, read for update, scan, increment, insert), once for a pipelined message;
//   - validation at a shard where the transaction has not written, including a read-only commit, since no log
//     entry confirms the leader.
//
// A blind write, a delete, a lock without its row, and prepare or commit at a shard with writes do not. With three
// replicas, a transaction takes these message delays (TestReadPathMessageDelays):
//
//	                                                           lease  read-index
//	2pl, two reads on one shard; si, two reads on two shards       4           8
//	occ, two reads on one shard; 2pl, two reads on two shards      6          12
//	2pl, two blind writes on one shard                             8           8
//	2pl, two reads and two writes on one shard                    12          16
//
// # Follower reads
//
// Under --read-path follower, each leader logs a closed timestamp five times per --staleness, and at most once a
// millisecond (CockroachDB's RFC 20180603_follower_reads); followerreads.go has the protocol. Clients spread over
// equally near replicas, the leader included.
//
//   - A replica redirects a read if it lags, is cut off, or a transaction is in doubt. It learns that an entry is
//     committed only from the next one.
//   - The leader serves a read after any prepared writer of the same keys that may belong in the snapshot.
//   - If a replica does not answer within the RPC timeout, the attempt aborts, and the client uses the next nearest
//     until that node answers a keepalive.
//
// Without --timestamps clock, the client looks up what the counter was at the time of the snapshot. That stands for
// a real oracle's timestamps, which contain the physical time.
package nodes
