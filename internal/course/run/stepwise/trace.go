package stepwise

import (
	"slices"
	"time"

	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// tracedController stands between the host and a schedule's controller and notes what
// is asked and answered. It hands everything on unchanged, and takes part in nothing.
type tracedController struct {
	inner txnproto.Controller
	r     *execution
}

// tracedHost is the host as the controller sees it.
type tracedHost struct {
	txnproto.Host
	r *execution
}

func (h *tracedHost) Rand() *rng.Stream { return h.Host.(txnproto.RandHost).Rand() }

var (
	_ txnproto.Recoverer   = (*tracedController)(nil)
	_ txnproto.Beginner    = (*tracedController)(nil)
	_ txnproto.Savepointer = (*tracedController)(nil)
	_ txnproto.Timed       = (*tracedController)(nil)
	_ txnproto.Messenger   = (*tracedController)(nil)
	_ txnproto.Exposer     = (*tracedController)(nil)
	_ txnproto.OpObserver  = (*tracedController)(nil)
	_ txnproto.Logger      = (*tracedController)(nil)
)

// Access implements txnproto.Controller.
func (c *tracedController) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind == txnproto.Sequence {
		c.r.owner[tx.ID].sequencing = true
		return c.inner.Access(tx, op)
	}
	return c.r.ask(tx, op, func() txnproto.Answer { return c.r.stamps.access(c.inner, tx, op) })
}

// Prepare implements txnproto.Controller.
func (c *tracedController) Prepare(tx *txnproto.Txn) txnproto.Answer {
	return c.r.ask(tx, nil, func() txnproto.Answer {
		v := c.inner.Prepare(tx)
		c.r.exposed(tx)
		return v
	})
}

// Performed implements txnproto.OpObserver.
func (c *tracedController) Performed(tx *txnproto.Txn, op *txnproto.Op, rows []txnproto.Row) {
	if i, ok := c.inner.(txnproto.OpObserver); ok {
		i.Performed(tx, op, rows)
		c.r.exposed(tx)
	}
}

// Shrink implements txnproto.Exposer.
func (c *tracedController) Shrink(tx *txnproto.Txn, ahead []txnproto.Op) {
	c.inner.(txnproto.Exposer).Shrink(tx, ahead)
	c.r.exposed(tx)
}

// exposed notes who has written the versions of tx that others can see.
func (r *execution) exposed(tx *txnproto.Txn) {
	for i := range tx.Puts {
		if p := &tx.Puts[i]; p.Version != 0 {
			r.writers[client.ReadVersion{Key: p.Key, Version: p.Version}] = tx.ID
		}
	}
}

// See implements txnproto.Exposer.
func (c *tracedController) See(tx *txnproto.Txn, k txnproto.Key) txnproto.Row {
	return c.inner.(txnproto.Exposer).See(tx, k)
}

// SeeRange implements txnproto.Exposer.
func (c *tracedController) SeeRange(tx *txnproto.Txn, lo, hi txnproto.Key, rows []txnproto.Row) []txnproto.Row {
	return c.inner.(txnproto.Exposer).SeeRange(tx, lo, hi, rows)
}

// Seen implements txnproto.Exposer.
func (c *tracedController) Seen(tx *txnproto.Txn) bool { return c.inner.(txnproto.Exposer).Seen(tx) }

// Finish implements txnproto.Controller.
func (c *tracedController) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	p := c.r.owner[tx.ID]
	switch {
	case o == txnproto.Committed:
		c.r.end(p, tx.ID, Step{Event: StepCommitted, Skipped: c.r.skipped[tx.ID]})
	case p.operation() == nil || p.operation().Kind != schedule.Abort:
		c.r.end(p, tx.ID, Step{Event: StepAborted})
	}
	c.inner.Finish(tx, o)
}

// Recover implements txnproto.Recoverer.
func (c *tracedController) Recover(tx *txnproto.Txn) {
	if i, ok := c.inner.(txnproto.Recoverer); ok {
		i.Recover(tx)
	}
}

// Begin implements txnproto.Beginner.
func (c *tracedController) Begin(tx *txnproto.Txn) { c.inner.(txnproto.Beginner).Begin(tx) }

// RollbackTo implements txnproto.Savepointer.
func (c *tracedController) RollbackTo(tx *txnproto.Txn, save int) {
	if i, ok := c.inner.(txnproto.Savepointer); ok {
		i.RollbackTo(tx, save)
	}
}

// Timer implements txnproto.Timed.
func (c *tracedController) Timer(arg uint64) { c.inner.(txnproto.Timed).Timer(arg) }

// Logged implements txnproto.Logger.
func (c *tracedController) Logged() { c.inner.(txnproto.Logger).Logged() }

