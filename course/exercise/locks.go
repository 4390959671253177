package exercise

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/engine/lockstate"
	"interleave/txnproto/locking/lockmode"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// lockTable is the part of a 2PL controller that takes explicit requests.
type lockTable interface {
	RequestLock(tx *txnproto.Txn, k txnproto.Key, mode lockmode.Mode) txnproto.Answer
	WeakenLock(tx *txnproto.Txn, k txnproto.Key, mode lockmode.Mode)
	HeldLock(tx *txnproto.Txn, k txnproto.Key) lockmode.Mode
	Blockers(tx *txnproto.Txn) []txnproto.TxnID
	Requests() []txnproto.LockState
}

// lockRun submits the steps of a lock exercise to a lock table.
type lockRun struct {
	*host
	table    lockTable
	rules    granularity
	request  []int   // by slot: the step of the transaction's latest lock request
	deferred [][]int // by slot: the steps that have arrived while it was blocked
	blockers []Blocker
	queued   *trace.State        // when the current request joined the queue
	cycle    []schedule.Txn      // that the current request has closed
	edges    []schedule.WaitEdge // of the waits-for graph when a request last blocked, without the victims since
}

func runLocks(h *host) {
	r := &lockRun{host: h, table: h.controller.(lockTable), request: make([]int, len(h.txns)), deferred: make([][]int, len(h.txns))}
	h.onBlocked, h.describe = r.blocks, func(n *txnproto.Names) string { return lockstate.Format(n, r.table.Requests()) }
	h.inspect, r.rules = r.currentState, granularityOf(h.exercise)
	for i, s := range h.exercise.Steps {
		if t := h.txn(s); t.State == blocked {
			r.deferred[t.tx.Slot] = append(r.deferred[t.tx.Slot], i)
			h.add(h.step(i, Deferred))
			continue
		}
		r.submit(i, false)
		r.settle()
		h.showState()
	}
	final := schedule.NewWaitsFor(r.waitEdges())
	if h.run.Stuck = len(final.Cycle) > 0; h.run.Waits == nil {
		h.run.Waits = &final
	}
	if h.run.Waits.Edges == nil {
		h.run.Waits.Edges = []schedule.WaitEdge{}
	}
	for _, t := range h.txns {
		t.Timestamp = uint64(t.tx.TS)
		h.run.Transactions = append(h.run.Transactions, t.Outcome)
	}
	h.run.Order = r.completionOrder(final.Edges)
}

// submit carries out step i. late says that it has been deferred.
func (r *lockRun) submit(i int, late bool) {
	s, event := r.exercise.Steps[i], r.step(i, Done)
	t := r.txn(s)
	event.Late = late
	if len(s.Items) > 0 && r.held(t, s.Items[0]) != lockmode.None {
		event.Held = r.held(t, s.Items[0]).String()
	}
	switch {
	case t.State == aborted:
		event.Decision = NotRun
	case s.Action == notation.Lock:
		r.lock(t, i, event)
		return
	case s.Action == notation.Unlock, s.Action == notation.Downgrade:
		if r.release(t, i, s.Items[0]) {
			event.Decision, event.cause = Released, r.rules.lockedChild(r.locksOf(t), s.Items[0])
		} else if event.Held == "" {
			event.cause = trace.Reason{Kind: trace.MissingLock, Item: schedule.Item(s.Items[0])}
		}
	case s.Action == notation.Commit, s.Action == notation.Abort:
		if t.State = committed; s.Action == notation.Abort {
			t.State = rolledBack
		}
		for _, item := range r.items {
			r.release(t, i, item)
		}
	default:
		if t.tx.Ops++; s.Action != notation.Begin {
			event.cause = r.rules.cover(r.locksOf(t), s)
		}
	}
	r.add(event)
}

func (r *lockRun) locksOf(t *txn) heldLocks {
	return func(item string) lockmode.Mode {
		if !slices.Contains(r.items, item) { // an ancestor that no step names
			return lockmode.None
		}
		return r.held(t, item)
	}
}

// currentState returns the lock table and the waits-for graph.
func (r *lockRun) currentState() *trace.State {
	item := func(k txnproto.Key) schedule.Item { return schedule.Item(r.items[k]) }
	locks := trace.LockTable(r.table.Requests(), item, func(id txnproto.TxnID) schedule.Txn { return r.withID(id).Txn })
	return &trace.State{Locks: locks, Waits: r.waitEdges()}
}

// grantCause qualifies the grant of a request, of which t held the mode named in event before.
func (r *lockRun) grantCause(t *txn, event *Step) trace.Reason {
	item, mode := event.op.Items[0], modeOf(event.op.Mode)
	switch missing := r.rules.missingIntention(r.locksOf(t), item, mode); {
	case missing.Kind != "" || event.Held == "":
		return missing
	case covers(modeOf(notation.Mode(event.Held)), mode):
		return trace.Reason{Kind: trace.AlreadyHeld, Item: schedule.Item(item)}
	default:
		return trace.Reason{Kind: trace.Upgrade, Item: schedule.Item(item)}
	}
}

