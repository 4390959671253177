package repcrec

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// manager is the assignment's transaction manager.
type manager struct {
	protocol string
	db       *database
	now      moment
	txns     []*txn // oldest first
	named    map[string]*txn
	queue    []*txn // those that wait, in order of arrival
	ready    []*txn // those that have resumed and have deferred instructions
	steps    []trace.Step
	names    trace.Names
	ids      map[string]schedule.Txn // the inverse of names
	notes    []string

	keepsStates bool
}

// submit runs the next instruction of the test, and everything that it unblocks.
func (m *manager) submit(in instruction) {
	m.now = moment{m.now.tick + 1, in.line}
	t := m.named[in.txn]
	switch {
	case in.txn == "":
		m.control(in)
	case in.begins():
		m.begin(in)
	case t == nil:
		m.reject(in, in.txn+" has not begun")
	case t.outcome.Status == trace.StatusAborted:
		m.log(in, trace.NotRun, fmt.Sprintf("ignored: %s aborted on line %d", t.name, t.ended.line))
	case t.finished() || slices.ContainsFunc(t.pending, func(p instruction) bool { return p.verb == end }):
		m.reject(in, t.name+" has ended")
	case t.readOnly && in.verb == write:
		m.reject(in, t.name+" is read-only")
	case t.wait != nil:
		t.pending = append(t.pending, in)
		m.log(in, trace.Deferred, fmt.Sprintf("deferred: %s is waiting", t.name))
	default:
		t.pending = []instruction{in}
		m.advance(t)
	}
	first := len(m.steps)
	for m.resumeOne() || m.breakDeadlock() || m.runDeferred() {
	}
	for i := first; i < len(m.steps); i++ {
		m.steps[i].Resumed = true
	}
}

// log appends a step at the current line. The caller may complete it until the next step is appended.
func (m *manager) log(in instruction, decision trace.Decision, text string) *trace.Step {
	m.steps = append(m.steps, trace.Step{})
	s := &m.steps[len(m.steps)-1]
	s.Number, s.Line = in.number, m.now.line
	s.Txn, s.Attempt = m.idOf(in.txn), 1
	s.Op = in.op()
	s.Decision, s.Reason.Mechanism = decision, text
	m.recordState()
	return s
}

// idOf returns the number of a transaction in the trace, and assigns one if the name is new.
func (m *manager) idOf(name string) schedule.Txn {
	id, known := m.ids[name]
	if !known {
		id = schedule.Txn(len(m.names))
		m.ids[name] = id
		m.names = append(m.names, name)
	}
	return id
}

// reject skips an instruction that is probably a mistake in the test.
func (m *manager) reject(in instruction, why string) {
	m.log(in, trace.NotRun, "ignored: "+why)
	m.notes = append(m.notes, fmt.Sprintf("line %d: %s was ignored: %s", in.line, in, why))
}

func (m *manager) begin(in instruction) {
	if old := m.named[in.txn]; old != nil {
		m.notes = append(m.notes, fmt.Sprintf(
			"line %d: %s also began on line %d; if a new test starts here, put a line such as // Test 2 above it", in.line, in.txn, old.began.line))
		if !old.finished() {
			m.log(in, trace.NotRun, "ignored: "+in.txn+" is active")
			return
		}
	}
	t := &txn{id: m.idOf(in.txn), name: in.txn, readOnly: in.verb == beginRO, snapshot: in.verb == beginRO || m.protocol == ssi, began: m.now}
	m.txns, m.named[t.name] = append(m.txns, t), t
	m.log(in, trace.Begun, t.name+" begins")
}

// control runs an instruction that belongs to no transaction.
func (m *manager) control(in instruction) {
	switch in.verb {
	case dump:
		m.log(in, trace.Done, "committed values").Dumped = m.db.dump(in.site, in.variable)
		return
	case queryState:
		m.log(in, trace.Done, "current state").Explanation = m.state()
		return
	}
	s := m.db.sites[in.site-1]
	switch {
	case in.verb == failSite && s.down:
		m.log(in, trace.NotRun, fmt.Sprintf("ignored: site %d is already down", s.number))
	case in.verb == failSite:
		s.down, s.failures = true, append(s.failures, m.now)
		m.db.release(func(r *replica, _ lock) bool { return r.site == s })
		m.log(in, trace.Done, fmt.Sprintf("site %d fails", s.number)).Sites = []int{s.number}
	case s.down:
		s.down = false
		m.log(in, trace.Done, fmt.Sprintf("site %d recovers", s.number)).Sites = []int{s.number}
	default:
		m.log(in, trace.NotRun, fmt.Sprintf("ignored: site %d is already up", s.number))
	}
}

