package commit

import "interleave/txnproto"

// Role is a commit protocol at one shard's leader.
//
// Besides tolerating the faults in the package's overview, a role has these obligations:
//
//   - Late messages. Env.Branch and Env.Coordination return nil once a branch or coordination has ended. Count an
//     answer only if Answered accepts it.
//   - Decisions. Until Reply, the engine can still call Abort, Validated and Stamped, so remember a decision that
//     waits for the log. If the role waits before Coordination.Prepare, the local branch can end meanwhile.
//   - Ballots. Send Branch.Ballot with each yes vote. The coordinator passes every ballot to Merge, including its
//     own, and must abort if Merge returns a reason.
//   - Restored branches. Ballots are not logged, so a Restored branch must answer a repeated prepare with no. It
//     must not abort on its own, because the previous leader's yes vote may have been counted. The coordinator
//     counts only the first answer that reaches it, and the branch waits for its decision.
//   - Commit timestamps. Call Stamp after the last Merge. The coordination's messages then carry the timestamp and
//     the merged ballot, which a participant takes with Learn. A record that installs writes needs the timestamp in
//     its Tx. Controllers tolerate the loss of a merged ballot, but not of a timestamp. A protocol that can lose
//     one must refuse every Setting whose Timestamps is not NoTimestamps; see Protocol.Refuses.
//   - Read-only participants. Unless the controller has DropReadOnly, a branch that only read protects its reads
//     until the decision, and must learn the true outcome. With it, the branch can vote ReadOnly, end as committed
//     and log nothing.
//   - Aborts. Ignore Abort only if the commit may already be decided. A decision to abort can reach a branch that
//     has not voted.
//   - Buffered writes. A participant's writes travel with the coordination's first message to it. Unless the commit
//     has aborted, send that message with Call, so that it is repeated if it is lost, and before ending the local
//     branch, which holds the other shards' writes.
type Role interface {
	Coordinator
	Recoverer
	// Receive handles a message from another shard's role.
	Receive(m *Message)
	// Validated reports the controller's final answer to a Prepare. If it is granted, only the role
	// can end b from now on. Otherwise the role must end it as aborted.
	Validated(b Branch, v txnproto.Answer)
	// Logged reports that a record of this term is durable and applied. Records are reported in the
	// order in which they were appended, with their Effect, Tx, Outcome, Coordinator and Data.
	Logged(r *Record)
}

// Coordinator is the part of a role that serves clients.
type Coordinator interface {
	// Commit starts the commit that a client requests. It goes to the shard of the attempt's first
	// write. The attempt may be read-only, and may have no other participant.
	Commit(c Coordination)
	// Stamped reports that c has its commit timestamp; see Coordination.Stamp.
	Stamped(c Coordination)
	// Abort asks for the abort of a commit whose outcome has not been reported with Reply: its local
	// branch is gone, a participant is unreachable or has a new leader, or a controller has wounded
	// it. The role must abort it unless it may already have committed. Until Reply, Abort can be
	// repeated, and Validated and Stamped can follow it.
	Abort(c Coordination, reason txnproto.AbortReason)
	// Status answers a client whose commit request has timed out. The query lists the attempt's
	// shards. After Undecided the client asks again. If the request has not arrived yet, the engine
	// has already ensured that it will fail.
	Status(query *Message) txnproto.Outcome
}

// Recoverer is the part of a role that handles failures.
type Recoverer interface {
	// TakeOver is the first call of a term. It resumes the commits that the log's records leave
	// unfinished. pending is empty without Protocol.UnloggedWrites.
	TakeOver(pending []Pending)
	// InDoubt is called, repeatedly, while the decision on a participant's branch is overdue, and
	// when its coordinator has a new leader. The branch may still be Validating.
	InDoubt(b Branch)
}

// Timed is implemented by roles that use Env.After, and by drivers that use Session.After.
type Timed interface {
	Timer(arg uint64)
}

// PeerObserver is implemented by roles that must act before another shard's new leader serves.
//
// Unless the controller has DropReadOnly, a prepared branch relies on unlogged protection of its
// reads. A new leader has lost that, so it waits until every other shard has called Abort for the
// commits that involve its shard, and PeerRecovering.
type PeerObserver interface {
	PeerRecovering(peer txnproto.ShardID)
}

// Pending is a commit that another shard coordinates, and for which it holds this shard's writes.
type Pending struct {
	Tx          txnproto.Info
	Coordinator txnproto.ShardID
	Committed   bool // otherwise undecided
	Puts        []txnproto.Put
}
