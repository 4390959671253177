package host

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// Leadership is all that a host can ask of its node during its term.
type Leadership interface {
	Network
	Peers
	Scheduler
	// Propose appends e to the shard's log.
	Propose(e *shardlog.Entry)
}

// Network sends messages, which leave after the server's send delay. It takes ownership of them.
type Network interface {
	// ToShard sends m to the leader of m.Shard, or drops it if none is known. Except for a control
	// message, it may be lost or duplicated, so its sender repeats it until it is answered.
	ToShard(m *wire.Message)
	// ToClientAt sends m to the client of its attempt, with an explicit departure time.
	ToClientAt(at event.Time, m *wire.Message)
	// ToService sends m to the service whose address is m.Shard.
	ToService(m *wire.Message)
	// ToOracle sends m to the timestamp oracle, which replies to this node. again says that an earlier
	// request is unanswered, so the oracle may have moved.
	ToOracle(m *wire.Message, again bool)
	// Redirect answers a client's request that this leader has not finished, or drops m if it is none.
	Redirect(m *wire.Message)
}

// Peers is what the leader has learned of the other shards' leaders.
type Peers interface {
	// Reachable reports whether s has answered within the RPC timeout, if it was probed.
	Reachable(s txnproto.ShardID) bool
	// Probe has s probed with the current tick.
	Probe(s txnproto.ShardID)
	// Overdue reports whether s, a shard or commit.Client, should have answered a message of this age, given the CPUs' load.
	Overdue(s txnproto.ShardID, ticks int) bool
	// MayRepeat has s probed, and reports whether overdue messages may be sent to it again now.
	MayRepeat(s txnproto.ShardID) bool
	// IsStale reports whether the sender of control message m was replaced while m waited for the CPU.
	IsStale(m *wire.Message) bool
	// TermOf returns the term of the leader that a message to s goes to, or 0 if none is known.
	TermOf(s txnproto.ShardID) uint64
	// RoundTrip implements commit.ReplicaEnv.
	RoundTrip(a, b txnproto.ShardID) time.Duration
}

// Scheduler runs a host's later steps. A message comes back through Leader.Handle, unless the term ends.
type Scheduler interface {
	// Register adds an event handler that waits while the node is paused.
	Register(name string, kind event.Kind, fn func(uint64)) event.HandlerID
	// Wake starts the calls of Leader.Tick under failure detection.
	Wake()
	// Redeliver passes m to Leader.Handle after d, without using the CPU.
	Redeliver(d time.Duration, m *wire.Message)
	// Serve queues m for a CPU with the service time d.
	Serve(m *wire.Message, d time.Duration)
	// ServeAt queues operation m for the data disks and the CPU at the given time.
	ServeAt(at event.Time, m *wire.Message)
}

// Intervals, in ticks of a quarter of the RPC timeout. Counting ticks instead of reading a clock
// keeps a paused node from blaming its own pause on others.
const (
	// RetryTicks is the age at which an unanswered prepare, decision or query is repeated, if the CPUs are idle.
	RetryTicks = 2
	// expiryTicks without a message from its client abort an unprepared branch. A client that
	// is merely cut off has given up by then.
	expiryTicks = 2 * topology.TicksPerTimeout
)
