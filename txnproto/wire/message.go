package wire

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
)

// Participant is one shard's share in an attempt, as its client knows it.
type Participant struct {
	Shard txnproto.ShardID
	Slot  int32 // at the shard's host; -1: not known yet
	Wrote bool
}

// Message is a message between a client and a node, or between two nodes. Messages
// come from a Pool and go back to it; whoever has handled one frees it or sends
// it on.
type Message struct {
	Kind      MsgKind
	Outcome   txnproto.Outcome // of a vote or a decision, as is ReadOnly
	ReadOnly  bool
	LockPoint bool // the attempt needs no lock beyond those that it holds once the operation is done; see Extra.Ahead
	index     uint32
	Epoch     uint32          // of the receiving node, when it began to serve the message
	Node      txnproto.NodeID // the node it goes to or comes from
	Peer      txnproto.NodeID // node to node: the sender
	Shard     txnproto.ShardID
	From      txnproto.ShardID // node to node: the sender's shard
	Slot      int32            // of the branch at the receiving host, or of the sender's in a reply
	Coord     int32            // timestamp: -1 if a client asks; keepalive: its hop
	OpSeq     int32
	Save      int32 // savepoints set so far
	Wrote     int32 // rows written: at the sender's shard in a vote, in all in an outcome; -1: not known
	Reason    txnproto.AbortReason
	Several   bool // it carries several operations, Op being the one whose turn it is; see Carry
	Granted   bool // of an operation: it is granted, and is being served; see nodes.PageConfig
	Refused   bool // of a reply: the operation was not done, for Reason, and the attempt goes on
	// Redirect marks an answer from a node that does not lead Shard in the term addressed. Peer
	// and LeaderTerm are the leader that it knows of; LeaderTerm is 0 if there is none.
	Redirect bool
	// Busy, in a keepalive reply, says that the client's request OpSeq is still being processed.
	Busy bool
	// Annotated says that an operation or its reply has an Extra.Payload; see SetPayload.
	Annotated bool
	// OutOfBand is commit.Message.OutOfBand.
	OutOfBand bool
	// LeaderTerm is the leadership that the message is addressed to; any other rejects it, so a
	// delayed or duplicated message never takes effect under a later leader. 0: any.
	LeaderTerm uint32
	Tx         txnproto.Info
	Key        uint64 // what the message is: its latency and service time are drawn from it
	Op         txnproto.Op
	Result     txnproto.Result
	Met        txnproto.Timestamp // of a refusal: the newest timestamp that the shard has met; else see txnproto.Txn.ReadsAt
	Parts      Parts              // latency spent at the node
	Served     event.Time         // when the node's processor is done with it
	Service    time.Duration      // processor time that it takes and nothing has been charged with; see Bill
	*Extra                        // never nil
}

// Extra is what few messages carry. It is kept apart so that the many, operations
// and their replies, are small.
type Extra struct {
	Ops          []txnproto.Op     // under Several: all operations
	Results      []txnproto.Result // of those that are done
	Vote         txnproto.Vote     // of a vote: the branch's; of a decision: what all came to
	Ahead        []txnproto.Op     // at the lock point: the operations ahead whose locks are kept; see Growth
	Participants []Participant
	Puts         []txnproto.Put // of a vote or a pending commit, where the coordinator's log has all writes
	Term         uint64         // of the leader that recovers: recover, pending, recovered
	Link         Link           // of probes and control messages, under failure detection
	Series       uint64         // is commit.Message.Series; keepalives and probes have one too
	Control      txnproto.PeerMessage
	Batch        *txnproto.Batch // of a control message that has one; of Sequence: the attempt and its claims; kept for reuse

	// Of a commit protocol's message; see commit.Message.
	Presumed bool
	Shards   []txnproto.ShardID
	Payload  interface{ Bytes() int }
}

// Link is the header of a message between the leaders of two shards.
type Link struct {
	Term    uint32 // the sender's
	Serving bool   // the sender has finished its handover
	Greeted bool   // in a probe reply: the sender knows that the receiver serves
	// Seq numbers a control message from 1. A probe carries the highest sent, and its reply echoes it.
	Seq uint64
	Ack uint64 // in a probe reply: all control messages up to here have arrived
}

// Bill returns the processor time that m took, for whoever is to be charged with it. What
// has been charged is owed no more.
func (m *Message) Bill() time.Duration {
	d := m.Service
	m.Service = 0
	return d
}

// SetPayload replaces the payload of an operation or its reply. p may be nil.
func (m *Message) SetPayload(p interface{ Bytes() int }) { m.Payload, m.Annotated = p, p != nil }

// Index names the message in its pool, for the argument of an event.
func (m *Message) Index() uint64 { return uint64(m.index) }

// Carry makes m carry operations that its shard runs one after another, and answers
// together. One that has to wait holds up those behind it. Where one is refused the attempt
// is aborted, and the answer has it as Op. REQUIRES: there is one.
func (m *Message) Carry(ops []txnproto.Op) {
	m.Several = true
	m.Ops = append(m.Ops[:0], ops...)
	m.Op = ops[0]
}

// Turn keeps the result of the operation whose turn it was, and turns to the next. It
// reports false when that was the last. REQUIRES: m carries several.
func (m *Message) Turn() bool {
	n := len(m.Results)
	if n == cap(m.Results) {
		m.Results = append(m.Results, txnproto.Result{})
	}
	m.Results = m.Results[:n+1]
	rows := m.Results[n].Rows[:0] // their memory is used again
	m.Results[n], m.Result = m.Result, txnproto.Result{Rows: rows}
	if n+1 == len(m.Ops) {
		return false
	}
	m.Op = m.Ops[n+1]
	return true
}

// OwnBatch returns m's batch, which is made when there is none yet.
func (m *Message) OwnBatch() *txnproto.Batch {
	if m.Batch == nil {
		m.Batch = &txnproto.Batch{}
	}
	return m.Batch
}