// advance tries the first pending instruction of t, and reports whether it ran or t aborted.
func (m *manager) advance(t *txn) bool {
	m.now.tick++
	var w *wait
	switch in := t.pending[0]; in.verb {
	case read:
		w = m.read(t, in)
	case write:
		w = m.write(t, in)
	default:
		m.end(t, in)
	}
	if w != nil {
		m.block(t, w)
		return t.finished()
	}
	if !t.finished() {
		m.dequeue(t)
		m.recordState()
		if t.pending = t.pending[1:]; len(t.pending) > 0 {
			m.ready = append(m.ready, t)
		}
	}
	return true
}

// block makes t wait, or die. A request that is already waiting keeps its place in the queue.
func (m *manager) block(t *txn, w *wait) {
	blockers := w.blockers()
	older := slices.IndexFunc(blockers, func(b *txn) bool { return b.began.tick < t.began.tick })
	if m.protocol == lockingWaitDie && older >= 0 {
		why := fmt.Sprintf("wait-die: it is younger than %s and would wait for %s", blockers[older].name, w)
		m.abort(t, t.pending[0], trace.Reason{Kind: trace.CauseOf(txnproto.WaitDie), Blockers: traceBlockers(blockers), Mechanism: why})
		return
	}
	old := t.wait
	if t.wait = w; old == nil {
		m.queue = append(m.queue, t)
	} else {
		w.searched = old.searched && includes(old.blockers(), blockers)
	}
	if old == nil || old.reason() != w.reason() {
		step := m.log(t.pending[0], trace.Blocked, t.waitText())
		step.Reason.Kind, step.Reason.Blockers = w.reason(), traceBlockers(blockers)
		step.Sites = w.sites
	}
}

func (t *txn) waitText() string { return t.name + " waits for " + t.wait.String() }

func traceBlockers(txns []*txn) []trace.Blocker {
	var all []trace.Blocker
	for _, t := range txns {
		all = append(all, trace.Blocker{Txn: t.id})
	}
	return all
}

func (m *manager) dequeue(t *txn) {
	t.wait = nil
	m.queue = slices.DeleteFunc(m.queue, func(q *txn) bool { return q == t })
}

// resumeOne retries the waiting requests in order of arrival, until one makes progress.
func (m *manager) resumeOne() bool {
	return slices.ContainsFunc(m.queue, m.advance) // advance changes the queue only if it returns true
}

// runDeferred submits one deferred instruction, if there is one.
func (m *manager) runDeferred() bool {
	if len(m.ready) == 0 {
		return false
	}
	t := m.ready[0]
	m.ready = m.ready[1:]
	m.advance(t)
	return true
}

// breakDeadlock aborts the youngest transaction of one cycle, and reports whether it found one.
func (m *manager) breakDeadlock() bool {
	for _, t := range slices.Backward(m.queue) {
		if t.wait.searched {
			continue
		}
		if cycle := shortestCycle(t, waitsFor); cycle != nil {
			members, text := describeCycle(cycle)
			victim := slices.MaxFunc(cycle, func(a, b edge) int { return a.from.began.tick - b.from.began.tick }).from
			m.abort(victim, victim.pending[0], trace.Reason{Kind: trace.CauseOf(txnproto.Deadlock), Cycle: members, Mechanism: "youngest in the deadlock " + text})
			return true
		}
		t.wait.searched = true
	}
	return false
}

// abort ends t, and returns the step of its abort.
func (m *manager) abort(t *txn, in instruction, why trace.Reason) *trace.Step {
	why.Mechanism = t.name + " aborts: " + why.Mechanism
	step := m.log(in, trace.Aborted, why.Mechanism)
	step.Reason = why
	m.finish(t, Outcome{t.id, trace.StatusAborted, why.Kind, why.Mechanism})
	return step
}

// finish releases the locks of t, whose commit or abort is the last step.
func (m *manager) finish(t *txn, outcome Outcome) {
	t.outcome, t.ended, t.pending = outcome, m.now, nil
	m.dequeue(t)
	m.db.release(func(_ *replica, l lock) bool { return l.holder == t })
	m.recordState()
}