func (r *lockRun) held(t *txn, item string) lockmode.Mode {
	return r.table.HeldLock(&t.tx, r.key(item))
}

// release gives up as much of t's lock on an item as step i says, and reports whether that is anything.
func (r *lockRun) release(t *txn, i int, item string) bool {
	held := r.held(t, item)
	if held == lockmode.None {
		return false
	}
	keep := remaining(r.exercise.Steps, i, item, held)
	r.table.WeakenLock(&t.tx, r.key(item), keep)
	return keep != held
}

func (r *lockRun) lock(t *txn, i int, event Step) {
	s := r.exercise.Steps[i]
	item, mode := s.Items[0], modeOf(s.Mode)
	r.request[t.tx.Slot], r.blockers, r.cycle = i, nil, nil
	holders := r.describeBlockers(t, r.txns)
	earlier := len(r.effects)
	answer := r.table.RequestLock(&t.tx, r.key(item), mode)
	reason, denied := answer.Denied()
	if r.blockers != nil { // it has been in the queue, if only until a victim was chosen
		event.Decision, event.Blockers, event.Cycle, t.State = Blocked, r.blockers, r.cycle, blocked
		if r.cycle != nil {
			event.Decision = Deadlock
		}
		r.markWounded(event.Blockers, earlier)
		event.state = r.queued
		r.add(event)
		if !answer.IsWaiting() {
			r.effects = slices.Insert(r.effects, r.afterVictims(earlier), effect{t, answer})
		}
		return
	}
	if denied {
		event.Blockers = slices.DeleteFunc(holders, func(b Blocker) bool { return b.Holds == "" })
		r.aborts(t, reason, event)
		return
	}
	event.Decision, event.cause = Granted, r.grantCause(t, &event)
	t.tx.Ops++
	r.add(event)
}

// afterVictims returns the place in r.effects after the aborts that begin at an index.
func (r *lockRun) afterVictims(at int) int {
	for at < len(r.effects) && !r.effects[at].answer.IsGranted() {
		at++
	}
	return at
}

// markWounded marks the blockers that the effects from an index on abort under wound-wait.
func (r *lockRun) markWounded(blockers []Blocker, from int) {
	for _, e := range r.effects[from:] {
		at := slices.IndexFunc(blockers, func(b Blocker) bool { return b.Txn == e.txn.Txn })
		if reason, _ := e.answer.Denied(); reason == txnproto.Wounded && at >= 0 {
			blockers[at].Wounded = true
		}
	}
}

// describeBlockers says which of the others hold a lock that conflicts with t's latest request.
func (r *lockRun) describeBlockers(t *txn, others []*txn) []Blocker {
	s := r.exercise.Steps[r.request[t.tx.Slot]]
	wanted := lockmode.Join(r.held(t, s.Items[0]), modeOf(s.Mode))
	var out []Blocker
	for _, o := range others {
		b := Blocker{Txn: o.Txn}
		if held := r.held(o, s.Items[0]); o != t && !grantable(held, wanted) {
			b.Holds = held.String()
		}
		out = append(out, b)
	}
	return out
}

// blocks is called when t's request joins a queue, before the deadlock policy has acted.
func (r *lockRun) blocks(t *txn) {
	r.blockers, r.edges = r.describeBlockers(t, r.blockersOf(t)), r.waitEdges()
	if r.queued = r.now(); r.run.Protocol == "2pl" { // wound-wait breaks a cycle in the same step, so it is no deadlock
		r.cycle = trace.CycleThrough(t.Txn, r.edges)
	}
	if r.cycle != nil && r.run.Waits == nil {
		r.run.Waits = &schedule.WaitsFor{Edges: slices.Clone(r.edges), Cycle: r.cycle}
	}
	if i := r.request[t.tx.Slot]; r.exercise.Steps[i].Mode == notation.Shared && slices.ContainsFunc(r.blockers, func(b Blocker) bool { return b.Holds == string(notation.Update) }) {
		r.note(fmt.Sprintf("Step %d conflicts with an update lock, which admits no new readers. A lock manager with a symmetric matrix would grant it.", i+1))
	}
	if !slices.ContainsFunc(r.blockers, func(b Blocker) bool { return b.Holds != "" }) {
		r.note(fmt.Sprintf("Step %d waits only because of an earlier request in the queue. A lock manager that compares "+
			"requests with the holders alone would grant it.", r.request[t.tx.Slot]+1))
	}
}

func (r *lockRun) blockersOf(t *txn) []*txn {
	var out []*txn
	for _, id := range slices.Sorted(slices.Values(r.table.Blockers(&t.tx))) {
		out = append(out, r.withID(id))
	}
	return slices.Compact(out)
}

