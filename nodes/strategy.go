package nodes

import (
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Commit selects the atomic commit protocol for transactions on several shards.
type Commit uint8

// The atomic commit protocols.
const (
	CommitDefault        Commit = iota // chosen by the concurrency control protocol
	CommitTwoPhase                     // see twophase.go
	CommitCoordinatorLog               // see coordinatorlog.go
)

// CommitNames are the names of the commit protocols in a spec, indexed by Commit.
var CommitNames = []string{"default", "two-phase", "coordinator-log"}

// commitStrategy is how a transaction gets from the controller's grant to a durable outcome.
// The implementations are twoPhase, coordinatorLog and inOrder. They have no state: they select
// the roles of the host that do the work.
type commitStrategy interface {
	// admit reports whether Sequence operation m may go to the controller. If not, it has
	// replied to m and freed b.
	admit(h *Host, b *branch, m *wire.Message) bool
	// onAnswer acts on the controller's final answer to operation m.
	onAnswer(h *Host, b *branch, m *wire.Message, v txnproto.Answer)
	// handle consumes m and reports true if it is a message of this commit protocol.
	handle(h *Host, m *wire.Message) bool
	// resend repeats every unanswered message to peer, whose leader is new to this host.
	resend(h *Host, peer txnproto.ShardID)
	// tick repeats the messages that are overdue, and gives up on unreachable peers if it may.
	tick(h *Host)
	// abandon replies to operation m, which was waiting when the leadership ended.
	abandon(h *Host, m *wire.Message)
	// votesCarryWrites reports whether participants' writes are logged by the coordinator, and
	// not by the participants, before the decision. A new leader must then ask for them
	// (handover.go), and each client's commits must reach a shard in order.
	votesCarryWrites() bool
}

// votingStrategy is a commitStrategy in which the participants vote. Its methods determine
// what is written to which log, and when.
type votingStrategy interface {
	commitStrategy
	// prepare leads to the yes vote of a participant's branch that has writes.
	prepare(h *Host, b *branch)
	// addToDecision adds participant i, which has writes, to the coordinator's log entry.
	addToDecision(e *Entry, co *commitRecord, i int)
	// commitEntry returns the log entry for a participant's commit.
	commitEntry(h *Host, b *branch) *Entry
	// onAbort is called when a participant's branch with writes aborts after voting yes.
	onAbort(h *Host, b *branch)
}

// newCommitStrategy returns the strategy that cfg selects.
func newCommitStrategy(cfg *Config) commitStrategy {
	switch {
	case cfg.InOrder:
		return inOrder{}
	case cfg.Commit == CommitCoordinatorLog, cfg.Commit == CommitDefault && cfg.Protocol.CoordinatorLog:
		return coordinatorLog{}
	default:
		return twoPhase{}
	}
}

// voting is the part that twoPhase and coordinatorLog share: the client drives the operations
// and then asks a coordinator to commit. Single-shard commit is the case in which the
// coordinator is the only participant: one log entry and no message between shards.
type voting struct{}

func (voting) admit(*Host, *branch, *wire.Message) bool { return true }

func (voting) onAnswer(h *Host, b *branch, m *wire.Message, v txnproto.Answer) {
	h.executor.complete(b, m, v)
}

func (voting) handle(h *Host, m *wire.Message) bool {
	switch m.Kind {
	case wire.MsgCommit:
		h.coordinator.onCommit(m)
	case wire.MsgVote:
		h.coordinator.onVote(m)
	case wire.MsgTimestampReply:
		h.coordinator.onTimestamp(m)
	case wire.MsgAck:
		h.coordinator.onAck(m)
	case wire.MsgPrepare:
		h.participant.onPrepare(m)
	case wire.MsgDecide:
		h.participant.onDecision(m)
	case wire.MsgInquire:
		h.recovery.onInquiry(m)
	case wire.MsgStatus:
		h.recovery.onStatus(m)
	default:
		return false
	}
	return true
}

func (voting) resend(h *Host, peer txnproto.ShardID) {
	h.participant.resolveInDoubt(peer)
	h.coordinator.resend(peer)
}

func (voting) tick(h *Host) {
	h.participant.tick()
	h.coordinator.tick()
}

func (voting) abandon(h *Host, m *wire.Message) { h.executor.reject(m, txnproto.LeaderChange) }
