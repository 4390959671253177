package calvin

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// participant keeps the transactions that have claims at this shard, until they are settled.
type participant struct {
	e       *executor
	env     commit.ExecutorEnv
	shard   txnproto.ShardID
	tasks   map[txnproto.TxnID]*task
	sources []source // by sequencer
	undo    undoLog
	results []clientResult // by client: the newest that this leader has computed
	ticks   int

	puts []txnproto.Put    // scratch
	sets []*commit.ReadSet // scratch
}

// source is what a participant has got from one sequencer.
type source struct {
	tasks    []*task        // in order
	finished int            // so many of them are known to be finished
	next     txnproto.Place // above all that it has got in this term
	settled  txnproto.Place // every input below it is settled
}

type clientResult struct {
	txn txnproto.TxnID
	commit.Result
}

func newParticipant(e *executor, notes []commit.Note) *participant {
	p := &participant{
		e: e, env: e.env, shard: e.env.Shard(), tasks: map[txnproto.TxnID]*task{},
		sources: make([]source, e.env.Shards()), undo: newUndoLog(notes),
	}
	for i := range p.sources {
		p.sources[i].settled = p.undo.floor
	}
	return p
}

// task returns a transaction's task. Rows from another shard can arrive before its input.
func (p *participant) task(txn txnproto.TxnID) *task {
	t := p.tasks[txn]
	if t == nil {
		t = &task{p: p}
		t.sets = t.inline[:0]
		p.tasks[txn] = t
	}
	return t
}

// start begins to execute an input.
func (p *participant) start(in *input) {
	t := p.task(in.Tx.ID)
	t.in, t.part = in, &in.parts[in.indexOf(p.shard)]
	t.written = p.undo.has(in.place)
	t.finished = !t.part.active || t.written && !p.env.Applying(in.Tx.ID)
	from := &p.sources[in.place.Sequencer()]
	from.tasks, from.next = append(from.tasks, t), in.place+1
	p.env.Execute(&in.Input, t)
}

func (p *participant) isSettled(place txnproto.Place) bool {
	return place < p.sources[place.Sequencer()].settled
}

// finishedBelow returns the place below which this shard has finished all of a sequencer's inputs.
func (p *participant) finishedBelow(sequencer txnproto.ShardID) txnproto.Place {
	from := &p.sources[sequencer]
	for ; from.finished < len(from.tasks); from.finished++ {
		if t := from.tasks[from.finished]; !t.finished && t.in.place >= from.settled {
			return t.in.place
		}
	}
	return max(from.next, from.settled) // a new sequencer may know less than its predecessor did
}

// onSettled records a sequencer's mark, and drops the tasks below it. One that waits for rows stays
// until tick or onRowsGone has ended it, because the controller may be in a call.
func (p *participant) onSettled(sequencer txnproto.ShardID, below txnproto.Place) {
	from := &p.sources[sequencer]
	from.settled = max(from.settled, below)
	for len(from.tasks) > 0 && from.tasks[0].in.place < from.settled && !from.tasks[0].waiting {
		delete(p.tasks, from.tasks[0].in.Tx.ID)
		from.tasks[0] = nil
		from.tasks, from.finished = from.tasks[1:], max(from.finished-1, 0)
	}
}

// write installs the local writes of t, and reports whether there are any.
func (p *participant) write(t *task, all []txnproto.Put) bool {
	p.puts = p.puts[:0]
	for i := range all {
		if p.env.ShardOf(all[i].Key) == p.shard {
			p.puts = append(p.puts, all[i])
		}
	}
	if len(p.puts) == 0 {
		return false
	}
	// t has its locks, so every earlier input has arrived, unless it is settled.
	floor := t.in.place
	for i := range p.sources {
		if tasks := p.sources[i].tasks; len(tasks) > 0 {
			floor = min(floor, tasks[0].in.place)
		}
	}
	t.x.Write(p.puts, p.undo.note(t.in.place, floor, p.puts, t.own.Rows))
	return true
}

// Written implements commit.Executor.
func (p *participant) Written(txn txnproto.TxnID) {
	if t := p.tasks[txn]; t != nil && t.in != nil {
		t.finished = true
	}
}

// all yields the tasks that have their inputs.
func (p *participant) all(yield func(*task) bool) {
	for i := range p.sources {
		for _, t := range p.sources[i].tasks {
			if !yield(t) {
				return
			}
		}
	}
}

