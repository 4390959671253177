package commit

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Client stands for the attempt's client in Message.From, Message.To and Branch.Coordinator.
const Client txnproto.ShardID = -1

// Driver is the client's side of a protocol that the client coordinates; see Protocol.NewDriver.
// Each client has its own, which commits one attempt at a time and ends each with Attempt.Finish.
//
// Its messages go to Role.Receive, from Client. The role answers with Message.Reply or, after
// Branch.Prepare, with Branch.Send. It gets no Coordination, and its Coordinator methods are not called.
// A client can stay away for ever, so Role.InDoubt must be able to end a branch without it.
//
// A read-only attempt reaches the driver only if the controller needs to validate it.
type Driver interface {
	// Start begins the commit of an attempt whose program has run to its end.
	Start(a Attempt)
	// Reply handles a role's message about the attempt, which may be late or a duplicate; see
	// Attempt.Answered.
	Reply(a Attempt, m *Message)
	// Stamped reports that the attempt has its commit timestamp; see Attempt.Stamp.
	Stamped(a Attempt)
	// Timeout ends the current round: a call or Stamp has timed out, or a shard has no leader. The
	// reason is then RPCTimeout; any other is that of a controller that wants the attempt aborted. The
	// driver must abort the attempt or, if it may have committed, call again.
	Timeout(a Attempt, reason txnproto.AbortReason)
}

// Attempt is the current attempt of a client. A driver always gets the same value, and may keep it. Only
// the engine implements it, so methods may be added.
type Attempt interface {
	Session
	Round
	// Finish reports the outcome to the application. An abort needs a reason. After Driver.Start, the
	// engine sends no more messages for the attempt; before, it aborts the branches. It must be the
	// driver's last action, because it may start the next attempt.
	Finish(o txnproto.Outcome, reason txnproto.AbortReason)
}

// Session is what a driver can use at any time.
type Session interface {
	// Tx returns the attempt. Round.Stamp sets its CommitTS, or the driver does; the controller's Prepare
	// sees one that is set before it is requested. The driver may raise its TS.
	Tx() *txnproto.Info
	// Setting returns the controller and the source of timestamps.
	Setting() Setting
	// SingleShard reports whether the attempt is known to access only one shard; see txnproto.Declarer.
	SingleShard() bool
	// Stats returns the counters of the run. REQUIRES: the controller is Leaderless.
	Stats() *txnproto.ControlStats

	// SendOutOfBand sends m once to a service or the leader of m.To, and fills in its Tx and OutOfBand.
	// It is dropped if no leader is known. If MayFail, repeat it until it is answered: that also finds a
	// new leader. Under a Leaderless controller, m.To is a replica, and a Tx that is set is kept; see [ReplicaEnv].
	SendOutOfBand(m Message)
	// MayFail and Timeout are as in Network.
	MayFail() bool
	Timeout() time.Duration

	// Now is the virtual time, and LocalClock the client's clock.
	Now() event.Time
	LocalClock() LocalClock
	// After schedules Timed.Timer(arg), unless the attempt ends first.
	After(d time.Duration, arg uint64)
	// Proceed starts the program; see Interceptor.Begin. The time until then counts as waiting for a
	// timestamp. Like Finish, it must be the driver's last action.
	Proceed()
}

// Round is what a driver can use from Driver.Start on.
//
// The calls that a driver makes in one of its methods are a round, which replaces the previous one.
// They are not retransmitted. An unanswered call does not time out while its leader is reachable and
// has the attempt's branch. A shard's buffered writes travel with the first message to it.
type Round interface {
	// Participants lists the attempt's shards. The first has written, if any has.
	Participants() []Participant
	// Join returns the index of a shard in Participants, which it is added to if necessary.
	Join(s txnproto.ShardID) int
	// Release ends the attempt's branches, for a commit that is decided at services. No participants
	// remain, and the time until Finish counts as that of the commit protocol. REQUIRES: writes are
	// buffered, and no message has been sent to a participant.
	Release()
	// Writes returns the buffered writes in key order.
	Writes() []txnproto.Op
	// Footprint returns what the attempt has read and buffered at participant i. It is the caller's to keep.
	Footprint(i int) *Footprint
	// Input returns the stored procedure of an attempt under a controller that is Leaderless and Sequenced. Its driver
	// starts before the program has run, and finishes a rollback with Aborted and NoReason.
	Input() *Input

	// Send sends m to the current leader of participant i, and fills in its Tx, To and Ballot.
	Send(i int, m Message)
	// Call is Send for a message that needs an answer. A round has at most one for each participant.
	Call(i int, m Message)
	// Submit chooses a coordinator, moves it to the front of Participants, and hands the commit to Role.Commit there,
	// with only that shard's buffered writes. The engine then obtains the outcome, as it does without a driver. The
	// driver must Send the other participants their first message before it returns, and is not called again. If a
	// shard has no known leader, Submit reports false, and the engine repeats Driver.Start or aborts the attempt.
	Submit() bool
	// Answered ends the call of the given kind to a shard, and returns that participant's index. It
	// reports false if the round has no such call, as for a duplicate answer.
	Answered(from txnproto.ShardID, call Kind) (i int, ok bool)
	// Unanswered returns the number of calls in progress.
	Unanswered() int

	// Merge is Voting.Merge. Call it once for each participant.
	Merge(b Ballot) txnproto.AbortReason
	// Stamp obtains the commit timestamp, if the controller needs one, and calls Driver.Stamped, now or
	// when the oracle has answered. It keeps a timestamp that the driver has set, and ends the current
	// round. REQUIRES: all ballots are merged.
	Stamp()
}