func (r *lockRun) waitEdges() []schedule.WaitEdge {
	var edges []schedule.WaitEdge
	for _, t := range r.txns {
		for _, o := range r.blockersOf(t) {
			edges = append(edges, schedule.WaitEdge{From: t.Txn, To: o.Txn, Over: r.exercise.Steps[r.request[t.tx.Slot]].Items[0]})
		}
	}
	return edges
}

// settle applies the controller's effects. Only then does a transaction that has resumed submit its
// next deferred step, so that the step finds the victims' locks released.
func (r *lockRun) settle() {
	var resumed []*txn
	for len(r.effects)+len(resumed) > 0 {
		if len(r.effects) > 0 {
			e := r.effects[0]
			r.effects = r.effects[1:]
			if r.apply(e) {
				resumed = append(resumed, e.txn)
			}
			continue
		}
		t := resumed[0]
		if steps := r.deferred[t.tx.Slot]; len(steps) > 0 && t.State != blocked {
			r.deferred[t.tx.Slot] = steps[1:]
			r.submit(steps[0], true)
		} else {
			resumed = resumed[1:]
		}
	}
}

// apply grants a waiting request or aborts a transaction. It reports whether the transaction was blocked.
func (r *lockRun) apply(e effect) bool {
	t, event := e.txn, abortStep(e.txn)
	if t.ended() {
		return false
	}
	waited := t.State == blocked
	if waited {
		event = r.step(r.request[t.tx.Slot], Granted)
		event.Late = true
	}
	if reason, denied := e.answer.Denied(); denied {
		r.aborts(t, reason, event)
	} else {
		t.State, event.cause = active, r.grantCause(t, &event)
		t.tx.Ops++
		r.add(event)
	}
	return waited
}

func (r *lockRun) aborts(t *txn, reason txnproto.AbortReason, event Step) {
	event.Decision, event.Reason = Aborted, reason.String()
	if reason == txnproto.Wounded {
		t.older = r.wounder(t)
	}
	if t.older != nil {
		event.By = &t.older.Txn
	}
	if reason == txnproto.Deadlock {
		event.Cycle = r.cycleOf(t)
		r.note("The victim releases its locks. For the decisions of a lock table that aborts no transaction, use --param detect=off.")
		r.edges = slices.DeleteFunc(r.edges, func(e schedule.WaitEdge) bool { return e.From == t.Txn })
	}
	r.run.showsAges = r.run.showsAges || reason != txnproto.NoWait
	r.abort(t, reason)
	if n := len(r.run.Steps); n > 0 && r.keepsStates && slices.ContainsFunc(r.effects, func(e effect) bool { return !e.answer.IsGranted() }) {
		event.state = r.run.Steps[n-1].state.Without(t.Txn) // the next victim is still in its queue
	}
	r.add(event)
}

// wounder returns the older transaction that waits for a victim. If several do, the one with the latest request has
// wounded it. The edges of the last wait count too, because the wounder may since have been wounded itself.
func (r *lockRun) wounder(victim *txn) (by *txn) {
	for _, e := range slices.Concat(r.waitEdges(), r.edges) {
		t := r.named(e.From)
		if e.To == victim.Txn && t.tx.TS < victim.tx.TS && (by == nil || r.request[t.tx.Slot] > r.request[by.tx.Slot]) {
			by = t
		}
	}
	return by
}

// cycleOf returns a deadlock that a victim breaks. If age has chosen it, that is one in which it is the youngest,
// or the oldest.
func (r *lockRun) cycleOf(victim *txn) []schedule.Txn {
	return trace.CycleThrough(victim.Txn, slices.DeleteFunc(slices.Clone(r.edges), func(e schedule.WaitEdge) bool {
		other := r.named(e.To).tx.TS
		return r.policy == "youngest" && other > victim.tx.TS || r.policy == "oldest" && other < victim.tx.TS
	}))
}

// completionOrder returns an order in which the open transactions can finish if they request no
// more locks. It returns nil if none is blocked, or if a deadlock or a deferred request prevents that.
func (r *lockRun) completionOrder(edges []schedule.WaitEdge) []schedule.Txn {
	requests := func(i int) bool { return r.exercise.Steps[i].Action == notation.Lock }
	if len(edges) == 0 || r.run.Stuck || slices.ContainsFunc(slices.Concat(r.deferred...), requests) {
		return nil
	}
	var order []schedule.Txn
	for {
		next := slices.IndexFunc(r.txns, func(t *txn) bool {
			waits := func(e schedule.WaitEdge) bool {
				return e.From == t.Txn && !slices.Contains(order, e.To) && !r.named(e.To).ended()
			}
			return !t.ended() && !slices.Contains(order, t.Txn) && !slices.ContainsFunc(edges, waits)
		})
		if next < 0 {
			return order
		}
		order = append(order, r.txns[next].Txn)
	}
}
