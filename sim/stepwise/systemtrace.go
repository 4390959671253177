package stepwise

import (
	"cmp"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// sameMoment exceeds the time in which a shard's decision reaches a client, and is less than the time between two
// operations of a schedule.
const sameMoment = 20 * hopLatency

// systemTrace records the steps of a schedule under a system. An operation's step is recorded when its client has
// the result. Waits and the aborts that a shard initiates are recorded when they happen there.
type systemTrace struct {
	*execution
	guide    *systemGuide
	kinds    []string     // the names of messages, by kind
	attempts []*facts     // by client: its current attempt
	atShard  []shardEvent // of the current event
	versions []installed  // in order of installation
	hFlush   event.HandlerID
}

// shardEvent is a wait, or an abort that answers no request.
type shardEvent struct {
	txn    txnproto.TxnID
	wait   block // if reason is NoReason
	reason txnproto.AbortReason
}

func newSystemTrace(r *execution, guide *systemGuide) *systemTrace {
	t := &systemTrace{execution: r, guide: guide, attempts: make([]*facts, len(r.programs))}
	t.hFlush = r.loop.Handle("schedule.flush", func(uint64) { t.flush() })
	return t
}

// factsOf returns those of an attempt, or nil if its step of commit or abort has been recorded.
func (t *systemTrace) factsOf(id txnproto.TxnID) *facts {
	if p := t.owner[id]; p != nil && p.id == id && !t.endRecorded[id] {
		return t.attempts[p.client]
	}
	return nil
}

// Started implements clienthook.ProgramObserver.
func (t *systemTrace) Started(tx *txnproto.Info) {
	t.attempts[tx.Client] = &facts{t: t, p: t.programs[tx.Client], tx: tx, began: t.loop.Now(), idleAfter: -1, writesAt: map[int]int{}}
}

// Stepped implements clienthook.ProgramObserver.
func (t *systemTrace) Stepped(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action) {
	switch f := t.attempts[tx.Client]; step {
	case txnproto.StepThink:
		f.idleAfter = f.p.current
		f.completed()
	case txnproto.StepSavepoint:
		f.writesAt[act.Savepoint] = len(f.writes)
	case txnproto.StepRollbackTo:
		f.writes = f.writes[:f.writesAt[act.Savepoint]]
	default:
	}
}

// Returned implements clienthook.ProgramObserver.
func (t *systemTrace) Returned(tx *txnproto.Info, _ txnproto.Step, act *txnproto.Action, res *txnproto.Result) {
	f := t.factsOf(tx.ID)
	if f == nil {
		return
	}
	p := f.p
	f.observe(&act.Op, res)
	t.waits.resume(p.txn)
	step := Step{Event: StepGranted, Late: p.blocked, State: t.messages(f)}
	// The items of a range read FOR UPDATE share a step. The first that needs the shard explains it, or else the last.
	if !res.Row.Skipped && (!f.local() || len(p.requests) == 0) {
		step.Why = t.guide.operation(f)
	}
	t.record(p, step)
	last := &t.result.Steps[len(t.result.Steps)-1]
	last.Why = cmp.Or(last.Why, step.Why)
	p.blocked = false
	f.completed()
}

// Ended implements clienthook.ProgramObserver.
func (*systemTrace) Ended(*txnproto.Info, txnproto.Outcome, bool) {}

// AttemptEnded implements client.Observer.
func (t *systemTrace) AttemptEnded(a *client.AttemptRecord) {
	if f := t.factsOf(a.Txn); f != nil {
		switch {
		case a.Outcome == txnproto.Committed:
			for _, k := range f.writes { // storage that is apart from the log installs them later
				t.addVersion(a.Txn, k, txnproto.Version(f.tx.CommitTS))
			}
			t.endAttempt(f, Step{Event: StepCommitted, Why: t.guide.commit(f)})
		case a.Reason == txnproto.NoReason:
			t.endAttempt(f, Step{Event: StepRolledBack})
		default:
			t.abort(f, a.Reason)
		}
	}
	t.execution.AttemptEnded(a)
}

// abort records an abort by the system. A request that is aborted as it starts to wait has one step for both.
func (t *systemTrace) abort(f *facts, reason txnproto.AbortReason) {
	p, s := f.p, abortStep(reason)
	if reason != txnproto.Wounded && reason != txnproto.LockTimeout {
		s.Why = t.guide.abort(f, reason)
	}
	last := &t.result.Steps[len(t.result.Steps)-1]
	if reason == txnproto.CannotLock && last.attempt == p.id && last.Event == StepWaits && !last.Late {
		s.For, s.Over, s.overGap = last.For, last.Over, last.overGap
		// The abort replaces the step of the wait, and takes over its number.
		p.blocked = false
		p.lastRecorded, p.blockedAt = -1, -1
		if last.Number > 0 {
			p.furthest--
		}
		t.result.Steps = t.result.Steps[:len(t.result.Steps)-1]
	}
	s.answer = !p.blocked && p.current > f.idleAfter
	t.endAttempt(f, s)
}

// endAttempt records the end of an attempt. The step precedes those of the transactions that have seen its writes
// or received its locks, even if their replies have overtaken its own.
func (t *systemTrace) endAttempt(f *facts, s Step) {
	s.State = t.messages(f)
	t.recordEnd(f.p, f.p.id, s)
	if f.released == 0 || t.loop.Now().Sub(f.released) > sameMoment {
		return
	}
	steps, at := t.result.Steps, f.released-t.start
	i := len(steps) - 1
	for ; i > 0 && steps[i-1].At > at && steps[i-1].Txn != f.p.txn && !slices.Contains(steps[i-1].cycle, f.p.txn); i-- {
		steps[i-1], steps[i] = steps[i], steps[i-1]
	}
	steps[i].At = max(at, steps[i-1].At) // the attempt's begin precedes it
}

// release records that a shard may have ended an attempt whose client does not know it yet.
func (t *systemTrace) release(id txnproto.TxnID) {
	if f := t.factsOf(id); f != nil && (f.released == 0 || t.loop.Now().Sub(f.released) > sameMoment) {
		f.released = t.loop.Now()
	}
}

// Installed implements nodes.InstallRecorder.
func (t *systemTrace) Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	t.release(txn)
	for i := range puts {
		t.addVersion(txn, puts[i].Key, puts[i].Version)
	}
	t.execution.Installed(shard, index, txn, puts)
}

