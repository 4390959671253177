package cockroach

import (
	"cmp"
	"encoding/binary"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// leaseholder is the role of a shard's leader. It replicates, proves and resolves intents, and pushes
// their transactions.
type leaseholder struct {
	commit.Coordinator // never called
	config
	env        commit.Env
	ctl        *controller
	records    records
	clock      hlc
	leaseStart timestamp
	loopback   []commit.Message // to this shard
	headers    headerBlock

	// Arguments for env, which would otherwise escape to the heap.
	intents, record commit.Record
	prepare         commit.Message
}

// The low bits of a timer's argument are its kind, and the others a transaction.
const (
	loopbackTimer = iota
	waiterTimer
	recordTimer
	timerBits = 2
)

func newLeaseholder(env commit.Env) commit.Role {
	ctl := txnproto.MustAs[*controller](env.Controller())
	lh := &leaseholder{config: newConfig(env.Setting().Params), env: env, ctl: ctl, leaseStart: ctl.cache.lowWater}
	lh.clock = hlc{physical: env.LocalClock(), last: lh.leaseStart}
	lh.records = records{lh: lh, env: env, byTxn: map[txnproto.TxnID]*record{}}
	ctl.lh = lh
	return lh
}

// TakeOver restores the intents and the records. Unreplicated locks and pending records are lost.
func (lh *leaseholder) TakeOver([]commit.Pending) {
	for _, staged := range lh.env.Records(commit.Stage) {
		b, _ := lh.env.Branch(&staged.Tx)
		b.Retain()
		t := lh.txnOf(b)
		t.anchor, t.writeTS, t.seq, t.wroteAt = staged.Shards[0], staged.Tx.TS, sequenceOf(&staged), lh.env.Now()
		t.durable, t.batchTS = t.seq, staged.Tx.CommitTS
		for _, p := range staged.Puts {
			lh.ctl.acquire(t, p.Key).seq = t.seq
		}
		lh.send(commit.Message{Kind: pushTxn, To: t.anchor, Tx: staged.Tx})
	}
	lh.records.restore()
}

func sequenceOf(r *commit.Record) sequence { return sequence(binary.LittleEndian.Uint32(r.Data)) }

func (lh *leaseholder) txnOf(b commit.Branch) *txn {
	tx := b.Txn()
	slot := txnproto.BySlot(&lh.ctl.bySlot, tx)
	if *slot == nil {
		*slot = new(txn)
	}
	t := *slot
	if t.tx == nil {
		*t = txn{branch: b, tx: tx, reads: t.reads[:0], locked: t.locked[:0], dirty: t.dirty[:0]}
		lh.ctl.txns[tx.ID] = t
	}
	return t
}

func (lh *leaseholder) Request(b commit.Branch, p commit.Payload) {
	h, t := p.(*header), lh.txnOf(b)
	lh.clock.update(h.clock)
	t.readTS, t.writeTS = max(t.readTS, h.readTS), max(t.writeTS, h.writeTS)
	t.globalLimit, t.anchor, t.noReads = h.globalLimit, h.anchor, h.noReads
	if t.observed = max(h.observed, lh.leaseStart); h.observed == 0 {
		t.observed = lh.clock.now()
	}
	lh.records.supersede(t.tx.Client, t.tx.ID)
}

func (lh *leaseholder) BeforeWrites(b commit.Branch, m *commit.Message) { lh.Request(b, m.Payload) }

// Response proposes the batch's intents. Without pipelining, the reply waits for them.
func (lh *leaseholder) Response(b commit.Branch) commit.Payload {
	t := lh.txnOf(b)
	if len(t.dirty) > 0 || t.undone {
		lh.propose(t, false)
		if !lh.pipelining {
			t.wait = forReplication
			b.HoldReply()
		}
	}
	h := t.header
	h.clock, h.rows = lh.clock.now(), int32(len(t.tx.Puts))
	return lh.headers.add(h)
}

// proposeBatch turns t's buffered writes into intents, unless it has none or that has been done.
func (lh *leaseholder) proposeBatch(t *txn, beforeRecord bool) {
	if len(t.dirty) > 0 {
		t.batchTS = t.writeTS
		lh.propose(t, beforeRecord)
	}
}

// propose logs t's new intents. beforeRecord makes them share the log write of the record that follows.
func (lh *leaseholder) propose(t *txn, beforeRecord bool) {
	if t.seq++; t.seq == 1 {
		t.wroteAt = lh.env.Now()
	}
	r := &lh.intents
	r.Effect, r.Extends, r.Tx, r.Coordinator = commit.Stage, !t.undone, t.tx.Info, commit.Client
	r.Tx.CommitTS, r.Unforced = t.batchTS, beforeRecord
	r.Shards, r.Data = append(r.Shards[:0], t.anchor), binary.LittleEndian.AppendUint32(r.Data[:0], uint32(t.seq))
	if r.Puts = r.Puts[:0]; t.undone {
		r.Puts = append(r.Puts, t.tx.Puts...)
	}
	for _, k := range t.dirty {
		if p := t.tx.Put(k); p != nil { // or it has violated a constraint
			r.Puts = append(r.Puts, *p)
		}
	}
	t.dirty, t.undone = t.dirty[:0], false
	t.branch.Retain()
	lh.env.Append(r)
}

func (lh *leaseholder) Logged(r *commit.Record) {
	switch t := lh.ctl.txns[r.Tx.ID]; {
	case r.Effect == commit.Stage && t != nil:
		lh.onReplicated(t, sequenceOf(r))
	case r.Effect == commit.Finish && r.Outcome == txnproto.Committed:
		lh.send(commit.Message{Kind: intentsResolved, To: r.Coordinator, Tx: r.Tx})
	case r.Effect == commit.Keep, r.Effect == commit.Commit:
		lh.records.onLogged(r)
	}
}

func (lh *leaseholder) onReplicated(t *txn, seq sequence) {
	t.durable = seq
	if t.wait == forPipeline {
		lh.ctl.retry(t)
	}
	if t.durable < t.seq {
		return
	}
	if t.wait == forReplication {
		t.wait = notWaiting
		lh.ctl.host.Resolve(t.tx, txnproto.Granted)
	}
	for _, answer := range t.queries {
		lh.send(answer)
	}
	t.queries = nil
}

func (lh *leaseholder) Receive(m *commit.Message) {
	t := lh.ctl.txns[m.Tx.ID]
	switch m.Kind {
	case resume:
		if t != nil && t.wait == forRefresh && timestamp(m.Payload.(at)) >= t.wanted {
			lh.ctl.retry(t)
		}
	case refresh:
		lh.onRefresh(t, m)
	case writeBatch:
		lh.onWriteBatch(t, m)
	case queryIntent:
		lh.onQueryIntent(t, m)
	case resolveIntents:
		lh.onResolve(t, m)
	case txnPushed:
		if p := m.Payload.(*push); t != nil {
			t.pushedTo, t.pendingAt = max(t.pushedTo, p.above+1), max(t.pendingAt, p.clock)
			lh.ctl.wake(t)
		}
	default:
		lh.records.receive(m)
	}
}

func (lh *leaseholder) onRefresh(t *txn, m *commit.Message) {
	request, answer := m.Payload.(refreshRequest), m.Reply(refreshed)
	switch answer.Payload = at(request.to); {
	case t == nil && !request.visited: // it has overtaken the operation, and will be repeated
		return
	case t == nil:
		_, answer.Reason = lh.env.Branch(&m.Tx)
	case t.branch.State() == commit.Restored:
		answer.Reason = txnproto.LeaderChange
	case !lh.ctl.refresh(t, request.to):
		answer.Reason = txnproto.Validation
	}
	lh.send(answer)
}

// onWriteBatch answers when the writes, which the controller has evaluated, are replicated.
func (lh *leaseholder) onWriteBatch(t *txn, m *commit.Message) {
	answer := m.Reply(batchReply)
	if t == nil {
		_, answer.Reason = lh.env.Branch(&m.Tx)
		lh.send(answer)
		return
	}
	if t.seq == 0 && t.writeTS > m.Tx.CommitTS {
		pushedBatches.Add(lh.env.Stats(), 1)
	}
	lh.proposeBatch(t, false)
	answer.Payload = batchResult{ts: t.batchTS}
	lh.sendWhenReplicated(t, answer)
}

// onQueryIntent answers when the write is replicated. One that is missing must never appear. A pipelined
// write has been evaluated before the query is sent, but a buffered one may be in flight or blocked.
func (lh *leaseholder) onQueryIntent(t *txn, m *commit.Message) {
	answer := m.Reply(intentStatus)
	missing := t == nil || t.seq < m.Payload.(sequence)
	if !missing && t.batchTS <= m.Tx.CommitTS {
		lh.sendWhenReplicated(t, answer)
		return
	}
	answer.Reason = cmp.Or(m.Reason, txnproto.LeaderChange)
	if missing && lh.buffered {
		if lh.records.supersede(m.Tx.Client, m.Tx.ID+1); t != nil {
			lh.abort(t, answer.Reason)
		}
	}
	lh.send(answer)
}

func (lh *leaseholder) sendWhenReplicated(t *txn, answer commit.Message) {
	if t.durable < t.seq {
		t.queries = append(t.queries, answer)
		return
	}
	lh.send(answer)
}

func (lh *leaseholder) onResolve(t *txn, m *commit.Message) {
	switch {
	case t == nil && m.From == commit.Client:
		lh.env.Branch(&m.Tx) // frees it if it was killed
	case t == nil:
		if m.Outcome == txnproto.Committed && !lh.env.Applying(m.Tx.ID) {
			lh.send(m.Reply(intentsResolved))
		}
	case t.outcome != txnproto.Undecided:
	case m.Outcome == txnproto.Committed:
		if t.seq > 0 {
			lh.record = commit.Record{Effect: commit.Finish, Outcome: m.Outcome, Tx: m.Tx, Coordinator: t.anchor}
			if lh.env.Apply(&lh.record); len(t.waiters) > 0 {
				earlyReleases.Add(lh.env.Stats(), 1)
			}
		}
		lh.release(t, m)
	case m.From == commit.Client:
		t.branch.End(txnproto.Aborted)
	default:
		lh.abort(t, m.Reason)
	}
}

// release ends a committed branch whose writes are installed. m has the commit timestamp.
func (lh *leaseholder) release(t *txn, m *commit.Message) {
	lh.clock.update(m.Tx.CommitTS)
	t.outcome, t.tx.CommitTS = txnproto.Committed, m.Tx.CommitTS
	if t.branch.State() == commit.Restored {
		t.branch.End(txnproto.Committed)
		return
	}
	lh.prepare = commit.Message{From: commit.Client, Tx: m.Tx, Seed: m.Seed}
	t.branch.Prepare(&lh.prepare)
}

func (lh *leaseholder) Validated(b commit.Branch, _ txnproto.Answer) { b.End(txnproto.Committed) }

// abort ends a branch whose gateway may still be sending operations.
func (lh *leaseholder) abort(t *txn, reason txnproto.AbortReason) {
	if t.outcome = txnproto.Aborted; !lh.ctl.host.Kill(t.tx, reason) {
		t.branch.End(txnproto.Aborted)
	}
}

// onFinished is called by the controller when a branch has ended.
func (lh *leaseholder) onFinished(t *txn) {
	if t.seq > 0 {
		intentTime.Add(lh.env.Stats(), uint64(lh.env.Now().Sub(t.wroteAt)))
		if t.outcome != txnproto.Committed {
			lh.env.Append(&commit.Record{Effect: commit.Finish, Outcome: txnproto.Aborted, Tx: t.tx.Info})
		}
	}
	for _, answer := range t.queries {
		answer.Reason = abandoned
		lh.send(answer)
	}
	lh.records.onBranchEnded(t.tx.ID)
}

// InDoubt pushes the transaction of intents that nobody else has met, like CockroachDB's garbage collector.
func (lh *leaseholder) InDoubt(b commit.Branch) {
	if t := lh.txnOf(b); t.outcome == txnproto.Undecided {
		lh.send(commit.Message{Kind: pushTxn, To: t.anchor, Tx: t.tx.Info})
	}
}

// schedulePush is called when t starts to wait for a lock.
func (lh *leaseholder) schedulePush(t *txn) {
	if t.tx.Priority > t.holder.tx.Priority {
		lh.remind(t)
		return
	}
	t.timer = lh.env.After(lh.pushDelay, uint64(t.tx.ID)<<timerBits|waiterTimer)
}

// remind sends, and later repeats, the message that can end t's wait.
func (lh *leaseholder) remind(t *txn) {
	t.timer = lh.env.After(lh.env.Timeout()/2, uint64(t.tx.ID)<<timerBits|waiterTimer)
	if t.wait == forRefresh {
		h := &header{clock: lh.clock.now(), readTS: t.wanted, observed: t.observed}
		series := rng.Hash(uint64(t.tx.ID), uint64(t.wanted))
		lh.send(commit.Message{Kind: retryAt, To: commit.Client, OutOfBand: true, Tx: t.tx.Info, Reason: t.reason, Payload: h, Series: series})
		return
	}
	p := &push{pusher: t.tx.Info, anchor: t.anchor, clock: lh.clock.now()}
	if !isLocking(t.op) {
		p.above = t.readTS
	}
	pushes.Add(lh.env.Stats(), 1)
	series := rng.Hash(uint64(t.tx.ID), uint64(t.holder.tx.ID))
	lh.send(commit.Message{Kind: pushTxn, To: t.holder.anchor, Tx: t.holder.tx.Info, Payload: p, Series: series})
}

func (lh *leaseholder) Timer(arg uint64) {
	switch id := txnproto.TxnID(arg >> timerBits); arg & (1<<timerBits - 1) {
	case loopbackTimer:
		m := &lh.loopback[0]
		lh.loopback = lh.loopback[1:]
		lh.Receive(m)
	case waiterTimer:
		lh.remind(lh.ctl.txns[id])
	case recordTimer:
		lh.records.repeat(id)
	default:
		panic("cockroach: unknown timer")
	}
}

// send is Env.Send for any receiver, this shard included.
func (lh *leaseholder) send(m commit.Message) {
	if m.To != commit.Client {
		m.OutOfBand = true // or the engine would abort the buffered writes of m.Tx that are blocked there
	}
	if m.To != lh.env.Shard() {
		lh.env.Send(m)
		return
	}
	m.From = m.To
	lh.loopback = append(lh.loopback, m)
	lh.env.After(0, loopbackTimer)
}
