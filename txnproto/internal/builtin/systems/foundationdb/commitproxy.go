package foundationdb

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// idleBatches is the least number of batches within the lifetime of a read version. Empty ones keep versions in step
// with time.
const idleBatches = 10

// commitProxy takes batches of transactions through the four calls of a commit. Several batches are in
// progress at once, but only one waits for its version.
type commitProxy struct {
	*worker
	batcher   batcher
	latest    map[txnproto.ClientID]*transaction // to answer repeated requests
	queue     []*transaction                     // for the next batch
	due       bool                               // that batch is closed, and waits for its turn
	batches   []*batch                           // in progress, oldest first
	started   int
	committed version
}

type transaction struct {
	*commitRequest
	puts     []txnproto.Put
	reply    commit.Message
	answered bool
}

type batch struct {
	header
	txns  []*transaction
	step  commit.Kind      // of the calls in progress
	calls []commit.Message // unanswered
	age   int              // of the calls, in halves of the timeout
}

func newCommitProxy(w *worker) *commitProxy {
	interval := w.Setting().Params.Duration("commit-batch")
	p := &commitProxy{worker: w, batcher: batcher{interval: interval, fromIdle: interval / 2}, latest: map[txnproto.ClientID]*transaction{}}
	if w.gen.commitProxies[0] == w.Address() {
		p.advanceWhenIdle()
	}
	if w.MayFail() {
		p.repeatOverdue()
	}
	return p
}

func (p *commitProxy) onRequest(m *commit.Message) {
	if t := p.latest[m.Tx.Client]; t != nil && m.Tx.ID <= t.reply.Tx.ID {
		if t.answered {
			p.Send(t.reply)
		}
		return
	}
	t := &transaction{commitRequest: m.Payload.(*commitRequest), puts: slices.Clone(m.Puts), reply: m.Reply(commitReply)}
	p.latest[m.Tx.Client], p.queue = t, append(p.queue, t)
	if !p.due {
		p.batcher.add(p.worker, p.startBatch)
	}
}

func (p *commitProxy) startBatch() {
	n := len(p.batches)
	if p.due = n > 0 && p.batches[n-1].step == getCommitVersion; p.due {
		return
	}
	p.started++
	commitBatches.Add(p.Stats(), 1)
	b := &batch{header: header{epoch: p.gen.epoch, batch: p.started, size: len(p.queue)}, txns: p.queue}
	p.batches, p.queue = append(p.batches, b), nil
	p.call(b, getCommitVersion, p.gen.sequencer, b.header)
}

func (p *commitProxy) call(b *batch, step commit.Kind, to txnproto.ShardID, payload commit.Payload) {
	series := commit.Seed(rng.Hash(uint64(b.epoch), uint64(b.batch)), step, p.Address())
	m := commit.Message{Kind: step, To: to, Payload: payload, Series: series}
	b.step, b.calls, b.age = step, append(b.calls, m), 0
	p.Send(m)
}

func (p *commitProxy) onReply(m *commit.Message, h header) {
	at := slices.IndexFunc(p.batches, func(b *batch) bool { return b.batch == h.batch && b.step+1 == m.Kind })
	if at < 0 {
		return
	}
	b := p.batches[at]
	if m.Kind == resolved {
		for i, reason := range m.Payload.(*resolveReply).verdicts {
			b.txns[i].reply.Reason = max(b.txns[i].reply.Reason, reason)
		}
	}
	if b.calls = slices.DeleteFunc(b.calls, func(c commit.Message) bool { return c.To == m.From }); len(b.calls) > 0 {
		return
	}
	switch m.Kind {
	case commitVersion:
		b.header = h
		if p.resolve(b); p.due {
			p.startBatch()
		}
	case resolved:
		p.push(b)
	case pushed:
		p.report(b)
	default:
		p.batches = slices.Delete(p.batches, at, at+1)
		for _, t := range b.txns {
			t.answered = true
			p.Send(t.reply)
		}
	}
}

// resolve sends each resolver the conflict ranges that can contain its keys.
func (p *commitProxy) resolve(b *batch) {
	for i, to := range p.gen.resolvers {
		foreign := func(k txnproto.Key) bool { return int(k%txnproto.Key(len(p.gen.resolvers))) != i }
		r := &resolveRequest{header: b.header, committed: p.committed, txns: make([]conflictRanges, 0, len(b.txns))}
		for _, t := range b.txns {
			c := t.conflictRanges
			if len(p.gen.resolvers) > 1 {
				c.reads = slices.DeleteFunc(slices.Clone(c.reads), func(r keyRange) bool { return r.hi == r.lo+1 && foreign(r.lo) })
				c.writes = slices.DeleteFunc(slices.Clone(c.writes), foreign)
			}
			r.txns = append(r.txns, c)
		}
		p.call(b, resolve, to, r)
	}
}

// push tags the mutations of the transactions that all resolvers have accepted, and sends them to the logs.
func (p *commitProxy) push(b *batch) {
	logged := &logBatch{header: b.header, proxy: p.Address()}
	for i, t := range b.txns {
		if t.reply.Outcome = txnproto.Aborted; t.reply.Reason != txnproto.NoReason {
			continue
		}
		t.reply.Outcome, t.reply.Tx.CommitTS = txnproto.Committed, b.versionOf(i)
		first := len(logged.txns)
		for _, put := range t.puts {
			shard := p.ShardOf(put.Key)
			at := slices.IndexFunc(logged.txns[first:], func(m *mutations) bool { return m.shard == shard })
			if at < 0 {
				at, logged.txns = len(logged.txns)-first, append(logged.txns, &mutations{tx: t.reply.Tx, shard: shard, puts: make([]txnproto.Put, 0, min(len(t.puts), 4))})
			}
			m := logged.txns[first+at]
			m.puts, m.bytes = append(m.puts, put), m.bytes+p.PutBytes()
		}
	}
	for _, log := range p.gen.logs {
		p.call(b, push, log, logged)
	}
}

// report makes a committed batch visible. Clients hear of it only once read versions include it.
func (p *commitProxy) report(b *batch) {
	p.committed = max(p.committed, b.version)
	for _, log := range p.gen.logs {
		p.Send(commit.Message{Kind: knownCommitted, To: log, Payload: b.header})
	}
	p.call(b, reportVersion, p.gen.sequencer, b.header)
}

func (p *commitProxy) advanceWhenIdle() {
	seen := p.started
	p.after(p.Setting().Params.Duration("lifetime")/idleBatches, "idle proxy", func() {
		if p.started == seen && len(p.batches)+len(p.queue) == 0 {
			p.startBatch()
		}
		p.advanceWhenIdle()
	})
}

// isRepeatedAt reports whether calls are repeated at an age. The interval doubles from one timeout to four, because the
// repetitions add to the load of a service that is merely slow.
func isRepeatedAt(age int) bool { return age == 2 || age == 4 || age%8 == 0 }

func (p *commitProxy) repeatOverdue() {
	for _, b := range p.batches {
		b.age++
		if isRepeatedAt(b.age) {
			for _, m := range b.calls {
				p.Send(m)
			}
		}
	}
	p.after(p.Timeout()/2, "retransmission", p.repeatOverdue)
}