// onRows takes the rows that another shard has read.
func (p *participant) onRows(txn txnproto.TxnID, r *rows) {
	if !p.isSettled(r.place) {
		p.task(txn).receive(r)
	}
}

// PeerChanged implements commit.Executor. The rows that peer's earlier leader got are lost.
func (p *participant) PeerChanged(peer txnproto.ShardID) {
	for t := range p.all {
		if i := t.in.indexOf(peer); t.fetched && i >= 0 && t.in.parts[i].active {
			p.env.Send(t.rowsFor(peer))
		}
	}
}

// tick asks for all missing rows if a transaction has waited too long.
func (p *participant) tick() {
	p.ticks++
	overdue := false
	for t := range p.all {
		t.proceed() // it may have been settled
		overdue = overdue || t.waiting && p.isOverdue(t)
	}
	if !overdue {
		return
	}
	for t := range p.all {
		if !t.mustRun() {
			continue
		}
		for i := range t.in.parts {
			if from := t.in.parts[i].shard; from != p.shard && !t.hasRowsOf(from) && p.env.MayRepeat(from) {
				p.env.Send(t.message(commit.Inquire, from, &rowsRequest{place: t.in.place}))
			}
		}
	}
}

// loadAwareEnv is a commit.ExecutorEnv that knows how long messages wait for the CPUs.
type loadAwareEnv interface {
	Overdue(s txnproto.ShardID, ticks int) bool
}

// isOverdue reports whether t has waited so long that some of its rows may be lost.
func (p *participant) isOverdue(t *task) bool {
	age := p.ticks - t.waitingSince
	if env, ok := p.env.(loadAwareEnv); ok {
		for i := range t.in.parts {
			if !env.Overdue(t.in.parts[i].shard, age) {
				return false
			}
		}
	}
	return age > retryTicks
}

// rowsRequest asks for rows that are overdue.
type rowsRequest struct{ place txnproto.Place }

// rowsGone answers a rowsRequest for a transaction that is settled.
type rowsGone struct{ place txnproto.Place }

func (*rowsRequest) Bytes() int { return 0 }
func (*rowsGone) Bytes() int    { return 0 }

// onRowsRequest sends the rows again. Those that are not read yet are sent when they are.
func (p *participant) onRowsRequest(m *commit.Message, place txnproto.Place) {
	if p.isSettled(place) {
		reply := m.Reply(commit.Ack)
		reply.Payload = &rowsGone{place}
		p.env.Send(reply)
	} else if t := p.tasks[m.Tx.ID]; t != nil && t.fetched {
		p.env.Send(t.rowsFor(m.From))
	}
}

// onRowsGone ends a transaction that an earlier leader has finished without writing here.
func (p *participant) onRowsGone(txn txnproto.TxnID, place txnproto.Place) {
	p.onSettled(place.Sequencer(), place+1) // a sequencer settles its inputs in order
	if t := p.tasks[txn]; t != nil {
		t.proceed()
	}
}

// onResultRequest tells a sequencer what this shard knows of a transaction's result.
func (p *participant) onResultRequest(m *commit.Message, final bool) {
	reply := m.Reply(commit.Ack)
	result := commit.Result{Outcome: txnproto.Undecided}
	if r := byClient(&p.results, m.Tx.Client); r.txn == m.Tx.ID {
		result = r.Result
	} else if p.env.HasWritten(&m.Tx) {
		result = commit.Result{Outcome: txnproto.Committed, Wrote: -1}
	} else if t := p.tasks[m.Tx.ID]; t != nil {
		t.asked = true
	}
	reply.Payload = &resultReply{p.e.marksFor(m.From), result, final}
	p.e.send(reply)
}

// onResult remembers the result of t, and tells its sequencer if that has asked.
func (p *participant) onResult(t *task, result commit.Result) {
	result.Puts = nil
	if r := byClient(&p.results, t.in.Tx.Client); r.txn < t.in.Tx.ID {
		*r = clientResult{t.in.Tx.ID, result}
	}
	if to := t.in.place.Sequencer(); t.asked {
		p.e.send(t.message(commit.Ack, to, &resultReply{marks: p.e.marksFor(to), result: result}))
	}
}
