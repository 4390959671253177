package mockhost

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/txnproto"
)

// Demands are what an Execution requires of a protocol besides an end. None of them fails a correct protocol in any schedule,
// so a replay can make all of them.
type Demands struct {
	// Alone requires that a transaction neither waits nor aborts if all others, and all timers and messages, have ended.
	// It also requires that the timers do end.
	Alone bool
	// Disjoint requires the same of a transaction that has no key in common with any other. It also requires that
	// transactions which lock in the order of keys do not deadlock.
	Disjoint bool
	// Wakeups requires that a transaction which has left a queue blocks nobody. Both this and Alone also require that a timer ends
	// only a wait that has a cause; see checkAnswer.
	Wakeups bool
}

// The errors of unmet demands.
var (
	ErrFalseConflict = errors.New("false conflict")
	ErrLostWakeup    = errors.New("lost wakeup")
	ErrLeak          = errors.New("leak")
)

// isAtRest reports whether only a step of a transaction can make anything happen.
func (e *Execution) isAtRest() bool { return len(e.held) == 0 && e.Loop.Len() == 0 }

// noteBegin is called before t begins. A retry is never disjoint, because its request has had a conflict, possibly on other keys.
func (e *Execution) noteBegin(t *transaction, isRetry bool) {
	if e.given.Skewed { // Its timestamp can be too old even so.
		return
	}
	isOpen := func(other *transaction) bool { return other.a != nil && !other.isOver() }
	e.excuseIf(func(other *transaction) bool { return !other.disjoint })
	t.disjoint = e.Demands.Disjoint && !isRetry && e.given.isDisjoint(t.number)
	t.unopposed = t.disjoint || e.Demands.Alone && e.isAtRest() && !slices.ContainsFunc(e.txns[e.over:], isOpen)
	if t.unopposed {
		e.watched = append(e.watched, t)
	}
}

// excuse is called before a step. A new leader may abort any open transaction, and so may a timeout while a message is late.
func (e *Execution) excuse(s Step) {
	if s.Kind == StepLeader || s.Kind == StepTick && len(e.held) > 0 {
		e.excuseIf(func(*transaction) bool { return true })
		e.Demands.Disjoint = false
	}
}

func (e *Execution) excuseIf(applies func(*transaction) bool) {
	e.watched = slices.DeleteFunc(e.watched, func(t *transaction) bool {
		t.unopposed = !applies(t)
		return !t.unopposed
	})
}

func (e *Execution) checkDemands() {
	if e.timerFault != nil && e.failure == nil {
		e.failure = e.withCalls(e.timerFault, append(e.suspects(), e.callLog[e.blamed.call].txn)...)
	}
	for _, t := range e.watched {
		if e.failure == nil {
			e.failure = e.checkUnopposed(t)
		}
	}
	e.watched = slices.DeleteFunc(e.watched, (*transaction).isOver)
	e.fail(e.checkWakeup(1))
}

// checkUnopposed allows t to wait for messages, and in a prepare or a sequencer for timers.
func (e *Execution) checkUnopposed(t *transaction) error {
	var what, advice string
	switch reason := t.a.Reason; {
	case reason == txnproto.Constraint, reason == txnproto.LeaderChange && t.mayMeetNewLeader():
		return nil
	case reason != txnproto.NoReason:
		what = fmt.Sprintf("is aborted (%v)", reason)
	case (e.given.Delays || t.disjoint && !e.inFile) && !t.hasBlockers(): // One in Go may wait for a batch of others, as in Aria.
		return nil
	case len(e.held) == 0 && !t.aborted() && t.isBlocked():
		what = "waits"
		if !t.hasBlockers() && e.Loop.Len() > 0 {
			advice = e.adviceOnDelays()
		}
	default:
		return nil
	}
	why, hint := "no other transaction has begun", ""
	if t.disjoint && len(e.all) > 1 {
		why = "no other transaction uses its keys"
	} else if len(e.all) > 1 {
		why = "all other transactions have ended"
		hint = fmt.Sprintf("\n  (does %s(%v) release everything?)", Term(e.Protocol, "Finish", "finish"), e.all[len(e.all)-2].Outcome)
	}
	BlameRefusal(e.Driver, t.a, why)
	return e.withCalls(fmt.Errorf("%w: %v %s, although %s%s", ErrFalseConflict, t.a.ID, what, why, cmp.Or(advice, hint)), e.suspects()...)
}

// mayMeetNewLeader reports whether a new leader may refuse t, because it does not know enough to serve it. It may not refuse
// the same operation twice.
func (t *transaction) mayMeetNewLeader() bool {
	p := t.earlier
	repeats := p != nil && p.unopposed && p.a.Reason == txnproto.LeaderChange && p.leaders == t.leaders && t.next == 1 && p.next == 1 && p.ops[0] == t.ops[0]
	return t.leaders > 0 && !repeats
}

func (t *transaction) hasBlockers() bool {
	return slices.ContainsFunc(t.a.branches, func(b *branch) bool { return b != nil && b.wait && len(b.blockers) > 0 })
}

func (t *transaction) isBlocked() bool {
	return slices.ContainsFunc(t.a.branches, func(b *branch) bool {
		return b != nil && b.wait && !t.e.Protocol.Sequenced && (b.stage == running || len(b.blockers) > 0)
	})
}

