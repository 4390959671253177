package runevent

import (
	"time"

	"interleave/txnproto"
)

// MessageID counts the messages of a run from 1, in the order in which they are sent.
type MessageID uint32

// MessageKind is the type of a message. Outside Raft it is the name in reports; see wire.MsgKind. Kinds without a
// constant here are mostly those of failure detection, such as "keepalive" and "probe".
type MessageKind string

// The messages between clients and shards.
const (
	Operation      MessageKind = "op"
	OperationReply MessageKind = "reply"
	CommitRequest  MessageKind = "commit"
	StatusQuery    MessageKind = "status" // the client asks for the outcome
	OutcomeReply   MessageKind = "outcome"
	AbortRequest   MessageKind = "abort"
)

// The messages of the commit protocols.
const (
	Prepare       MessageKind = "prepare"
	Vote          MessageKind = "vote"
	Decision      MessageKind = "decide"
	Ack           MessageKind = "ack"
	Inquiry       MessageKind = "inquire" // an in-doubt participant asks for the decision
	QueryWrites   MessageKind = "query-writes"
	WritesDurable MessageKind = "writes-durable"
	WritesMissing MessageKind = "writes-missing"
)

// The messages of Raft.
const (
	PreVote          MessageKind = "pre-vote"
	PreVoteReply     MessageKind = "pre-vote-reply"
	RequestVote      MessageKind = "request-vote"
	RequestVoteReply MessageKind = "request-vote-reply"
	Append           MessageKind = "append"
	AppendReply      MessageKind = "append-reply"
	Heartbeat        MessageKind = "heartbeat"
	HeartbeatReply   MessageKind = "heartbeat-reply"
	Snapshot         MessageKind = "snapshot"
	SnapshotReply    MessageKind = "snapshot-reply"
	TimeoutNow       MessageKind = "timeout-now" // a leader transfers its leadership
)

// Endpoint is the sender or the receiver of a message. A field that does not apply is -1: a client has only Client,
// a replica has Shard and Node, and a message of failure detection can be for a node as a whole.
type Endpoint struct {
	Client txnproto.ClientID
	Replica
}

// AtClient returns the endpoint of a client.
func AtClient(c txnproto.ClientID) Endpoint { return Endpoint{c, Replica{-1, NoNode}} }

// AtReplica returns the endpoint of a replica.
func AtReplica(r Replica) Endpoint { return Endpoint{-1, r} }

// Access is an operation on a row, or on the range from Key to End.
type Access struct {
	Kind     txnproto.OpKind
	Shard    txnproto.ShardID
	Key, End txnproto.Key
}

// MessageSent reports a message. Each retransmission of Raft is a message of its own.
type MessageSent struct {
	ID       MessageID
	Kind     MessageKind
	From, To Endpoint
	Delay    time.Duration // until it leaves the sender, whose CPU must finish first

	// Outside Raft.
	Txn      txnproto.TxnID       // 0 if it is about no attempt
	Accesses []Access             // the operations that a client sends, including buffered writes
	Outcome  txnproto.Outcome     // of a Vote (Committed is yes), a Decision or an OutcomeReply
	Reason   txnproto.AbortReason // why the attempt is aborted, if the message says so
	ReadOnly bool                 // a Vote's branch has no writes
	Presumed bool                 // a Decision follows from the absence of a record
	Redirect bool                 // the replying node does not lead the shard

	// In Raft.
	Granted     bool   // a reply grants the vote, or accepts the entries
	Term        uint64 // the sender's, or that for which a PreVote asks
	First, Last uint64 // the entries of an Append, which its reply repeats; there are none if First > Last
	Commit      uint64 // the commit index in an Append
}

// MessageArrived reports that the receiver takes a message off the network. A paused node does so when it resumes.
type MessageArrived struct{ ID MessageID }

// Loss is why a message was not received.
type Loss string

// The causes of a loss.
const (
	LinkCut      Loss = "link-cut"      // reported when the message is sent
	ReceiverDown Loss = "receiver-down" // reported when it reaches the node
)

// MessageLost reports that a message will not be received.
type MessageLost struct {
	ID   MessageID
	Loss Loss
}

func (MessageSent) fact()    {}
func (MessageArrived) fact() {}
func (MessageLost) fact()    {}