// Receive implements txnproto.Messenger.
func (c *tracedController) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.inner.(txnproto.Messenger).Receive(from, m)
}

// PeerReset implements txnproto.Messenger.
func (c *tracedController) PeerReset(s txnproto.ShardID) {
	if i, ok := c.inner.(txnproto.Messenger); ok {
		i.PeerReset(s)
	}
}

// Resolve implements txnproto.Host.
func (h *tracedHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	h.Host.Resolve(tx, v)
	p := h.r.owner[tx.ID]
	if reason, bad := v.Denied(); bad {
		step := abortStep(reason)
		step.answer = h.r.call.isOf(tx) && !p.waits
		h.r.nameFirstCommitter(&step, tx, v)
		h.r.end(p, tx.ID, step)
		return
	}
	if p.sequencing {
		p.sequencing = false
		h.r.sequenced++
		h.r.note(p, Step{Event: StepPlaced, Op: "place", Place: h.r.sequenced})
		return
	}
	h.r.goesOn(p.txn, false)
	p.waits = false
	if p.operation() != nil && p.operation().Kind == schedule.Commit {
		return // the commit itself is yet to come
	}
	h.r.note(p, Step{Event: StepGranted, Late: true})
}

// Kill implements txnproto.Host.
func (h *tracedHost) Kill(tx *txnproto.Txn, reason txnproto.AbortReason) bool {
	if !h.Host.Kill(tx, reason) {
		return false
	}
	s := abortStep(reason)
	if c := h.r.call; c.isOf(tx) {
		s.answer = !c.waited
	} else if c != nil {
		s.by = &h.r.owner[c.tx.ID].txn
		s.By = s.by.String()
	}
	h.r.end(h.r.owner[tx.ID], tx.ID, s)
	return true
}

// Blocked implements txnproto.Host.
func (h *tracedHost) Blocked(tx *txnproto.Txn, key txnproto.Key, on []txnproto.TxnID) {
	h.Host.Blocked(tx, key, on)
	b := block{key, append([]txnproto.TxnID(nil), on...)}
	p := h.r.owner[tx.ID]
	h.r.goesOn(p.txn, false)
	h.r.waitsFor(p, b)
	step := Step{Event: StepWaits, Late: true, For: h.r.txnsOf(b.on), Over: h.r.workload.name(key), overGap: h.r.workload.isGap(key)}
	c := h.r.call
	if !c.isOf(tx) {
		h.r.note(p, step)
		return
	}
	step.Late, p.waits = c.waited, true
	h.r.note(p, step)
	c.waited = true
}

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

// operation is the operation of the schedule under way, or nil.
func (p *program) operation() *schedule.Op {
	if p.at < 0 {
		return nil
	}
	return &p.r.s.Ops[p.at]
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

// attributeWounds links each wounded transaction to the lock request that wounded it. The
// controller reports that request as a wait, because it is granted only after the rollback.
func (r *execution) attributeWounds() {
	steps := r.out.Steps
	for i := range steps {
		victim := &steps[i]
		if victim.reason != txnproto.Wounded {
			continue
		}
		for j := i - 1; j >= 0 && steps[j].At == victim.At; j-- {
			s := &steps[j]
			older := r.stamps.of[s.attempt] < r.stamps.of[victim.attempt]
			if s.Event == StepWaits && older && slices.Contains(s.For, victim.Txn) {
				s.wounds = append(s.wounds, victim.Txn)
				victim.by, victim.By = trace.Ref(s.Txn), s.Txn.String()
				r.stamps.compare(victim.attempt, s.attempt)
				break
			}
		}
	}
}

// placeVictims moves the abort of a deadlock victim directly behind the wait that closed its cycle, if that cycle
// was gone when the abort was reported. A controller may let others go on before it answers the victim.
func (r *execution) placeVictims() {
	steps := r.out.Steps
	for i, victim := range steps {
		if victim.reason != txnproto.Deadlock || victim.cycle != nil {
			continue
		}
		j := i - 1
		for j >= 0 && !slices.Contains(steps[j].cycle, victim.Txn) && steps[j].Txn != victim.Txn {
			j--
		}
		if j < 0 || !slices.Contains(steps[j].cycle, victim.Txn) {
			continue
		}
		cycle, at := steps[j].cycle, slices.Index(steps[j].cycle, victim.Txn)
		victim.cycle, victim.state, victim.At = slices.Concat(cycle[at:], cycle[1:at+1]), steps[j].state, steps[j].At
		copy(steps[j+2:i+1], steps[j+1:i])
		steps[j+1] = victim
		for k := j + 1; k <= i && r.states.enabled; k++ {
			steps[k].state = steps[k].state.Without(victim.Txn)
		}
	}
}