// maxWakeupSteps is ample for the steps that checkWakeup looks for, with their messages.
const maxWakeupSteps = 100

// checkWakeup applies if three transactions have asked for their only operations, and nothing else has happened but the end
// of the one with the given index. The other two must then wait only if they would without it. A timer would hide that mistake
// from any other check, because it ends the wait in time.
//
// The second is a waiter that gives up. The first is the holder, behind which only two readers are judged, because the order of
// other waiters is the protocol's choice.
func (e *Execution) checkWakeup(index int) error {
	if !e.Demands.Wakeups || e.given.Delays || e.failure != nil || len(e.held) > 0 || len(e.taken) > maxWakeupSteps {
		return nil
	}
	var asked []*transaction
	without := e.given
	without.Steps = nil
	for _, step := range e.taken {
		if step.Kind == StepOp {
			asked = append(asked, e.txns[step.Txn-1])
		}
		ofLeaver := len(asked) > index && step.Txn == asked[index].number
		switch {
		case len(asked) > 3:
			return nil
		case step.Kind == StepBegin, step.Kind == StepOp && !ofLeaver:
			without.Steps = append(without.Steps, step.Step)
		case step.Kind != StepTick && step.Kind != StepDeliver && !ofLeaver:
			return nil
		}
	}
	if len(asked) < 3 || slices.ContainsFunc(asked, func(t *transaction) bool { return len(t.ops) > 1 }) {
		return nil
	}
	leaver, rival, waiter := asked[index], asked[1-index], asked[2]
	applies := leaver.isBusy()
	if index == 0 {
		applies = rival.ops[0].Kind == txnproto.Read && waiter.ops[0].Kind == txnproto.Read
		if !waiter.isBlocked() {
			rival, waiter = waiter, rival
		}
	}
	if !applies || rival.aborted() || leaver.a.isOpen() || waiter.aborted() || !waiter.isBlocked() {
		return nil
	}
	e.Demands.Wakeups = false // One comparison suffices.
	other := NewExecution(e.protocol, without)
	other.start()
	for _, step := range without.Steps {
		other.try(step)
		other.deliverAll()
	}
	if other.txns[waiter.number-1].isBusy() || index == 0 && other.txns[rival.number-1].isBusy() {
		return nil
	}
	e.blame(e.lastCall(func(c loggedCall) bool { return c.txn == leaver.a.ID && c.kind == callFinish }), "it does not wake %v", waiter.a.ID)
	return e.withCalls(fmt.Errorf("%w: %v has left the queue, but %v still waits, although it would not wait for %v alone",
		ErrLostWakeup, leaver.a.ID, waiter.a.ID, rival.a.ID), rival.a.ID, leaver.a.ID, waiter.a.ID)
}

func (a *Attempt) isOpen() bool {
	return slices.ContainsFunc(a.branches, func(b *branch) bool { return b != nil && b.stage != ended })
}

func (e *Execution) deliverAll() {
	for range maxEvents {
		if step, ok := e.nextDelivery(); !ok || !e.try(step) {
			return
		}
	}
}

// maxIdleTimers limits the timers that expire while no transaction is open.
const maxIdleTimers = 2000

// settle lets the messages arrive and the timers expire.
func (e *Execution) settle() {
	for range maxIdleTimers {
		if e.deliverAll(); e.isAtRest() || !e.try(Step{Kind: StepTick}) {
			return
		}
	}
}

// checkRest is called when all transactions have ended.
func (e *Execution) checkRest() {
	if e.settle(); !e.isAtRest() && e.failure == nil {
		e.failure = e.withCalls(fmt.Errorf("%w: a timer is set again for ever, although no transaction is open: "+
			"repeat it only while one waits", ErrLeak), e.suspects()...)
	}
}

// Probe looks for what the transactions of a completed execution have left behind. It runs one more for each of their keys,
// since a single one might be excused by what it has done before. REQUIRES: Demands.Alone is set.
func (e *Execution) Probe() error {
	var keys []txnproto.Key
	var earlier int // The first probe retries a request that is older than a new leader, if there is one.
	for _, t := range e.txns {
		for _, op := range t.ops {
			keys = append(keys, op.Key, max(op.Key+1, op.End)-1)
		}
		if earlier == 0 && t.aborted() && !t.retried && t.leaders < e.leaderChanges() {
			earlier = t.number
		}
	}
	slices.Sort(keys)
	for _, k := range slices.Compact(keys) {
		t := e.runAlone(earlier, txnproto.Op{Kind: txnproto.Modify, Key: k})
		if earlier = 0; t.aborted() {
			e.runAlone(t.number, t.ops...)
		}
	}
	return e.failure
}

// runAlone adds a transaction, as a retry unless earlier is 0, and completes it.
func (e *Execution) runAlone(earlier int, ops ...txnproto.Op) *transaction {
	if e.failure != nil {
		return &transaction{}
	}
	t := e.addTransaction(ops...)
	e.try(Step{Kind: StepRetry, Txn: t.number, Earlier: earlier})
	_ = e.complete() // It is e.failure.
	return t
}
