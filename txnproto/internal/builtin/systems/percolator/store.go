package percolator

import (
	"slices"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// store executes the commands of committers and resolvers at a shard's leader. Its records are:
//
//	Stage    a lock, with its values
//	Commit   a commit record; it replaces the lock
//	Keep     a rollback record; likewise
//
// A command that writes a record is executed again when that is durable, and is answered then.
type store struct {
	commit.Coordinator // never called: the client coordinates
	env                commit.Env
	mvcc               *mvcc
	gc                 collector
	ttl                time.Duration
	// latches has the transactions whose record is being written, with the commands that wait for it.
	latches    map[txnproto.TxnID][]commit.Message
	freeQueues [][]commit.Message

	// Arguments for env, which would otherwise escape to the heap.
	info   txnproto.Info
	record commit.Record
}

func newStore(env commit.Env) commit.Role {
	s := &store{
		env: env, mvcc: txnproto.MustAs[*mvcc](env.Controller()), ttl: env.Setting().Params.Duration(paramLockTTL),
		latches: map[txnproto.TxnID][]commit.Message{},
	}
	s.gc = collector{env: env, safePoint: s.mvcc.OldestTS}
	s.mvcc.onLocked = s.reportLock
	return s
}

// command is a message with the state of the transaction that it is about.
type command struct {
	*commit.Message
	tx      txnproto.Info
	outcome txnproto.Outcome     // according to this shard's records
	branch  commit.Branch        // nil: none
	lock    *lock                // of branch
	reason  txnproto.AbortReason // why there is no branch
}

func (c *command) locked() bool { return c.lock != nil && c.lock.durable }

func (s *store) Receive(m *commit.Message) {
	switch m.Kind {
	case scanLocks, unlocked:
		s.gc.receive(m)
	case txnStatus:
		resolver{send: s.send}.receive(m)
	case heartbeat:
		if b, _ := s.env.Branch(&m.Tx); b != nil {
			s.mvcc.lockOf(b.Txn()).expires = s.env.Now().Add(s.ttl)
		}
		s.send(m.Reply(heartbeat))
	default:
		if c, ok := s.load(m); ok {
			s.execute(&c)
		}
	}
}

// Request implements commit.OpHandler. The only payload is resent.
func (s *store) Request(commit.Branch, commit.Payload) { resentRequests.Add(s.env.Stats(), 1) }

// Response implements commit.OpHandler.
func (s *store) Response(b commit.Branch) commit.Payload {
	l := s.mvcc.lockOf(b.Txn())
	if !l.result.conflict && l.result.missed == nil {
		return nil
	}
	result := l.result
	l.result = lockResult{}
	return &result
}

// load looks up the transaction that m is about, or queues m behind its record and reports false.
func (s *store) load(m *commit.Message) (c command, ok bool) {
	c = command{Message: m, tx: m.Tx}
	if q, ok := m.Payload.(*query); ok {
		c.tx = q.owner
	}
	if _, latched := s.latches[c.tx.ID]; latched {
		s.enqueue(c.tx.ID, m)
		return c, false
	}
	s.info = c.tx
	if c.branch, c.reason = s.env.Branch(&s.info); c.branch != nil {
		c.lock = s.mvcc.lockOf(c.branch.Txn())
	}
	if r, ok := s.env.Record(commit.Commit, c.tx.ID); ok {
		c.outcome, c.tx.CommitTS = txnproto.Committed, r.Tx.CommitTS
	} else if s.env.Committed(&s.info) || c.lock != nil && c.lock.committed { // no other shard needs the timestamp
		c.outcome = txnproto.Committed
	} else if _, ok := s.env.Record(commit.Keep, c.tx.ID); ok {
		c.outcome, c.reason = txnproto.Aborted, lockExpired
	} else if c.lock != nil && c.lock.held && !c.lock.durable { // its pages are being written
		s.enqueue(c.tx.ID, m)
		return c, false
	}
	return c, true
}

// enqueue latches txn, and has m executed when the latch is released.
func (s *store) enqueue(txn txnproto.TxnID, m *commit.Message) {
	queue := s.latches[txn]
	if n := len(s.freeQueues); queue == nil && n > 0 {
		queue, s.freeQueues = s.freeQueues[n-1], s.freeQueues[:n-1]
	}
	s.latches[txn] = append(queue, *m)
}

func (s *store) execute(c *command) {
	switch c.Kind {
	case prewrite:
		s.prewrite(c)
	case checkStatus:
		s.checkStatus(c)
	case commit.Decide, resolveLock:
		s.resolve(c)
	case checkPrewrite, commitPrimary:
		switch {
		case c.outcome == txnproto.Undecided && !c.locked():
			s.rollBack(c)
		case c.outcome == txnproto.Undecided && c.Kind == commitPrimary:
			s.commit(c)
		default:
			s.answer(c)
		}
	default:
		panic("percolator: unexpected message")
	}
}

func (s *store) prewrite(c *command) {
	switch {
	case c.outcome == txnproto.Committed || c.locked():
		s.answer(c)
	case c.branch == nil:
		c.outcome = txnproto.Aborted
		s.answer(c)
	case c.branch.State() != commit.Active: // a duplicate of one that waits for a lock
	case c.outcome == txnproto.Aborted || c.tx.TS < s.gc.safePoint(): // its rollback record may have been collected
		c.branch.End(txnproto.Aborted)
		c.outcome, c.reason, c.branch = txnproto.Aborted, lockExpired, nil
		s.answer(c)
	default:
		c.lock.plan, c.lock.seed, c.lock.expires = *c.Payload.(*plan), c.Seed, s.env.Now().Add(s.ttl)
		c.branch.Prepare(c.Message)
	}
}

// Validated continues a prewrite that mvcc has checked.
func (s *store) Validated(b commit.Branch, v txnproto.Answer) {
	if reason, failed := v.Aborted(); failed {
		b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Aborted, Reason: reason})
		b.End(txnproto.Aborted)
		return
	}
	tx := b.Txn()
	l := s.mvcc.lockOf(tx)
	if len(l.shards) > 1 && l.shards[0] == s.env.Shard() {
		multiShardPrewrites.Add(s.env.Stats(), 1)
	}
	r := commit.Record{Effect: commit.Stage, Tx: tx.Info, Coordinator: commit.Client, Puts: tx.Puts}
	if l.mode == onePhase {
		r.Effect, r.Tx.CommitTS = commit.Commit, l.minCommitTS
		onePhaseCommits.Add(s.env.Stats(), 1)
	} else {
		r.Shards, r.Data = l.shards, l.encode(l.forUpdate)
	}
	s.write(&r, &commit.Message{Kind: prewrite, From: commit.Client, Tx: tx.Info, Seed: l.seed})
}

