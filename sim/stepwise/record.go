package stepwise

import (
	"math/big"
	"slices"
	"time"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/schedule"
)

// call is an Access or a Prepare in progress.
type call struct {
	tx *txnproto.Txn
	// waited is set once the call has blocked. That wait is a step even if it ends before the call returns, as
	// when the controller aborts a deadlock victim.
	waited bool
	// after are the steps that follow the call's first one: what it does to others, and what follows its wait.
	after []Step
}

func (c *call) isOf(tx *txnproto.Txn) bool { return c != nil && c.tx.ID == tx.ID }

// split divides c.after at the place of the call's answer. If the call has blocked, its wait ends after the aborts
// that have ended it, and before the grants to other transactions. Otherwise the answer comes first.
func (c *call) split() (before, after []Step) {
	n := 0
	for i := range c.after {
		if s := &c.after[i]; c.waited && (s.Event == StepAborted || s.attempt == c.tx.ID) {
			n = i + 1
		}
	}
	return c.after[:n], c.after[n:]
}

// callController makes one call of the controller, for op or, if op is nil, for the commit of tx. It records the
// answer, and the steps that the call has caused for other transactions.
func (r *execution) callController(tx *txnproto.Txn, op *txnproto.Op, invoke func() txnproto.Answer) txnproto.Answer {
	p, c := r.owner[tx.ID], &call{tx: tx}
	r.states.open[tx.ID] = tx
	if op != nil {
		p.lock = predeclared(r, op)
	}
	r.call = c
	answer := invoke()
	r.call = nil

	before, after := c.split()
	r.result.Steps = append(r.result.Steps, before...)
	reason, denied := answer.Denied()
	switch {
	case denied:
		step := abortStep(reason)
		step.answer = !c.waited
		r.nameFirstCommitter(&step, tx, answer)
		r.recordEnd(p, tx.ID, step)
	case answer.IsWaiting() && c.waited:
		// tracedHost.Blocked has recorded the wait.
	case answer.IsWaiting():
		p.blocked = true
		r.record(p, Step{Event: StepWaits})
	default:
		r.waits.resume(p.txn)
		p.blocked = false
		if op != nil { // Finish records a commit
			r.record(p, Step{Event: StepGranted, Late: c.waited, state: r.stateBefore(after)})
		}
	}
	r.result.Steps = append(r.result.Steps, after...)
	return answer
}

// stateBefore returns the current state if one of the coming steps is an abort, whose locks are yet to be released.
func (r *execution) stateBefore(coming []Step) *trace.State {
	if slices.ContainsFunc(coming, func(s Step) bool { return s.Event == StepAborted }) {
		return r.states.now()
	}
	return nil
}

// predeclared describes a lock that is taken before the first operation. For any other op, the result is zero.
func predeclared(r *execution, op *txnproto.Op) trace.Op {
	lock := trace.Op{Action: trace.Lock, Mode: "S", Text: "share ", Items: []schedule.Item{r.states.item(op.Key)}}
	switch op.Kind {
	case txnproto.LockShared:
	case txnproto.LockExclusive:
		lock.Mode, lock.Text = "X", "lock "
	default:
		return trace.Op{}
	}
	lock.Text += r.workload.name(op.Key)
	if op.End > op.Key+1 {
		lock.Items = append(lock.Items, r.states.item(op.End-1))
		lock.Text += ".." + r.workload.name(op.End-1)
	}
	lock.Short = lock.Text
	return lock
}

// recordBegin records the begin of p's new attempt.
func (r *execution) recordBegin(p *program) {
	id := txnproto.TxnID(r.Clients.Txns())
	r.owner[id] = p
	p.id = id
	p.lastRecorded, p.blockedAt = -1, -1
	if p.attempt == 1 {
		p.first = id
	}
	r.result.Transactions[p.client].Timestamp = r.stamps.begin(p)
	step := Step{Event: StepBegun, Op: "b" + p.txn.String()[1:]}
	if p.attempt == 1 && r.hasExplicitBegin(p) {
		step.Number = p.ops[0] + 1
	}
	r.record(p, step)
}

// hasExplicitBegin reports whether p's first operation in the schedule is a begin.
func (r *execution) hasExplicitBegin(p *program) bool {
	return r.input.Ops[p.ops[0]].Kind == schedule.Begin
}

// record appends a step of p's current attempt. s.Op is set only if the step belongs to no operation of the schedule.
func (r *execution) record(p *program, s Step) {
	// A program keeps running until its client learns of an abort. What it does meanwhile has no effect.
	if r.endRecorded[p.id] && (s.Event == StepMarked || s.Event == StepGranted || s.Event == StepComputed) {
		return
	}
	s.At = r.loop.Now() - r.start
	p.identify(&s)
	r.states.pending = true
	if s.Event == StepWaits {
		// The state of a wait is taken now, before the controller can choose a victim.
		s.state = r.states.now()
		s.cycle = trace.CycleThrough(p.txn, r.waits.edges)
	}
	p.measureWait(&s)

	steps := &r.result.Steps
	if c := r.call; c != nil && (c.waited || r.owner[c.tx.ID] != p) {
		steps = &c.after
	}
	if s.Event == StepGranted && s.source != nil {
		// An operation can take several requests, as a range read FOR UPDATE does. Their grants share one step.
		if n := len(*steps); n > 0 && (*steps)[n-1].grants(s.attempt, s.op) {
			(*steps)[n-1].state = s.state
			return
		}
		if s.source.Kind.Writes() {
			s.setWritten(p.value)
		}
	}
	*steps = append(*steps, s)
}

