package wire

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Message is a message between a client and a node, or between two nodes. If a field's comment names certain kinds
// of message, the field is zero in all other kinds, unless a reply has kept the value from its request.
//
// The comments below use "commit message" for a message that a commit protocol sends: MsgPrepare to MsgInquire, or
// a kind from FirstProtocolKind on. Such a message carries the fields of a commit.Message.
type Message struct {
	Kind MsgKind

	// Addressing.

	// Node is the destination of a message to a node, and the sender of a message to a client.
	Node txnproto.NodeID
	// Peer is the sender of a message between two nodes.
	Peer txnproto.NodeID
	// Shard is the shard to which a request is addressed. It is negative if the message is addressed to a service,
	// or to a node or client rather than a shard. A MsgReply keeps the Shard of its MsgOp.
	Shard txnproto.ShardID
	// From is the shard or service that sends the message, or commit.Client. It is set in messages between
	// shards or services, in commit messages, and in a MsgOutcome from a coordinator.
	From txnproto.ShardID
	// LeaderTerm, unless 0, is the term of the leader to which the message is addressed. Any other leader rejects the
	// message, so a delayed or duplicated message never takes effect in a later term.
	LeaderTerm uint32

	// Identity.

	// Slot is the index of the attempt's branch at Shard. The shard's host assigns the slot at the branch's first
	// operation, and the client repeats it in later messages. Slot is -1 until the client knows it.
	Slot int32
	// OpSeq is the sequence number of a client's call (RPC) within an attempt, starting at 1. A reply has the OpSeq
	// of its call, so that the client can discard stale replies. Parallel calls share one OpSeq.
	OpSeq int32
	// Tx describes the attempt that the message is about. In a MsgTimestampReply the oracle has filled in Tx.TS
	// for a client, or Tx.CommitTS for a coordinator.
	Tx txnproto.Info
	// Key is the seed from which the message's latency and service time are drawn. The same message has the same
	// Key under every protocol. It is not the key of a row.
	Key uint64

	// Operations and their replies.

	// Op is the operation of a MsgOp. If the Several flag is set, Op is the current operation among Extra.Ops. The
	// reply returns Op as it was executed; txnproto.Op says which fields the controller and the host may change.
	Op txnproto.Op
	// Result is the result of Op. The host sets it once Op is granted.
	Result txnproto.Result
	// ReadsAt is the earliest timestamp at which the attempt can be serialized, given the versions that it has read;
	// see txnproto.Txn.ReadsAt. In a successful MsgReply, ReadsAt covers the reads of the replying branch. In the
	// MsgCommit that validates a read-only attempt, ReadsAt is the maximum over all branches.
	ReadsAt txnproto.Timestamp
	// Save is the number of savepoints that the attempt had set when the client sent the message.
	Save int32
	// Several is set if the message carries a list of operations in Extra.Ops. The shard executes them in order, and
	// Op is the current operation. Message.Carry sets this flag.
	Several bool
	// LockPoint says that the attempt needs no further lock once this MsgOp is granted; see Extra.Ahead.
	LockPoint bool
	// Repeated says that an earlier attempt has completed the operations of this MsgOp; see nodes.Config.RetryDiscount.
	Repeated bool
	// Annotated says that a MsgOp or MsgReply has an Extra.Payload. SetPayload sets it.
	Annotated bool
	// Refused is set in a MsgReply if the operation has failed but the attempt continues. The Reason field holds the
	// cause. Invariant: Refused implies Op.Try.
	Refused bool
	// ReadsFinal is txnproto.Txn.ReadsFinal of the branch, in a MsgReply.
	ReadsFinal bool

	// Outcomes.

	// Reason is the cause of an abort, or of an operation's failure if the Refused flag is set. Reason is NoReason
	// after a success, and also after a rollback by the program.
	Reason txnproto.AbortReason
	// Outcome is the state of the attempt in a MsgOutcome, a MsgPending or a commit message. A client that
	// receives Undecided must query the outcome again.
	Outcome txnproto.Outcome
	// ReadOnly and OutOfBand are set in a commit message; see the fields with these names in commit.Message.
	ReadOnly, OutOfBand bool
	// Wrote is the number of rows that the attempt has written. A vote counts the rows at the voting shard, and a
	// MsgOutcome counts the rows at all shards. Wrote is -1 if the coordinator no longer knows the number.
	Wrote int32

	// Failure detection.

	// Redirect is set in a reply from a node that does not lead Shard, or not in the term that the request named in
	// LeaderTerm. Extra.Leader then holds the newest leader that the node knows of.
	Redirect bool
	// Busy is set in a MsgKeepaliveReply if the leader is still processing the client's call that OpSeq identifies.
	Busy bool

	// Bookkeeping of the receiving node, which a real message would not carry.

	// Granted is set in a MsgOp that has been executed and is now only waiting for its CPU service. Operations are
	// executed before their CPU service only under nodes.Config.ServeGranted.
	Granted bool
	// Unreceived is set while the node has yet to spend nodes.Config.CPUMessage on receiving the message.
	Unreceived bool
	// Epoch is the number of times that the node had crashed when the message arrived. If the node's crash count has
	// changed by the time the message is served, the message was lost in a crash.
	Epoch uint32
	// Served is when the CPU finishes serving the message.
	Served event.Time
	// Service is the CPU time spent on the message that has not yet been charged to an attempt; see Bill.
	Service time.Duration
	// Parts is the latency that the request has accumulated at the node.
	Parts Parts
	// Flight is the time that the message, and the request that it answers, have spent on the network. Without faults,
	// Parts and Flight add up to the round trip. Departed is when the message last left its sender.
	Flight   time.Duration
	Departed event.Time

	index  uint32 // the message's index in its Pool
	*Extra        // never nil in a message from a Pool
}