// answer tells the committer the state of its transaction here.
func (s *store) answer(c *command) {
	out := c.Reply(commit.Vote)
	if c.Kind == commitPrimary {
		out = c.Reply(commit.Ack)
	}
	if out.Outcome, out.Tx = c.outcome, c.tx; c.outcome == txnproto.Aborted {
		out.Reason = c.reason
	} else if c.branch != nil {
		out.Ballot = commit.Ballot{Wrote: int32(len(c.branch.Txn().Puts)), PrepareTS: c.lock.minCommitTS}
	}
	s.send(out)
}

// checkStatus answers a resolver. It first rolls back an expired transaction that cannot have committed:
// one without a lock here, or the primary of a two-phase commit.
func (s *store) checkStatus(c *command) {
	q := *c.Payload.(*query)
	if q.asked == 0 && c.lock != nil && c.lock.expires != 0 {
		q.expired = s.env.Now() >= c.lock.expires
	}
	q.expired = q.expired || q.abandoned
	if c.outcome == txnproto.Undecided && q.expired && (!c.locked() || q.mode == twoPhase) {
		s.rollBack(c)
		return
	}
	if c.locked() {
		q.minCommitTS = max(q.minCommitTS, c.lock.minCommitTS)
	}
	statusChecks.Add(s.env.Stats(), 1)
	out := c.Reply(txnStatus)
	q.owner, out.Outcome, out.Payload = c.tx, c.outcome, &q
	s.send(out)
}