// identify sets the transaction, the attempt and the operation of a step of p.
func (p *program) identify(s *Step) {
	s.Txn = p.txn
	s.Attempt, s.attempt = p.attempt, p.id
	s.op = p.current
	switch {
	case s.Op != "":
		s.op = -1
	case p.current < 0: // a predeclared lock
		s.Op, s.lock = p.lock.Text, p.lock
	default:
		s.source = p.operation()
		s.Op = s.source.String()
		// Only the first step of an operation has its number, even across attempts.
		if p.lastRecorded != p.current && p.current > p.furthest {
			s.Number = p.current + 1
			p.furthest = p.current
		}
		p.lastRecorded = p.current
	}
}

// measureWait tracks when p's wait began, and sets its duration in the later steps of that wait.
func (p *program) measureWait(s *Step) {
	switch {
	case s.Event == StepWaits && !s.Late:
		p.blockedAt = s.At
	case s.Late && p.blockedAt >= 0:
		s.Waited = time.Duration(s.At - p.blockedAt)
		if s.Event != StepWaits {
			p.blockedAt = -1
		}
	}
}

// grants reports whether s is the grant of an attempt's operation, which is given by its index in the schedule.
func (s *Step) grants(attempt txnproto.TxnID, op int) bool {
	return s.Event == StepGranted && s.attempt == attempt && s.op == op
}

// setWritten sets the value of a write, which is nil if it is unknown.
func (s *Step) setWritten(value *big.Rat) {
	v := schedule.NewItemValue("", value)
	s.value, s.Result = value, v.Fraction
	if v.State == stateKnown {
		s.Wrote = &v.Value
	}
}

// recordRead adds a row that has been read to the step that has granted the current operation.
func (r *execution) recordRead(p *program, it schedule.Item, row txnproto.Row) {
	if r.endRecorded[p.id] {
		return // the attempt was aborted while the reply was in flight
	}
	v := r.workload.value(row, it)
	rd := ItemRead{Item: it, State: v.State, Value: v.Value, Fraction: v.Fraction, From: sourceInitial, writer: fromInitial, version: row.Version}
	switch {
	case row.Own:
		rd.From, rd.from = sourceOwn, &p.txn
		rd.writer, rd.attempt = int(p.client), p.id
	case row.Version != 0, row.Dirty:
		rd.attempt = r.writerOf(row)
		w := r.owner[rd.attempt]
		rd.From, rd.from = w.txn.String(), &w.txn
		rd.writer = int(w.client)
	}
	for i := len(r.result.Steps) - 1; i >= 0; i-- {
		if s := &r.result.Steps[i]; s.grants(p.id, p.current) {
			s.Reads = append(s.Reads, rd)
			return
		}
	}
	panic("stepwise: a read without a grant: " + r.input.Ops[p.current].String())
}

// writerOf returns the attempt that has written a row. A dirty row has no version, but only one open writer.
func (r *execution) writerOf(row txnproto.Row) txnproto.TxnID {
	if !row.Dirty {
		return r.writers[client.ReadVersion{Key: row.Key, Version: row.Version}]
	}
	for _, s := range slices.Backward(r.result.Steps) {
		if s.Event == StepGranted && s.source != nil && s.source.Kind.Writes() && s.source.Item == r.workload.items[row.Key] {
			return s.attempt
		}
	}
	panic("stepwise: a dirty read without a write")
}

// fromInitial is the writer of initial values.
const fromInitial = -1

// recordEnd records the commit or abort of an attempt. The controller, the host and the client may each report it.
// The first report makes the step, and a later one supplies the reason of an abort if the first had none.
func (r *execution) recordEnd(p *program, id txnproto.TxnID, s Step) {
	if r.endRecorded[id] {
		for i := range r.result.Steps {
			if t := &r.result.Steps[i]; t.attempt == id && t.Event == StepAborted && t.Reason == "" {
				t.reason, t.Reason = s.reason, s.Reason
			}
		}
		return
	}
	r.endRecorded[id] = true
	if s.reason == txnproto.Deadlock {
		r.stamps.victim(p)
		s.cycle = trace.CycleThrough(p.txn, r.waits.edges)
	}
	if s.Event == StepAborted && r.states.enabled {
		s.waitsBefore = append([]schedule.WaitEdge{}, r.waits.edges...)
	}
	r.waits.end(p.txn)
	switch {
	case s.Event != StepAborted:
		s.Late = p.lastRecorded == p.current
	case s.answer:
		// The abort is the result of the current operation.
	case p.blocked:
		s.Late = true
	default:
		if grant := r.lastGrant(id); s.Reason == "" && grant != nil && grant.op == p.current {
			// The write that the controller has granted violates a constraint, so its step becomes the abort.
			grant.Event = StepAborted
			grant.Wrote, grant.Result = nil, ""
			grant.state = nil
			r.states.pending = true
			return
		}
		s.Op = "abort" // the transaction was idle
	}
	p.blocked = false
	r.record(p, s)
}

// lastGrant returns the attempt's latest step if that is a grant, and otherwise nil.
func (r *execution) lastGrant(id txnproto.TxnID) *Step {
	for i := len(r.result.Steps) - 1; i >= 0; i-- {
		if s := &r.result.Steps[i]; s.attempt == id {
			if s.Event == StepGranted {
				return s
			}
			return nil
		}
	}
	return nil
}
