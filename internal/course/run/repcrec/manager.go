package repcrec

import (
	"fmt"
	"slices"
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
	steps    []Step
	notes    []string

	keepsSnapshots bool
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
	case t.outcome.Event == Aborted:
		m.log(in, Step{Event: Ignored, Text: fmt.Sprintf("ignored: %s aborted on line %d", t.name, t.ended.line)})
	case t.finished() || slices.ContainsFunc(t.pending, func(p instruction) bool { return p.verb == end }):
		m.reject(in, t.name+" has ended")
	case t.readOnly && in.verb == write:
		m.reject(in, t.name+" is read-only")
	case t.wait != nil:
		t.pending = append(t.pending, in)
		m.log(in, Step{Event: Deferred, Text: fmt.Sprintf("deferred: %s is waiting", t.name)})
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

// log records a step at the current line.
func (m *manager) log(in instruction, s Step) {
	s.Line, s.Instruction, s.Txn = m.now.line, in.String(), in.txn
	if in.variable != 0 {
		s.Variable = variableName(in.variable)
	}
	s.Origin = Origin{in.number, in.line, in.written}
	m.steps = append(m.steps, s)
	m.takeSnapshot()
}

// reject skips an instruction that is probably a mistake in the test.
func (m *manager) reject(in instruction, why string) {
	m.log(in, Step{Event: Ignored, Text: "ignored: " + why})
	m.notes = append(m.notes, fmt.Sprintf("line %d: %s was ignored: %s", in.line, in, why))
}

func (m *manager) begin(in instruction) {
	if old := m.named[in.txn]; old != nil {
		m.notes = append(m.notes, fmt.Sprintf(
			"line %d: %s also began on line %d; if a new test starts here, put a line such as // Test 2 above it", in.line, in.txn, old.began.line))
		if !old.finished() {
			m.log(in, Step{Event: Ignored, Text: "ignored: " + in.txn + " is active"})
			return
		}
	}
	t := &txn{name: in.txn, readOnly: in.verb == beginRO, snapshot: in.verb == beginRO || m.protocol == ssi, began: m.now}
	m.txns, m.named[t.name] = append(m.txns, t), t
	m.log(in, Step{Event: Begun, Text: t.name + " begins"})
}

// control runs an instruction that belongs to no transaction.
func (m *manager) control(in instruction) {
	switch in.verb {
	case dump:
		m.log(in, Step{Event: Dumped, Dump: m.db.dump(in.site, in.variable), Text: "committed values"})
		return
	case queryState:
		m.log(in, Step{Event: Queried, State: m.state(), Text: "current state"})
		return
	}
	s := m.db.sites[in.site-1]
	switch {
	case in.verb == failSite && s.down:
		m.log(in, Step{Event: Ignored, Text: fmt.Sprintf("ignored: site %d is already down", s.number)})
	case in.verb == failSite:
		s.down, s.failures = true, append(s.failures, m.now)
		m.db.release(func(r *replica, _ lock) bool { return r.site == s })
		m.log(in, Step{Event: Failed, Sites: []int{s.number}, Text: fmt.Sprintf("site %d fails", s.number)})
	case s.down:
		s.down = false
		m.log(in, Step{Event: Recovered, Sites: []int{s.number}, Text: fmt.Sprintf("site %d recovers", s.number)})
	default:
		m.log(in, Step{Event: Ignored, Text: fmt.Sprintf("ignored: site %d is already up", s.number)})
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
		m.takeSnapshot()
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
		m.abort(t, t.pending[0], Step{Reason: Died, Conflicts: txnNames(blockers), Text: fmt.Sprintf(
			"wait-die: it is younger than %s and would wait for %s", blockers[older].name, w)})
		return
	}
	old := t.wait
	if t.wait = w; old == nil {
		m.queue = append(m.queue, t)
	} else {
		w.searched = old.searched && includes(old.blockers(), blockers)
	}
	if old == nil || old.reason() != w.reason() {
		m.log(t.pending[0], t.waitStep())
	}
}

func (t *txn) waitStep() Step {
	w := t.wait
	return Step{Event: Waiting, Reason: w.reason(), Sites: w.sites, Conflicts: txnNames(w.blockers()), Text: t.name + " waits for " + w.String()}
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
			victim := slices.MaxFunc(members, func(a, b *txn) int { return a.began.tick - b.began.tick })
			m.abort(victim, victim.pending[0], Step{Reason: Deadlock, Conflicts: txnNames(members), Text: "youngest in the deadlock " + text})
			return true
		}
		t.wait.searched = true
	}
	return false
}

func (m *manager) abort(t *txn, in instruction, why Step) {
	why.Event, why.Text = Aborted, t.name+" aborts: "+why.Text
	m.finish(t, in, why)
}

func (m *manager) finish(t *txn, in instruction, outcome Step) {
	m.log(in, outcome)
	t.outcome, t.ended, t.pending = outcome, m.now, nil
	m.dequeue(t)
	m.db.release(func(_ *replica, l lock) bool { return l.holder == t })
	m.takeSnapshot()
}
