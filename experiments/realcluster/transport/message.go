package transport

import (
	"interleave/experiments/realcluster/machine"
	"interleave/txnproto"
)

// Kind is the type of a message.
type Kind string

// The messages of transactions. They have the delay of the network, and the names of their simulated counterparts.
const (
	Op      Kind = "op"      // client → shard: execute Ops
	Reply   Kind = "reply"   // shard → client: their Rows, or a Reason
	Release Kind = "release" // client → shard: the attempt has reached its lock point
	Killed  Kind = "killed"  // shard → client: the controller has aborted the attempt between two operations
	Abort   Kind = "abort"   // client → shard: abort the branch
	End     Kind = "end"     // client → shard: commit a branch that needs no vote
	Commit  Kind = "commit"  // client → coordinator: commit at this shard and at Participants
	Outcome Kind = "outcome" // coordinator → client: committed, unless there is a Reason
	Prepare Kind = "prepare" // coordinator → participant
	Vote    Kind = "vote"    // participant → coordinator: yes, unless there is a Reason
	Decide  Kind = "decide"  // coordinator → participant: commit, unless there is a Reason
	Ack     Kind = "ack"     // participant → coordinator: the commit is in its log
	Wound   Kind = "wound"   // participant → coordinator: abort, unless it is too late
	Control Kind = "control" // controller → controller: Peer
)

// The messages that stand for something that is free in the model. They get no added delay, and are not counted.
const (
	Timestamp  Kind = "timestamp"  // coordinator ↔ clients: draw Tx.CommitTS from the counter
	Peek       Kind = "peek"       // client ↔ shard: a read of a dry run that a real client would not need
	Installed  Kind = "installed"  // shard → checks: Puts are committed
	TakenBack  Kind = "taken-back" // shard → checks: Puts were read, and have aborted
	Superseded Kind = "superseded" // shard → checks: Puts were read, and are overwritten by their own transaction
)

// The messages between the commanding process and a node. The node answers those from Open to Close with Done.
const (
	Keepalive Kind = "keepalive"
	Hello     Kind = "hello"    // Text is the sender's build, and Allotment its CPUs
	Relocate  Kind = "relocate" // listen for the other nodes on the host Text instead of loopback
	Open      Kind = "open"     // start the replicas of Plan as Node; Text of the answer is the node's address
	Elect     Kind = "elect"    // connect to Addresses, and win the node's elections
	Report    Kind = "report"   // answer with Usage, and reset it
	Poll      Kind = "poll"     // answer with Replicas
	Dump      Kind = "dump"     // send the written rows of each replica in Rows messages
	Close     Kind = "close"    // stop the replicas, and remove their files
	Done      Kind = "done"
	Rows      Kind = "rows"
	Failed    Kind = "failed" // Text says why the node cannot continue
	Exit      Kind = "exit"   // Text is empty, or says why the measurement has failed
)

func (k Kind) isFree() bool {
	return k == Timestamp || k == Peek || k == Installed || k == TakenBack || k == Superseded
}

// Clients is the sender or the receiver of a message if that is the commanding process.
const Clients txnproto.ShardID = -1

// Message is any message but those of Raft. Each kind uses a few fields, and gob sends no others.
type Message struct {
	Kind     Kind
	From, To txnproto.ShardID
	Tx       txnproto.Info
	Reason   txnproto.AbortReason
	// Newest is the highest timestamp that the sender knows of, and Oldest a lower bound for those in use.
	Newest, Oldest txnproto.Timestamp

	// Ops is one scan, or operations on single rows. A reply has the last one, as the shard has executed it.
	Ops []txnproto.Op
	// Rows has the rows of a scan, or a row for each operation that was executed or Refused.
	Rows []txnproto.Row
	// Refused says that Reason has failed only the last operation, and not the attempt.
	Refused bool
	// LockPoint says that the attempt needs no locks after Ops. Ahead has its remaining operations at the shard.
	LockPoint bool
	Ahead     []txnproto.Op
	// ReadsAt and ReadsFinal are those of txnproto.Txn.
	ReadsAt    txnproto.Timestamp
	ReadsFinal bool
	// Padding is a number of bytes that are sent along, so that rows have the size that the workload declares.
	Padding int

	Conflicts    []txnproto.Key // the key over which a vote or an outcome aborts, if the controller has named one
	Participants []txnproto.ShardID
	Vote         txnproto.Vote
	Wrote        int // the number of rows that a participant, or the whole attempt, has written
	Puts         []txnproto.Put
	Peer         *txnproto.PeerMessage

	Text      string
	Node      int
	Allotment *machine.Allotment
	Loopback  bool // the sender of a Hello has only found a loopback address for itself
	Plan      *Plan
	Addresses []string // by node
	Usage     *Usage
	Replicas  []ReplicaState
}

// ReplicaState is the progress of one replica.
type ReplicaState struct {
	Shard   txnproto.ShardID
	Applied uint64 // the number of entries in its state machine
	Busy    bool   // it is the leader, and has unfinished transactions
}
