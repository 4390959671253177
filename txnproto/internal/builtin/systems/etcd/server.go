package etcd

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// server is the leader's handling of requests.
type server struct {
	commit.Coordinator // never called

	env      commit.Env
	store    *store
	proposed []proposal // by slot
	inFlight int        // log entries that are not applied yet
}

// proposal is a txn that waits for its log entry.
type proposal struct {
	request *txnRequest
	reply   commit.Message
}

// applyLoop is the goroutine that applies the committed entries, one after another (server/etcdserver/server.go).
var applyLoop = txnproto.Stage{Name: "apply loop", Cost: txnproto.CPUApply}

var _ commit.OpHandler = (*server)(nil)

func newServer(env commit.Env) commit.Role {
	return &server{env: env, store: txnproto.MustAs[*store](env.Controller())}
}

// newRevision returns a revision above all others. They need not be consecutive, and entries are applied
// in the order of their proposal, so an entry can have its revision from the start.
func (s *server) newRevision() txnproto.Timestamp { return s.env.NewTimestamp() }

// TakeOver implements commit.Role. There is nothing to recover: every entry decides itself.
func (s *server) TakeOver([]commit.Pending) { s.store.open(txnproto.Version(s.newRevision())) }

// InDoubt implements commit.Role. A prepared branch waits only for the log.
func (s *server) InDoubt(commit.Branch) {}

// Request implements commit.OpHandler.
func (s *server) Request(b commit.Branch, p commit.Payload) {
	get := p.(getRequest)
	if get.linearizable {
		s.countOverlap()
	}
	s.store.beginGet(b.Txn(), get.revision)
}

// countOverlap is called for a request that needs Raft, which in etcd can be busy with another's sync.
func (s *server) countOverlap() {
	if s.inFlight > 0 {
		overlappingRequests.Add(s.env.Stats(), 1)
	}
}

// Response implements commit.OpHandler.
func (s *server) Response(b commit.Branch) commit.Payload { return s.store.endGet(b.Txn()) }

// Receive implements commit.Role. It handles a txn, which may be a repetition.
func (s *server) Receive(m *commit.Message) {
	request, reply := m.Payload.(*txnRequest), m.Reply(txnReply)
	b, reason := s.env.Branch(&m.Tx)
	if b != nil && b.State() != commit.Active {
		return // its entry is on the way
	}
	if b != nil {
		s.env.Stats().Checks += uint64(len(request.guards))
		*txnproto.BySlot(&s.proposed, b.Txn()) = proposal{request, reply}
		b.Prepare(m)
	}
	switch {
	case request.readOnly:
		reply.Outcome = txnproto.Committed
		if !s.env.Holds(m.Tx.ID, request.guards) {
			reply.Outcome = txnproto.Aborted
		}
		s.finish(b, request, reply)
	case b != nil: // Validated proposes it
	case s.env.Committed(&m.Tx):
		reply.Outcome = txnproto.Committed
		s.env.Send(reply)
	default: // without a branch, it cannot be proposed any more
		reply.Outcome, reply.Reason = txnproto.Aborted, reason
		s.env.Send(reply)
	}
}

// Validated implements commit.Role. It proposes a txn with writes, whether or not its guards hold.
func (s *server) Validated(b commit.Branch, _ txnproto.Answer) {
	if tx := b.Txn(); len(tx.Puts) > 0 {
		s.countOverlap()
		s.inFlight++
		tx.CommitTS = s.newRevision()
		s.env.Append(&commit.Record{Effect: commit.Commit, Tx: tx.Info, Puts: tx.Puts, Guards: s.proposed[tx.Slot].request.guards})
	}
}

// Logged implements commit.Role. The entry has been applied.
func (s *server) Logged(r *commit.Record) {
	s.inFlight--
	b, _ := s.env.Branch(&r.Tx)
	p := s.proposed[b.Txn().Slot]
	p.reply.Outcome, p.reply.Ballot = txnproto.Committed, b.Ballot()
	if r.Outcome == txnproto.Aborted {
		p.reply.Outcome = txnproto.Aborted
		failedEntries.Add(s.env.Stats(), 1)
	} else {
		s.store.advance(txnproto.Version(r.Tx.CommitTS))
		p.reply.Turn = s.apply(len(b.Txn().Puts))
	}
	s.finish(b, p.request, p.reply)
}

// apply passes the rows of an entry through the apply loop, and returns the turn of them all.
func (s *server) apply(rows int) (all txnproto.Turn) {
	for range rows {
		turn := applyLoop.Process(s.store.host, 0)
		all.Done, all.Work = turn.Done, all.Work+turn.Work
	}
	return all
}

// finish ends the branch, if any, and replies. After a failure it executes the request's gets.
func (s *server) finish(b commit.Branch, request *txnRequest, reply commit.Message) {
	if b != nil {
		b.End(reply.Outcome)
	}
	if reply.Outcome == txnproto.Aborted {
		reply.Reason = txnproto.Validation
	}
	if reply.Outcome == txnproto.Aborted && len(request.gets) > 0 {
		got := s.store.prefetch(&reply.Tx, request.gets)
		for _, row := range got.rows {
			reply.Puts = append(reply.Puts, txnproto.Put{Key: row.Key, Value: row.Value}) // for their size
		}
		reply.Payload = got
	}
	s.env.Send(reply)
}