// Extra holds the rarely used fields of a Message, so that operations and their replies stay small.
//
// Pool.Free must clear every field, and Pool.Clone must copy every field. TestPoolHandlesEveryField checks both.
// Most operations and replies must leave it empty; see Message.isPlain.
type Extra struct {
	// Operations and their replies.

	// Ops holds all operations of a message whose Several flag is set. In a MsgCommit or a commit protocol's message,
	// Ops holds the writes that the client has buffered.
	Ops []txnproto.Op
	// Results holds the result of each of Ops that has been executed, in order. Message.Turn appends to it.
	Results []txnproto.Result
	// Ahead lists the operations that the attempt may still perform after its lock point. The shard must keep the
	// locks that these operations need. Ahead is set in a MsgOp with the LockPoint flag, and in a MsgRelease.
	Ahead []txnproto.Op
	// Batch holds the read/write set that accompanies a txnproto.Sequence operation. In a MsgControl, it holds the
	// batch to which Control.Batch points. An allocated batch is kept for reuse, so an empty batch means the same as
	// nil.
	Batch *txnproto.Batch
	// Payload is content that the commit protocol or its commit.Executor defines; see commit.Payload.
	Payload interface{ Bytes() int }
	// MaxSeenTS is the highest timestamp that the shard has seen. It is set in a MsgReply that aborts the attempt and
	// in a MsgOutcome, so that a client whose clock is behind can advance its clock.
	MaxSeenTS txnproto.Timestamp

	// Commit.

	// Participants are the attempt's branches, starting with the coordinator's branch. They are set in MsgCommit
	// and MsgStatus.
	Participants []Participant
	// Vote and PrepareTS hold the fields of a commit.Ballot, in a commit protocol's message. A participant's vote
	// carries the ballot of that participant's branch. A decision carries the result of merging all ballots.
	Vote      txnproto.Vote
	PrepareTS txnproto.Timestamp
	// Puts are the writes in a commit message or a MsgPending.
	Puts []txnproto.Put
	// Shards and Presumed are set in a commit message; see the fields with these names in commit.Message.
	Shards   []txnproto.ShardID
	Presumed bool
	// OpenTerm is set by a coordinator for a participant that the attempt has not accessed. That participant must
	// open a new branch for the buffered writes in Ops, and may do so only if its leader's term equals OpenTerm.
	OpenTerm uint32

	// Messages between controllers, and deterministic execution.

	// Control is the content of a MsgControl. Invariant: Control.Batch is nil or equal to Extra.Batch.
	Control txnproto.PeerMessage
	// Execution is set in a MsgRows that a host schedules for itself, to trigger the next step of a transaction under
	// a deterministic protocol. It is the index of that transaction in the host's table of executing transactions.
	Execution int32

	// Failure detection and recovery.

	// Hop is the position of a MsgKeepalive on its route. The MsgKeepaliveReply keeps the value.
	Hop Hop
	// Target is the node to which the receiver forwards a MsgKeepalive whose Hop is HopOut.
	Target txnproto.NodeID
	// Leader is the newest leader of Shard that the sender knows of. It is set in a reply with Redirect, and in
	// the MsgKeepaliveReply for a shard.
	Leader Leader
	// Query identifies a leader's MsgProbe or MsgRecover. The replies carry the same value.
	Query int32
	// Commits is set in a MsgRecovered. It is the number of MsgPending messages sent in answer to the same
	// MsgRecover.
	Commits int32
	// Term is the term of the recovering leader in MsgRecover, MsgPending and MsgRecovered.
	Term uint64
	// Link is the header of MsgProbe, MsgProbeReply and, under failure detection, MsgControl.
	Link Link
	// Series, unless 0, is shared by all repetitions of a periodic or retransmitted message. It lets the engine drop
	// a repetition while an earlier one is still queued; see commit.Message.Series. Keepalives and probes also set
	// Series.
	Series uint64
}

