package client

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/wire"
)

// commitStrategy is one way of obtaining an attempt's outcome. Interactive execution has three strategies:
//
//	Type                Used for                                            Cost
//	localCommit         a read-only attempt whose reads need no check       no round trip
//	readValidation      a read-only attempt on several shards, if the       one round of parallel calls
//	                    protocol allows it
//	coordinatedCommit   any other attempt                                   single-shard commit, two-phase
//	                                                                        commit or coordinator log
//
// Every strategy ends by calling request.onFinished or attempt.abort.
type commitStrategy interface {
	// start sends the commit request.
	start(s *session)
	// onReply handles a reply that belongs to the attempt.
	onReply(s *session, m *wire.Message)
	// resolve is called when the outcome is still unknown after a timeout, or after the session has waited for a
	// leader. It tries again to determine the outcome.
	resolve(s *session)
}

// rejectable is implemented by a commitStrategy that sends its commit request as a MsgOp. A shard can reject such a
// request with a MsgReply.
type rejectable interface {
	onRejected(s *session, m *wire.Message)
}

// committer runs an attempt's commit strategy, and records the commit in the history.
type committer struct {
	s           *session
	strategy    commitStrategy // valid once the attempt has started to commit
	rowsWritten int32          // the number of rows written, as reported with the outcome; -1 if unknown
	overdue     bool           // the commit request has timed out

	queried    txnproto.NodeID // the node that last answered that the outcome is undecided
	queryDelay time.Duration   // the delay after that answer; 0 before the first
}

func (c *committer) reset() {
	c.rowsWritten, c.overdue, c.s.tx.CommitTS = 0, false, 0
	c.queryDelay = 0
}

// queryLater schedules another query for the outcome, which the given node does not know yet. The delay doubles up to
// the RPC timeout, because the queries would otherwise add to the overload that delays the outcome.
func (c *committer) queryLater(node txnproto.NodeID) {
	cfg := &c.s.c.cfg
	if node != c.queried { // a new leader is about to finish the commit
		c.queried, c.queryDelay = node, 0
	}
	c.queryDelay = min(max(2*c.queryDelay, cfg.pollInterval()), cfg.RPCTimeout)
	c.s.router.pollAfter(c.queryDelay)
}

// choosePath returns the cheapest way to commit that is correct for the attempt.
func (c *committer) choosePath() commitpath.Path {
	switch s := c.s; {
	case s.readsStale():
		return commitpath.Local
	case s.branches.firstWriter() >= 0:
		return commitpath.Coordinated
	default:
		return commitpath.ReadOnly(s.c.cfg.Protocol, s.branches.voters(), s.tx.ReadOnly)
	}
}

// start commits an attempt whose program has finished. The path selects the strategy: the argument oneRound for
// commitpath.OneRound, the argument coordinated for commitpath.Coordinated, and localCommit for commitpath.Local.
func (c *committer) start(path commitpath.Path, oneRound, coordinated commitStrategy) {
	s, protocol := c.s, c.s.c.cfg.Protocol
	if s.readsStale() { // follower reads leave no state at the shards, so there is no branch to end
		s.branches.clear()
	} else if protocol.ComputesCommitTS {
		s.tx.CommitTS = max(s.reads.validAt, 1)
	}
	switch path {
	case commitpath.Local:
		c.startWith(localCommit{})
	case commitpath.OneRound:
		s.branches.endReadOnly()
		c.startWith(oneRound)
	case commitpath.Coordinated:
		s.branches.endReadOnly()
		c.startWith(coordinated)
	default:
		panic("client: unknown commit path")
	}
}

// startWith commits with the given strategy.
func (c *committer) startWith(strategy commitStrategy) {
	c.strategy = strategy
	c.restart()
}

// restart starts c.strategy, either for the first time or after awaitLeader. In both cases, no commit request has
// been sent yet.
func (c *committer) restart() {
	c.s.state = stateCommit
	c.strategy.start(c.s)
}

// awaitLeader postpones the commit because one of the attempt's shards has no leader. No commit request has been
// sent, so the attempt leaves stateCommit and can still abort.
func (c *committer) awaitLeader() {
	c.s.attempt.setBlame(blameNone)
	c.s.router.awaitLeader(c.restart)
}

func (c *committer) onReply(m *wire.Message) { c.strategy.onReply(c.s, m) }

// onOpReply handles a MsgReply that arrives during the commit. If the strategy implements the rejectable interface,
// the reply is passed to the strategy. Otherwise the reply can only be a duplicate, and is ignored.
func (c *committer) onOpReply(m *wire.Message) {
	if r, ok := c.strategy.(rejectable); ok {
		r.onRejected(c.s, m)
	}
}

func (c *committer) resolve() {
	c.overdue = true
	c.strategy.resolve(c.s)
}

// onCommitted handles the outcome that the attempt has committed.
func (c *committer) onCommitted(rowsWritten int32, ts txnproto.Timestamp) {
	c.rowsWritten = rowsWritten
	c.s.timestamps.observeCommit(ts)
	c.s.request.onFinished(EndCommitted)
}

// record adds the committed attempt to the history.
func (c *committer) record() {
	s := c.s
	recorder := s.c.cfg.Recorder
	if recorder == nil {
		return
	}
	s.c.commitRecord = CommitRecord{
		Txn: s.tx.ID, Request: s.tx.Request, Client: s.id, Class: s.tx.Class,
		Begin: s.attempt.begin, End: s.now(), Wrote: int(c.rowsWritten), Reads: s.reads.rows, Scans: s.reads.scans,
		Level: s.tx.Level, Earlier: s.request.finishedTxns, LeftSnapshot: s.reads.leftSnapshot, DirtyReads: s.reads.dirty,
	}
	recorder.Committed(&s.c.commitRecord)
}