// resolve applies the outcome that a committer or a resolver has sent.
func (s *store) resolve(c *command) {
	switch {
	case c.outcome != txnproto.Undecided && c.locked(), c.branch == nil:
	case !c.locked():
		s.mvcc.Kill(c.branch.Txn(), lockExpired)
	case c.Outcome == txnproto.Committed:
		s.commit(c)
	default:
		s.rollBack(c)
	}
}

func (s *store) commit(c *command) {
	r := commit.Record{Effect: commit.Commit, Tx: c.tx}
	if l, here := c.lock, s.env.Shard(); l.mode == asyncCommit || l.shards[0] == here { // resolvers may ask for it
		r.Shards = slices.DeleteFunc(slices.Clone(l.shards), func(o txnproto.ShardID) bool { return o == here })
	}
	if c.Kind == resolveLock {
		rolledForward.Add(s.env.Stats(), 1)
	}
	s.write(&r, c.Message)
}

func (s *store) rollBack(c *command) {
	if c.locked() {
		s.env.Forget(c.tx.ID)
		if c.OutOfBand {
			rolledBack.Add(s.env.Stats(), 1)
		}
	} else if c.branch != nil {
		s.mvcc.Kill(c.branch.Txn(), lockExpired)
	}
	s.write(&commit.Record{Effect: commit.Keep, Outcome: txnproto.Aborted, Tx: c.tx}, c.Message)
}

// write appends r, and has m executed again when it is durable.
func (s *store) write(r *commit.Record, m *commit.Message) {
	s.enqueue(r.Tx.ID, m)
	s.record = *r
	s.env.Append(&s.record)
}

func (s *store) Logged(r *commit.Record) {
	tx, effect := r.Tx, r.Effect
	var l *lock
	b, _ := s.env.Branch(&r.Tx)
	if b != nil {
		l = s.mvcc.lockOf(b.Txn())
	}
	held := l != nil && l.held
	if held {
		l.durable, l.committed = true, effect == commit.Commit
	}
	queue := s.latches[tx.ID]
	delete(s.latches, tx.ID)
	for i := range queue {
		s.Receive(&queue[i])
	}
	s.freeQueues = append(s.freeQueues, queue[:0])
	switch {
	case effect == commit.Stage:
		return
	case effect == commit.Commit:
		b.Txn().CommitTS = tx.CommitTS
		b.End(txnproto.Committed)
	case held:
		b.End(txnproto.Aborted)
	}
	s.gc.onRecord()
}

func (s *store) TakeOver([]commit.Pending) {
	for _, r := range s.env.Records(commit.Stage) {
		b, _ := s.env.Branch(&r.Tx)
		l := s.mvcc.lockOf(b.Txn())
		l.plan, l.forUpdate = decode(&r)
		l.durable, l.expires = true, s.env.Now().Add(s.ttl)
		s.mvcc.hold(l)
	}
}

// InDoubt reports an overdue lock again to the transactions that it blocks. These include its client's
// later attempts, which the engine holds back before mvcc sees them.
func (s *store) InDoubt(b commit.Branch) {
	l := s.mvcc.lockOf(b.Txn())
	if !l.durable {
		return
	}
	for other := range s.env.AllBranches() {
		if tx := other.Txn(); s.mvcc.blocker(tx) == l || tx.Client == l.tx.Client && tx.ID > l.tx.ID {
			s.reportLock(tx, l)
		}
	}
	if s.env.Now() >= l.expires.Add(s.ttl) { // nobody has met it
		resolver{send: s.send}.check(s.newQuery(l))
	}
}

func (s *store) reportLock(blocked *txnproto.Txn, l *lock) {
	s.send(commit.Message{Kind: keyIsLocked, To: commit.Client, Tx: blocked.Info, Payload: s.newQuery(l)})
}

func (s *store) newQuery(l *lock) *query {
	return &query{plan: l.plan, owner: l.tx.Info, metAt: s.env.Shard(), expired: s.env.Now() >= l.expires}
}

// send sends m to a client or to any shard, including this one.
func (s *store) send(m commit.Message) {
	if q, ok := m.Payload.(*query); ok {
		if m.OutOfBand = true; m.To != commit.Client {
			m.Tx = q.owner
		}
	}
	if m.From = s.env.Shard(); m.To == m.From {
		s.Receive(new(m))
		return
	}
	s.env.Send(m)
}
