package runevent

import (
	"time"

	"interleave/internal/kernel/fault"
	"interleave/txnproto"
)

// Fact is what happened in an event. Its dynamic type is one of the structs of this package that have the method, as
// a value.
type Fact interface{ fact() }

// Replica is a shard's replica on a node.
type Replica struct {
	Shard txnproto.ShardID
	Node  txnproto.NodeID
}

// FaultStarted precedes the effects of a fault.
type FaultStarted struct {
	ID      int // counts the faults from 0, in the order in which they start
	Fault   fault.Fault
	Targets string            // with roles resolved, as in fault.Record
	Nodes   []txnproto.NodeID // of side A
}

// FaultEnded precedes the effects of a fault's end, such as a restart.
type FaultEnded struct{ ID int }

// AttemptBegan reports that a client starts an attempt. Its keys follow in its messages.
type AttemptBegan struct {
	Txn     txnproto.TxnID
	Request txnproto.RequestID
	Client  txnproto.ClientID
	Class   txnproto.ClassID
	Number  int // within the request, from 1
}

// AttemptEnded reports that the client has learned an attempt's outcome.
type AttemptEnded struct {
	Txn     txnproto.TxnID
	Outcome txnproto.Outcome
	Reason  txnproto.AbortReason // of an abort; NoReason if the program rolled back
}

// ServingBegan reports that an elected leader starts to serve transactions. It has committed an entry of its own term,
// and has heard from the other shards if its controller requires that.
type ServingBegan struct {
	Replica
	Term uint64
}

// ServingEnded reports that a leader has crashed or stepped down. Its locks are gone.
type ServingEnded struct {
	Replica
	Term uint64
}

// WaitBegan reports that a controller has blocked an attempt. A further one for the same attempt and replica reports
// that it now waits for something else.
type WaitBegan struct {
	Replica
	Txn txnproto.TxnID
	Key txnproto.Key     // valid if For is not empty
	For []txnproto.TxnID // empty if the controller names nobody, as in a wait for a sequencer
}

// WaitEnded reports the end of a wait.
type WaitEnded struct {
	Replica
	Txn     txnproto.TxnID
	Granted bool // otherwise the attempt was aborted, or the leadership ended
}

// DoubtBegan reports that a participant has voted yes and awaits the decision, or that a new leader has restored such
// a branch.
type DoubtBegan struct {
	Replica
	Txn         txnproto.TxnID
	Coordinator txnproto.ShardID
	Writes      []txnproto.Key // which the controller protects until the decision
	Reads       []txnproto.Key // the other single rows that it accessed; a restored branch has lost them
	Restored    bool
}

// DecisionOverdue reports that an in-doubt participant asks for the decision, because that is late or because the
// coordinator has a new leader.
type DecisionOverdue struct {
	Replica
	Txn txnproto.TxnID
}

// DoubtEnded reports that a leader no longer has an in-doubt branch.
type DoubtEnded struct {
	Replica
	Txn txnproto.TxnID
	// Outcome is the decision. It is Undecided if the branch is Released, or if the leadership has ended first. In the
	// latter case the fields below are zero.
	Outcome  txnproto.Outcome
	By       Replica       // the coordinator's leader that sent the decision; its Node is NoNode if no message ended the doubt
	SentAgo  time.Duration // since the decision left that leader
	Presumed bool          // the coordinator had no record of the attempt, and so presumed the abort
	// Released says that the coordinator had no record of a read-only attempt. Such an attempt is never logged, so the
	// participant ends its branch without learning the outcome.
	Released bool
}

func (FaultStarted) fact()    {}
func (FaultEnded) fact()      {}
func (AttemptBegan) fact()    {}
func (AttemptEnded) fact()    {}
func (ServingBegan) fact()    {}
func (ServingEnded) fact()    {}
func (WaitBegan) fact()       {}
func (WaitEnded) fact()       {}
func (DoubtBegan) fact()      {}
func (DecisionOverdue) fact() {}
func (DoubtEnded) fact()      {}
