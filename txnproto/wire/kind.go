package wire

import (
	"slices"
	"strconv"
)

// MsgKind is what a message is for; reports count messages and bytes by it.
type MsgKind uint8

// The messages. Those of replication are sent by the replication, not as Msg.
const (
	MsgOp             MsgKind = iota // client → leader: run an operation, or several
	MsgReply                         // leader → client: what it found, or that the attempt is aborted
	MsgCommit                        // client → coordinator: commit
	MsgOutcome                       // coordinator → client: how it ended
	MsgAbort                         // client → leader: the attempt is over
	MsgStatus                        // client → coordinator: how did it end?
	MsgKilled                        // leader → client: a controller aborted the attempt
	MsgPrepare                       // coordinator → participant
	MsgVote                          // participant → coordinator
	MsgDecide                        // coordinator → participant: the outcome
	MsgAck                           // participant → coordinator: carried out
	MsgInquire                       // participant in doubt → coordinator
	MsgControl                       // controller → controller
	MsgAppend                        // replication: leader → follower
	MsgAppendReply                   // replication: follower → leader
	MsgElection                      // replication: votes
	MsgSnapshot                      // replication: state transfer
	MsgRelease                       // client → leader: the attempt is past its lock point
	MsgRecover                       // new leader → other shards: which commits am I in?
	MsgPending                       // other shard → new leader: one of them
	MsgRecovered                     // other shard → new leader: how many they are
	MsgTimestamp                     // client or coordinator → oracle: a timestamp
	MsgTimestampReply                // oracle → client or coordinator: Tx.TS is it
	MsgEnd                           // client → leader: the attempt, which has written nothing, has committed
	MsgRequest                       // client → node: a whole request, which the node runs
	MsgResult                        // node → client: its result
	MsgRows                          // shard → shard: what it has read for a transaction that both run; see Ran
	NumMsgKinds
)

// Further messages, mostly of failure detection. They follow NumMsgKinds because its value is part
// of the released API.
const (
	MsgKeepalive      MsgKind = NumMsgKinds + iota // client → node: I am alive; do you lead this shard?
	MsgKeepaliveReply                              // node → client
	MsgProbe                                       // leader → replicas of another shard: I lead mine; do you lead yours?
	MsgProbeReply                                  // leader → leader
	MsgHeartbeat                                   // replication: leader → follower, and the reply
	MsgWound                                       // participant → coordinator: abort this commit if possible
	MsgReset                                       // host of a killed node → client or node: the connection is reset or refused
)

// FirstProtocolKind and the kinds after it belong to the run's commit protocol.
const FirstProtocolKind MsgKind = 64

var laterKindNames = []string{"keepalive", "keepalive-reply", "probe", "probe-reply", "heartbeat", "wound", "reset"}

// AllKindNames returns MsgKindNames followed by the names of the engine's other messages.
func AllKindNames() []string { return slices.Concat(MsgKindNames[:], laterKindNames) }

// MsgKindNames are the kinds' names in reports, indexed by MsgKind.
var MsgKindNames = [NumMsgKinds]string{
	"op", "reply", "commit", "outcome", "abort", "status", "killed", "prepare", "vote",
	"decide", "ack", "inquire", "control", "append", "append-reply", "election", "snapshot",
	"release", "recover", "pending", "recovered", "timestamp", "timestamp-reply", "end",
	"request", "result", "rows",
}

// String returns the kind's name in reports.
func (k MsgKind) String() string {
	switch {
	case k >= FirstProtocolKind:
		return "protocol-" + strconv.Itoa(int(k-FirstProtocolKind))
	case k >= NumMsgKinds:
		return laterKindNames[k-NumMsgKinds]
	default:
		return MsgKindNames[k]
	}
}
