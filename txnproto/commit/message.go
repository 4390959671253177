package commit

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Kind is the type of a message. Reports count messages and bytes by it.
type Kind uint8

// The kinds that voting protocols share. Prepare and Decide cost their receiver --cpu-commit.
const (
	Prepare = Kind(wire.MsgPrepare) // coordinator to participant
	Vote    = Kind(wire.MsgVote)    // participant to coordinator
	Decide  = Kind(wire.MsgDecide)  // coordinator to participant
	Ack     = Kind(wire.MsgAck)     // participant to coordinator
	Inquire = Kind(wire.MsgInquire) // in-doubt participant to coordinator

	// FirstKind is the first of Protocol.Messages.
	FirstKind = Kind(wire.FirstProtocolKind)
)

const maxMessageTypes = 64

// MessageType describes a protocol's own kind of message.
type MessageType struct {
	Name string // in reports
	CPU  bool   // it costs its receiver --cpu-commit
	// FailureDetection exempts the heartbeats between machines from --cpu-message, and so from their receiver's CPU
	// queue. Otherwise a busy machine would seem to have failed.
	FailureDetection bool
}

// Message goes from one shard's role to another's. The engine interprets only Kind, To and Tx. Its
// size is a fixed header plus Shards, Puts and Payload.
type Message struct {
	Kind     Kind
	Outcome  txnproto.Outcome
	Reason   txnproto.AbortReason
	ReadOnly bool // in two-phase commit: the transaction (Prepare) or the branch (Vote) has no writes
	Presumed bool // the outcome follows from the absence of a record
	// OutOfBand marks a message that is neither a driver's call nor its answer. The engine only delivers
	// it, and does not take it for a step of the commit. The Tx of one for a Client names the receiver.
	OutOfBand bool
	From, To  txnproto.ShardID
	Tx        txnproto.Info
	Ballot    Ballot
	Shards    []txnproto.ShardID
	Puts      []txnproto.Put
	Payload   Payload
	// Seed determines the message's latency and CPU time, so that protocols that send the same
	// message are compared on the same draws. If it is 0, the engine derives it.
	Seed uint64
	// Series, unless 0, identifies a heartbeat or a request that is repeated until it is answered. The engine drops
	// such a message while an earlier one of the same Kind, From, To and Series waits for a congested link or is at the
	// receiver's CPU, so repetitions cannot pile up. A Reply is in the series of its request.
	Series uint64
	// Turn holds back a role's message to a Client until a single-threaded stage has processed the transaction; see
	// txnproto.Stage. Other messages ignore it.
	Turn txnproto.Turn
}

// Payload is a protocol's own content of a message. It is not copied, so neither side may change it
// after it is sent.
type Payload = interface {
	// Bytes is its size on the network.
	Bytes() int
}

// Reply returns a message to the sender of m, about the same attempt.
func (m *Message) Reply(k Kind) Message {
	return Message{Kind: k, To: m.From, Tx: m.Tx, OutOfBand: m.OutOfBand, Seed: Seed(m.Seed, k, m.To), Series: m.Series}
}

// Seed derives a message's seed from that of its cause, its kind and a shard.
func Seed(cause uint64, k Kind, s txnproto.ShardID) uint64 {
	return rng.Hash(cause, uint64(k)<<32|uint64(s))
}
