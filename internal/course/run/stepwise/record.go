package stepwise

import (
	"slices"
	"time"

	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/txnproto"
	"interleave/txnproto/client"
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

// ask calls the controller for tx's operation, or its commit when op is nil, and notes
// the answer; then what the call has done to others.
func (r *execution) ask(tx *txnproto.Txn, op *txnproto.Op, answer func() txnproto.Answer) txnproto.Answer {
	p, c := r.owner[tx.ID], &call{tx: tx}
	if r.states.open[tx.ID] = tx; op != nil {
		p.lock = predeclared(r, op)
	}
	r.call = c
	v := answer()
	r.call = nil
	// A wait ends after the aborts that have ended it, and before the grants to others.
	ended := 0
	for i := 0; c.waited && i < len(c.after); i++ {
		if s := &c.after[i]; s.Event == StepAborted || s.attempt == tx.ID {
			ended = i + 1
		}
	}
	r.out.Steps = append(r.out.Steps, c.after[:ended]...)
	reason, denied := v.Denied()
	switch {
	case denied:
		step := abortStep(reason)
		step.answer = !c.waited
		r.nameFirstCommitter(&step, tx, v)
		r.end(p, tx.ID, step)
	case v.IsWaiting() && c.waited:
	case v.IsWaiting():
		p.waits = true
		r.note(p, Step{Event: StepWaits})
	default:
		r.goesOn(p.txn, false)
		if p.waits = false; op != nil {
			r.note(p, Step{Event: StepGranted, Late: c.waited, state: r.stateBefore(c.after[ended:])})
		}
	}
	r.out.Steps = append(r.out.Steps, c.after[ended:]...)
	return v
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
	if lock.Text += r.workload.name(op.Key); op.End > op.Key+1 {
		lock.Items, lock.Text = append(lock.Items, r.states.item(op.End-1)), lock.Text+".."+r.workload.name(op.End-1)
	}
	lock.Short = lock.Text
	return lock
}

// begun notes that an attempt begins.
func (r *execution) begun(p *program) {
	id := txnproto.TxnID(r.Clients.Txns())
	r.owner[id] = p
	p.id = id
	p.numbered, p.waitFrom = -1, -1
	if p.attempt == 1 {
		p.first = id
	}
	r.out.Transactions[p.client].Timestamp = r.stamps.begin(p)
	step := Step{Event: StepBegun, Op: "b" + p.txn.String()[1:]}
	if p.attempt == 1 && r.writesBegin(p) {
		step.Number = p.ops[0] + 1
	}
	r.note(p, step)
}

// writesBegin reports whether the schedule has an operation for p's begin.
func (r *execution) writesBegin(p *program) bool { return r.s.Ops[p.ops[0]].Kind == schedule.Begin }

// mark notes a savepoint's operation.
func (r *execution) mark(p *program) { r.note(p, Step{Event: StepMarked}) }

// granted notes an operation that asks nothing of the controller.
func (r *execution) granted(p *program) { r.note(p, Step{Event: StepGranted}) }

// note appends a step of p's attempt. Several grants of one operation make one step. What
// a program does before it has heard that it was aborted is none.
func (r *execution) note(p *program, s Step) {
	if r.ends[p.id] && (s.Event == StepMarked || s.Event == StepGranted || s.Event == StepComputed) {
		return
	}
	s.At = r.loop.Now() - r.base
	s.Txn, s.Attempt, s.attempt, s.op = p.txn, p.attempt, p.id, p.at
	switch {
	case s.Op != "":
		s.op = -1
	case p.at >= 0:
		s.source = &r.s.Ops[p.at]
		s.Op = s.source.String()
		if p.numbered != p.at {
			p.numbered = p.at
			if p.at > p.reached {
				s.Number, p.reached = p.at+1, p.at
			}
		}
	default:
		s.Op, s.lock = p.lock.Text, p.lock
	}
	if r.states.pending = true; s.Event == StepWaits {
		s.state, s.cycle = r.states.now(), trace.CycleThrough(p.txn, r.waiting)
	}
	if s.Event == StepWaits && !s.Late {
		p.waitFrom = s.At
	} else if s.Late && p.waitFrom >= 0 {
		s.Waited = time.Duration(s.At - p.waitFrom)
		if s.Event != StepWaits {
			p.waitFrom = -1
		}
	}
	steps := &r.out.Steps
	if c := r.call; c != nil && (c.waited || r.owner[c.tx.ID] != p) {
		steps = &c.after
	}
	if n := len(*steps); n > 0 && s.Event == StepGranted && s.op >= 0 {
		if last := &(*steps)[n-1]; last.Event == StepGranted && last.attempt == s.attempt && last.op == s.op {
			last.state = s.state
			return
		}
	}
	if s.Event == StepGranted && s.op >= 0 && r.s.Ops[s.op].Kind.Writes() {
		v := schedule.NewItemValue("", p.value)
		if s.value, s.Result = p.value, v.Fraction; v.State == stateKnown {
			s.Wrote = &v.Value
		}
	}
	*steps = append(*steps, s)
}

// read adds what the attempt's last granted operation has found.
func (r *execution) read(p *program, it schedule.Item, row txnproto.Row) {
	if r.ends[p.id] {
		return // the answer has crossed the news of its abort
	}
	v := r.workload.value(row, it)
	rd := ItemRead{Item: it, State: v.State, Value: v.Value, Fraction: v.Fraction, From: sourceInitial, writer: fromInitial}
	switch {
	case row.Own:
		rd.From, rd.from, rd.writer, rd.attempt = sourceOwn, &p.txn, int(p.client), p.id
	case row.Version != 0:
		rd.attempt = r.writers[client.ReadVersion{Key: row.Key, Version: row.Version}]
		w := r.owner[rd.attempt]
		rd.From, rd.from, rd.writer = w.txn.String(), &w.txn, int(w.client)
	}
	for i := len(r.out.Steps) - 1; i >= 0; i-- {
		if s := &r.out.Steps[i]; s.attempt == p.id && s.op == p.at && s.Event == StepGranted {
			s.Reads = append(s.Reads, rd)
			return
		}
	}
	panic("stepwise: a read without a grant: " + r.s.Ops[p.at].String())
}

// fromInitial is the writer of initial values.
const fromInitial = -1

// end notes that an attempt has ended, once; a reason that comes later is filled in.
func (r *execution) end(p *program, id txnproto.TxnID, s Step) {
	if r.ends[id] {
		for i := range r.out.Steps {
			if t := &r.out.Steps[i]; t.attempt == id && t.Event == StepAborted && t.Reason == "" {
				t.reason, t.Reason = s.reason, s.Reason
			}
		}
		return
	}
	r.ends[id] = true
	if s.reason == txnproto.Deadlock {
		r.stamps.victim(p)
		s.cycle = trace.CycleThrough(p.txn, r.waiting)
	}
	if s.Event == StepAborted && r.states.enabled {
		s.waitsBefore = append([]schedule.WaitEdge{}, r.waiting...)
	}
	r.goesOn(p.txn, true)
	switch {
	case s.Event != StepAborted:
		s.Late = p.numbered == p.at
	case s.answer:
	case p.waits:
		s.Late = true
	default:
		if g := r.lastGrant(p, id); s.Reason == "" && g != nil && g.op == p.at {
			// A constraint forbids what the controller has granted.
			g.Event, g.Wrote, g.Result, g.state, r.states.pending = StepAborted, nil, "", nil, true
			return
		}
		s.Op = "abort" // it was asking for nothing
	}
	p.waits = false
	r.note(p, s)
}

// lastGrant is the attempt's newest step, when that is a grant.
func (r *execution) lastGrant(p *program, id txnproto.TxnID) *Step {
	for i := len(r.out.Steps) - 1; i >= 0; i-- {
		if s := &r.out.Steps[i]; s.attempt == id {
			if s.Event == StepGranted {
				return s
			}
			return nil
		}
	}
	return nil
}