// addVersion records a committed write, unless it is known.
func (t *systemTrace) addVersion(txn txnproto.TxnID, k txnproto.Key, v txnproto.Version) {
	if id := (client.ReadVersion{Key: k, Version: v}); v != 0 && t.writers[id] == 0 {
		t.writers[id] = txn
		t.versions = append(t.versions, installed{k, v, t.owner[txn].txn, t.loop.Now()})
	}
}

// postpone records e after the current event, so that a request precedes the aborts that it causes.
func (t *systemTrace) postpone(e shardEvent) {
	t.atShard = append(t.atShard, e)
	if len(t.atShard) == 1 {
		t.loop.After(0, t.hFlush, 0)
	}
}

func (t *systemTrace) flush() {
	events := t.atShard
	t.atShard = nil
	for _, e := range events {
		if f := t.factsOf(e.txn); f != nil && e.reason == txnproto.NoReason {
			t.wait(f, e.wait)
		}
	}
	for _, e := range events {
		switch f := t.factsOf(e.txn); {
		case f == nil || e.reason == txnproto.NoReason:
		case f.p.blocked && !f.resolved || f.p.current <= f.idleAfter:
			t.abort(f, e.reason)
		default: // A reply may be on its way, with which the client can still end the attempt in another way.
			t.release(e.txn)
		}
	}
}

// wait records a wait, unless it only continues the previous one.
func (t *systemTrace) wait(f *facts, b block) {
	p := f.p
	if p.blocked && b.key == f.wait.key && slices.Equal(b.on, f.wait.on) {
		return
	}
	f.wait = b
	t.addWait(p, b)
	t.record(p, Step{
		Event: StepWaits, Late: p.blocked, For: t.txnsOf(b.on), Over: t.workload.name(b.key), overGap: t.workload.isGap(b.key),
		Why: t.guide.wait(f), State: t.messages(f),
	})
	p.blocked = true
}

// onMessage records a message that a client sends or receives.
func (t *systemTrace) onMessage(m *wire.Message, sent bool) {
	if f := t.factsOf(m.Tx.ID); f != nil {
		f.add(message{t.kinds[m.Kind], sent})
		if t.kinds[m.Kind] == "reply" {
			f.fetched = rowsOf(&m.Op, &m.Result)
		}
	}
}

// messages returns the lines of Options.Explain: the client's messages since its previous step.
func (t *systemTrace) messages(f *facts) []string {
	if !t.opt.Explain || f.beforeFirstRequest() {
		return nil
	}
	return f.newMessages()
}

// tappedCluster is the cluster as the clients see it.
type tappedCluster struct {
	*nodes.Cluster
	t *systemTrace
}

func (c tappedCluster) FromClient(id txnproto.ClientID, m *wire.Message) event.Time {
	c.t.onMessage(m, true)
	return c.Cluster.FromClient(id, m)
}

func (c tappedCluster) AskOracle(id txnproto.ClientID, m *wire.Message) {
	c.t.onMessage(m, true)
	c.Cluster.AskOracle(id, m)
}

// tappedClients are the clients as the cluster sees them.
type tappedClients struct {
	*client.Clients
	t *systemTrace
}

func (c tappedClients) Deliver(m *wire.Message) {
	c.t.onMessage(m, false)
	c.Clients.Deliver(m)
}

// systemHost is the host as a system's controller sees it. The controller itself cannot be wrapped, because the
// system's commit protocol needs its concrete type.
type systemHost struct {
	txnproto.Host
	t *systemTrace
}

func (h systemHost) Rand() *rng.Stream { return h.Host.(txnproto.RandHost).Rand() }

func (h systemHost) Wound(tx *txnproto.Txn, reason txnproto.AbortReason) {
	h.Host.(txnproto.Wounder).Wound(tx, reason)
}

func (h systemHost) Blocked(tx *txnproto.Txn, key txnproto.Key, on []txnproto.TxnID) {
	h.Host.Blocked(tx, key, on)
	if f := h.t.factsOf(tx.ID); f != nil {
		f.resolved = false
	}
	h.t.postpone(shardEvent{txn: tx.ID, wait: block{key, slices.Clone(on)}})
}

func (h systemHost) Kill(tx *txnproto.Txn, reason txnproto.AbortReason) bool {
	killed := h.Host.Kill(tx, reason)
	if killed {
		h.t.postpone(shardEvent{txn: tx.ID, reason: reason})
	}
	return killed
}

func (h systemHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	h.Host.Resolve(tx, v)
	if f := h.t.factsOf(tx.ID); f != nil {
		f.resolved = true
		for _, holder := range f.wait.on {
			h.t.release(holder)
		}
	}
}
