package mockhost

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/txnproto"
)

// A timer ends every wait in time, and so hides the bugs that would otherwise leave a transaction stuck. This file judges
// the answers for which a controller gives time as its reason. Like the check of deadlocks, it errs only towards the protocol.

// ErrFalseTimeout is the error of a run in which a transaction times out without having waited.
var ErrFalseTimeout = errors.New("false timeout")

const (
	// maxHandoff is how long a controller may take to wake a waiter, as an operating system does, without Schedule.Delays.
	maxHandoff = 500 * time.Microsecond
	// minTimeout is the shortest wait that can time out. It exceeds the time of many steps.
	minTimeout = time.Microsecond
)

// adviceOnDelays ends the failures that Schedule.Delays would excuse.
func (e *Execution) adviceOnDelays() string {
	return "\n  (if the protocol delays or polls on purpose, " + Term(e.Protocol, "set Protocol.Polls", "waive the property wakeups") + ")"
}

// A claim is what a branch has been granted, or waits for.
type claim struct {
	kind txnproto.OpKind
	key  txnproto.Key
}

// claim returns that of the latest request. A prepare may concern any row, as a scan does.
func (b *branch) claim() claim {
	if b.stage == preparing {
		return claim{kind: txnproto.Scan}
	}
	return claim{b.asked.Kind, b.asked.Key}
}

// answered reports an answer to b, which is an entry of the log. The host has not acted on it yet.
func (s *Shard) answered(b *branch, entry int) {
	if s.d.onAnswer != nil {
		s.d.onAnswer(s, b, entry)
	}
	s.d.changedAt = s.Now()
}

// checkAnswer sets timerFault if an answer shows a false timeout or a lost wakeup.
func (e *Execution) checkAnswer(s *Shard, b *branch, entry int) {
	if e.failure != nil || e.timerFault != nil {
		return
	}
	e.noteStandstill(s, b, entry)
	v := e.callLog[entry].answer
	quiet := e.Loop.Now().Sub(e.changedAt)
	byTimer := quiet > maxHandoff && len(e.held) == 0
	timesOut := v == txnproto.Abort(txnproto.LockTimeout) || v == txnproto.Refuse(txnproto.LockTimeout)
	// A prepare without blockers may wait for the clock, as in a commit wait.
	awaitsClock := b.stage == preparing && len(b.blockers) == 0 && !timesOut
	fault := func(class error, why, advice string) {
		e.blame(entry, "%v %s", b.tx.ID, why)
		e.timerFault = fmt.Errorf("%w: %v %s%s", class, b.tx.ID, why, advice)
	}
	switch {
	case e.given.Delays && quiet > maxHandoff:
	case timesOut && !e.hasWaitedFor(b):
		fault(ErrFalseTimeout, "times out, but has not been waiting", ": cancel a timer when its wait ends, or give another reason, such as no-wait")
	case !byTimer:
	case !b.wait && e.Open() == 1:
		fault(ErrFalseTimeout, "is aborted by a timer, but runs alone", ": cancel a timer when its wait ends")
	case b.wait && !awaitsClock && !e.isOpposed(s, b, v.IsGranted()):
		fault(ErrLostWakeup, fmt.Sprintf("waits for %s until a timer expires, although nothing blocks it", units.Duration(quiet.Round(minTimeout))), e.adviceOnDelays())
	}
}

// noteStandstill records that a timer has aborted b while all branches on its shard were waiting. CheckDeadlocks judges that.
func (e *Execution) noteStandstill(s *Shard, b *branch, entry int) {
	byTimer := e.Loop.Now().Sub(e.changedAt) > maxHandoff && len(e.held) == 0
	if !byTimer || e.given.Delays || !b.wait || e.callLog[entry].answer.IsGranted() {
		return
	}
	canProceed := func(other *branch) bool { return other != nil && other != b && (!other.wait || other.resolved) }
	if !slices.ContainsFunc(s.slots, canProceed) && e.isOpposed(s, b, false) {
		e.standstills = append(e.standstills, entry)
	}
}

// hasWaitedFor reports whether a wait explains the timeout of b: its own on any shard, or else that of a waiter which
// ends the holder of its lock.
func (e *Execution) hasWaitedFor(b *branch) bool {
	isOld := func(other *branch) bool {
		return other != nil && other.wait && e.Loop.Now().Sub(other.askedAt) >= minTimeout
	}
	if slices.ContainsFunc(b.attempt.branches, isOld) {
		return true
	}
	return !b.wait && slices.ContainsFunc(e.Shards, func(s *Shard) bool { return slices.ContainsFunc(s.slots, isOld) })
}

// isOpposed reports whether another transaction may be the cause of a wait. It must hold something, or be queued behind one
// that does. A protocol need not let readers share a row, but one that grants the request has shown that it does.
func (e *Execution) isOpposed(s *Shard, waiter *branch, granted bool) bool {
	var rivals []*branch // An attempt may keep its locks until it has finished everywhere.
	for _, t := range e.txns[e.over:] {
		if t.a != nil && t.a.isOpen() && t.a.branches[s.id] != nil {
			rivals = append(rivals, t.a.branches[s.id])
		}
	}
	conflicts := func(a, b claim) bool {
		if e.given.Coarse || !onlyConcernsItsRow(a.kind, a.key) || !onlyConcernsItsRow(b.kind, b.key) {
			return true
		}
		return a.key == b.key && (!granted || a.kind != txnproto.Read || b.kind != txnproto.Read)
	}
	meetsHolder := func(b *branch) bool {
		return slices.ContainsFunc(rivals, func(other *branch) bool {
			isNamed := slices.Contains(b.blockers, other.tx.ID)
			holdsPart := isNamed && other.wait && !onlyConcernsItsRow(other.claim().kind, other.claim().key) // as a scan that waits halfway
			return other != b && (holdsPart || slices.ContainsFunc(other.granted, func(c claim) bool { return isNamed || conflicts(c, b.claim()) }))
		})
	}
	return meetsHolder(waiter) || slices.ContainsFunc(rivals, func(other *branch) bool {
		isAhead := slices.Contains(waiter.blockers, other.tx.ID) || conflicts(other.claim(), waiter.claim())
		return other != waiter && other.wait && isAhead && meetsHolder(other)
	})
}
