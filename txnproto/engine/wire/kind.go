package wire

import (
	"slices"
	"strconv"
)

// MsgKind is the type of a message. Reports count messages and bytes by kind.
type MsgKind uint8

// The kinds of messages. The kinds marked "replication" only label traffic in reports, and are never the Kind of a
// Message.
const (
	MsgOp             MsgKind = iota // client → leader: execute one or more operations
	MsgReply                         // leader → client: the results of a MsgOp, or the reason for an abort
	MsgCommit                        // client → coordinator: commit the attempt
	MsgOutcome                       // coordinator → client: the outcome of the commit
	MsgAbort                         // client → leader: abort the attempt's branch
	MsgStatus                        // client → coordinator: query the outcome after a timeout
	MsgKilled                        // leader → client: the controller has aborted the attempt between operations
	MsgPrepare                       // coordinator → participant: prepare to commit
	MsgVote                          // participant → coordinator: the participant's vote
	MsgDecide                        // coordinator → participant: the decision
	MsgAck                           // participant → coordinator: the participant has applied the decision
	MsgInquire                       // in-doubt participant → coordinator: query the decision
	MsgControl                       // controller → controller: a txnproto.PeerMessage
	MsgAppend                        // replication: log entries, leader → follower
	MsgAppendReply                   // replication: the acknowledgement of log entries, follower → leader
	MsgElection                      // replication: vote requests and votes
	MsgSnapshot                      // replication: state transfer
	MsgRelease                       // client → leader: the attempt has passed its lock point
	MsgRecover                       // new leader → other shard: list the pending commits that involve the sender's shard
	MsgPending                       // other shard → new leader: one pending commit, in answer to MsgRecover
	MsgRecovered                     // other shard → new leader: the number of MsgPending messages in the answer
	MsgTimestamp                     // client or coordinator → oracle: request a timestamp
	MsgTimestampReply                // oracle → client or coordinator: the timestamp; see Message.Tx
	MsgEnd                           // client → leader: the attempt has committed, and has no writes at this shard
	MsgRequest                       // client → node: execute a whole request as a stored procedure
	MsgResult                        // node → client: the result of a MsgRequest
	MsgRows                          // shard → shard: rows read under a deterministic protocol; see also Extra.Execution
	MsgKeepalive                     // client → node: keep the attempt from expiring, and ask who leads Shard
	MsgKeepaliveReply                // node → client: the reply to a MsgKeepalive
	MsgProbe                         // leader → another shard: announce the sender, ask who leads that shard
	MsgProbeReply                    // leader → leader: the reply to a MsgProbe
	MsgHeartbeat                     // replication, or between a service's machines: a heartbeat or its reply
	MsgWound                         // participant → coordinator: abort this commit if possible
	MsgReset                         // OS of a killed node → client or node: connection reset or refused
	numKinds
)

// FirstProtocolKind and the kinds after it belong to the run's commit protocol.
const FirstProtocolKind MsgKind = 64

// KindNames returns the names that reports have for the kinds of this package, indexed by MsgKind.
func KindNames() []string { return slices.Clone(kindNames[:]) }

var kindNames = [numKinds]string{
	"op", "reply", "commit", "outcome", "abort", "status", "killed", "prepare", "vote",
	"decide", "ack", "inquire", "control", "append", "append-reply", "election", "snapshot",
	"release", "recover", "pending", "recovered", "timestamp", "timestamp-reply", "end",
	"request", "result", "rows", "keepalive", "keepalive-reply", "probe", "probe-reply",
	"heartbeat", "wound", "reset",
}

// String returns the kind's name in reports.
func (k MsgKind) String() string {
	if k >= FirstProtocolKind {
		return "protocol-" + strconv.Itoa(int(k-FirstProtocolKind))
	}
	return kindNames[k]
}