// Participant is an attempt's branch at one shard, as its client knows it.
type Participant struct {
	Shard txnproto.ShardID
	Slot  int32 // see Message.Slot
	Wrote bool  // the attempt has written a row of the shard
}

// Leader identifies the leader of a shard in one term. Term is 0 if none is known.
type Leader struct {
	Node txnproto.NodeID
	Term uint32
}

// Hop is a position on the route of a keepalive. To test whether node A can reach node B, a client sends A a
// keepalive with HopOut and with B as Extra.Target. The keepalive travels from A to B and back, and A then replies
// to the client.
type Hop uint8

// These are the positions on a keepalive's route. A and B are the nodes in the comment on Hop.
const (
	HopDirect Hop = iota // client → A: A replies at once, without contacting another node
	HopOut               // client → A: A forwards the keepalive to B
	HopReturn            // A → B: B returns the keepalive to A
	HopDone              // B → A, and A's reply to the client: A has reached B
)

// Link is the header of a message between the leaders of two shards.
type Link struct {
	Term    uint32 // the sender's term
	Serving bool   // the sender has finished taking over its shard, and serves requests
	// Greeted is set in a probe reply. It confirms that the replying leader knows that the probing leader is serving.
	Greeted bool
	// Repeated is set in the retransmission of a MsgControl.
	Repeated bool
	// Seq is the sequence number of a MsgControl, starting at 1. A probe carries the highest Seq sent so far, and the
	// probe's reply echoes that value.
	Seq uint64
	Ack uint64 // in a probe reply: every MsgControl with a Seq up to Ack has arrived
	// Backlog is set in a probe reply. It is how long a new message would wait for the CPU of the replying leader.
	Backlog time.Duration
}

// Index returns the message's index in its pool. An event refers to the message by this index; see Pool.At.
func (m *Message) Index() uint64 { return uint64(m.index) }

// Bill returns the CPU time in m.Service and resets that field, so that the time is charged only once.
func (m *Message) Bill() time.Duration {
	d := m.Service
	m.Service = 0
	return d
}

// SetPayload replaces the payload of an operation or its reply. p may be nil.
func (m *Message) SetPayload(p interface{ Bytes() int }) { m.Payload, m.Annotated = p, p != nil }

// Carry puts several operations in m. The shard executes them in order and sends one reply, so an operation that
// blocks delays the rest. If an operation fails, the reply's Op field holds that operation.
// REQUIRES: ops is not empty.
func (m *Message) Carry(ops []txnproto.Op) {
	m.Several = true
	m.Ops = append(m.Ops[:0], ops...)
	m.Op = ops[0]
}

// Turn advances m to its next operation: it appends m.Result to m.Results, and sets m.Op to the next element of
// m.Ops. It reports false if no operation remains.
// REQUIRES: m.Several.
func (m *Message) Turn() bool {
	n := len(m.Results)
	if n == cap(m.Results) {
		m.Results = append(m.Results, txnproto.Result{})
	}
	m.Results = m.Results[:n+1]
	rows := m.Results[n].Rows[:0] // reuse the array left by an earlier use of the message
	m.Results[n], m.Result = m.Result, txnproto.Result{Rows: rows}
	if n+1 == len(m.Ops) {
		return false
	}
	m.Op = m.Ops[n+1]
	return true
}

// OwnBatch returns m.Batch, and allocates it if necessary.
func (m *Message) OwnBatch() *txnproto.Batch {
	if m.Batch == nil {
		m.Batch = &txnproto.Batch{}
	}
	return m.Batch
}
