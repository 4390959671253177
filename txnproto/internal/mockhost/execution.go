package mockhost

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
)

// An Execution runs a Schedule. It skips each step that the engine could not take at that point, so any list of steps is
// a schedule. After the last, it completes the transactions in their order.
//
// Run takes the steps as they are given, RunAtRandom and RunClients draw them, and RunNext takes each order in turn. Their
// error is a failure to end, a breach of the controller's contract, or an unmet demand. The caller checks the history.
type Execution struct {
	*Driver
	protocol *txnproto.Protocol
	given    Schedule
	txns     []*transaction // by Step.Txn, from 1
	over     int            // the first so many of txns are over
	taken    []takenStep
	failure  error // it ends the execution
	// timerFault is a failure that was found within a call, and ends the execution after the step.
	timerFault error
	// standstills has the entries of the log in which a timer aborts a transaction while all others wait too.
	standstills []int
	watched     []*transaction // those that are unopposed, and not over

	stepTime time.Duration

	// Setup may be set before the run. It replaces the rows and the default parameters of a schedule.
	Setup *Config
	// Demands may be set before the run.
	Demands Demands
	// Traces may be set before the run of a protocol in a file; see FileCalls.
	Traces bool
	// Skipped has the given steps that were impossible.
	Skipped []Step
	// Recovered counts the prepared branches that a new leader has taken over.
	Recovered int
}

type takenStep struct {
	Step
	firstCall     int // in the driver's log
	firstFileCall int
	waited        time.Duration // by a StepTick
}

const (
	// maxEvents ends timers and messages that go on for ever.
	maxEvents = 100_000
	// stepTime is how long a step takes, so that timers of equal length expire in the order in which they were set.
	stepTime = time.Nanosecond
	idleTick = time.Second
	// patience is how long a wait may last until a timer ends it.
	patience = time.Hour
	// clockSkew is that of a Schedule with skewed timestamps.
	clockSkew = 3 * time.Millisecond
)

// ErrStuck is the error of a run in which a transaction waits for ever.
var ErrStuck = errors.New("blocked indefinitely")

// NewExecution does not call the protocol yet. After a panic during its run, the execution has the steps so far.
func NewExecution(p *txnproto.Protocol, s Schedule) *Execution {
	e := &Execution{protocol: p, given: s, stepTime: stepTime, taken: make([]takenStep, 0, min(4*len(s.Steps)+8, 256))}
	for range s.txns() {
		e.addTransaction()
	}
	for _, step := range s.Steps {
		if step.Kind == StepOp {
			t := e.txns[step.Txn-1]
			t.ops = append(t.ops, step.Op)
		}
	}
	return e
}

func (e *Execution) addTransaction(ops ...txnproto.Op) *transaction {
	t := &transaction{e: e, number: len(e.txns) + 1, ops: ops}
	e.txns = append(e.txns, t)
	return t
}

func (e *Execution) config() Config {
	if e.Setup != nil {
		return *e.Setup
	}
	c := Config{Protocol: e.protocol, Shards: e.given.Shards, Keys: e.given.keys(), DeclareReadOnly: e.given.ReadOnly}
	for k := range c.Keys {
		if !isAbsent(k) {
			c.Present = append(c.Present, k)
		}
	}
	if e.given.Skewed {
		c.Skew = clockSkew
	}
	return c
}

func (e *Execution) start() {
	e.Driver = newIdleDriver(e.config())
	if e.Traces {
		e.recordFileCalls()
	}
	e.startControllers()
	if e.given.Buffered {
		e.Protocol = commitpath.Buffered(e.Protocol)
	}
	e.pass(0) // The messages of the constructors must not be overtaken.
	e.stepped = true
	switch {
	case e.Protocol.Sequenced: // A sequencer makes every transaction wait for its epoch.
	case e.Demands.Alone || e.Demands.Wakeups:
		e.onAnswer = e.checkAnswer
	case e.Demands.Disjoint:
		e.onAnswer = e.noteStandstill
	}
	e.Demands.Disjoint = e.Demands.Disjoint && !e.given.Coarse
}

// pass lets time pass.
func (e *Execution) pass(d time.Duration) {
	until := e.Loop.Now().Add(d)
	if e.Loop.RunEvents(maxEvents, until) == maxEvents {
		e.fail(fmt.Errorf("%w: timers without a delay have set each other %d times", ErrLeak, maxEvents))
		return
	}
	e.Loop.RunUntil(until)
}

// fail keeps the first failure.
func (e *Execution) fail(err error) { e.failure = cmp.Or(e.failure, err) }

// Run takes the steps of the schedule.
func (e *Execution) Run() error {
	e.start()
	for _, step := range e.given.Steps {
		if !e.try(step) && e.failure == nil {
			e.Skipped = append(e.Skipped, step)
		}
	}
	return e.complete()
}

// allows reports whether the engine could take a step now.
func (e *Execution) allows(s Step) bool {
	switch {
	case e.failure != nil:
		return false
	case s.Kind == StepDeliver:
		return e.nextMessage(s) >= 0
	default:
		return s.Txn == 0 || e.txns[s.Txn-1].allows(s.Kind, s.Shard, s.Earlier)
	}
}

func (e *Execution) nextMessage(s Step) int {
	return slices.IndexFunc(e.held, func(m heldMessage) bool { return m.from == s.Shard && m.to == s.To })
}

// try takes a step if that is allowed.
func (e *Execution) try(s Step) bool {
	if !e.allows(s) {
		return false
	}
	if s.Kind == StepOp {
		t := e.txns[s.Txn-1]
		s.Op = t.ops[t.next]
	}
	taken := takenStep{Step: s, firstCall: len(e.callLog)}
	if e.Traces {
		taken.firstFileCall = len(e.fileCalls.Calls)
	}
	e.taken = append(e.taken, taken)
	e.excuse(s)
	elapsed := e.stepTime
	switch s.Kind {
	case StepLeader:
		e.Shards[s.Shard].ChangeLeader()
		e.Recovered += len(e.Shards[s.Shard].prepared)
	case StepDeliver:
		i := e.nextMessage(s)
		deliver := e.held[i].deliver
		e.held = slices.Delete(e.held, i, i+1)
		deliver()
	case StepTick:
		if elapsed = idleTick; e.Loop.Len() > 0 {
			elapsed = e.Loop.NextAt().Sub(e.Loop.Now())
		}
		e.taken[len(e.taken)-1].waited = elapsed
		if elapsed > maxHandoff {
			e.fail(e.checkWakeup(0))
		}
	default:
		e.txns[s.Txn-1].take(s)
	}
	e.pass(elapsed)
	for e.over < len(e.txns) && e.txns[e.over].isOver() {
		e.over++
	}
	e.checkDemands()
	return true
}

// complete ends all transactions without further faults or delays. Time passes only while all of them wait.
func (e *Execution) complete() error {
	deadline := e.Loop.Now().Add(patience)
	for idle := 0; idle < maxEvents; idle++ {
		step, ok := e.nextToComplete()
		if !ok && len(e.Stuck()) > 0 && e.Loop.Len() > 0 && e.Loop.NextAt() <= deadline {
			step, ok = Step{Kind: StepTick}, true
		}
		if !ok || !e.try(step) {
			break
		}
		if step.Txn != 0 {
			idle = 0
		}
	}
	switch {
	case e.failure != nil:
	case len(e.Stuck()) > 0:
		e.fail(e.explainStuck(fmt.Errorf("%w: no transaction can run, and no timer ends a wait", ErrStuck)))
	case len(e.held) > 0:
		e.fail(fmt.Errorf("%w: the controllers still send messages after %d steps", ErrLeak, maxEvents))
	case e.Open() > 0:
		e.fail(fmt.Errorf("%w: %d branches have not finished", ErrLeak, e.Open()))
	case e.Demands.Alone:
		e.checkRest()
	}
	return e.failure
}

func (e *Execution) nextDelivery() (Step, bool) {
	if len(e.held) == 0 {
		return Step{}, false
	}
	return Step{Kind: StepDeliver, Shard: e.held[0].from, To: e.held[0].to}, true
}

func (e *Execution) nextToComplete() (Step, bool) {
	if step, ok := e.nextDelivery(); ok {
		return step, true
	}
	for _, kind := range []StepKind{StepAbort, StepCommit, StepOp} {
		for _, t := range e.txns[e.over:] {
			if step := (Step{Kind: kind, Txn: t.number}); t.aborted() == (kind == StepAbort) && t.allows(kind, 0, 0) {
				return step, true
			}
		}
	}
	return Step{}, false
}

func (e *Execution) leaderChanges() (n uint64) {
	for _, s := range e.Shards {
		n += s.term
	}
	return n
}

// Length returns the number of steps taken.
func (e *Execution) Length() int { return len(e.taken) }

// Schedule returns a schedule with the same execution, whose transactions have the numbers of their attempts. It ends with
// the operations that were not reached, which a protocol can have seen in a declaration.
func (e *Execution) Schedule() Schedule {
	const maxTail = 20
	s := e.given
	s.Steps = nil
	end := 0
	for i, step := range e.taken {
		s.Steps = append(s.Steps, step.Step)
		if step.Txn != 0 || step.Kind == StepLeader {
			end = i + 1
		}
	}
	if len(s.Steps) > end+maxTail { // The completion repeats a long tail of timers and messages by itself.
		s.Steps = s.Steps[:end]
	}
	for _, t := range e.txns {
		for _, op := range t.ops[t.next:] {
			s.Steps = append(s.Steps, Step{Txn: t.number, Op: op})
		}
	}
	return s.renumbered()
}

// Textbook returns the steps that were taken in the notation of the textbooks, or "" if that cannot express them.
func (e *Execution) Textbook() string {
	if s := e.given; s.Shards > 1 || s.Buffered || s.ReadOnly || s.Skewed || s.Pipelined || len(e.txns) > wholeTraceTxns {
		return ""
	}
	var words []string
	ended := map[int]bool{}
	steps := e.Schedule().Steps
	for _, step := range steps[:min(len(e.taken), len(steps))] {
		op := step.Op
		switch {
		case step.Kind > StepAbort:
			return ""
		case step.Kind == StepAbort && e.all[step.Txn-1].Reason != txnproto.NoReason:
			continue // The controller has aborted it already.
		case ended[step.Txn]:
			return ""
		case step.Kind != StepOp:
			ended[step.Txn] = step.Kind != StepBegin
		case op.Kind == txnproto.Modify, isUndo(op), op.Try, op.Wait != txnproto.WaitBlock, op.Timeout != 0:
			return ""
		case op.Kind != txnproto.Scan && isAbsent(op.Key) != (op.Kind == txnproto.Insert): // There, only inserted rows are absent at first.
			return ""
		}
		words = append(words, step.String())
	}
	return strings.Join(words, " ")
}

// Transcript returns each step that was taken, with the calls that it has caused.
func (e *Execution) Transcript() (steps []Step, calls [][]string) {
	for i, step := range e.taken {
		end := len(e.callLog)
		if i+1 < len(e.taken) {
			end = e.taken[i+1].firstCall
		}
		var lines []string
		for j := step.firstCall; j < end; j++ {
			lines = append(lines, e.describeLogged(j)...)
		}
		steps, calls = append(steps, step.Step), append(calls, lines)
	}
	return steps, calls
}

// Waited returns the time that has passed in a step of the Transcript, which is 0 unless it is a StepTick.
func (e *Execution) Waited(step int) time.Duration { return e.taken[step].waited.Round(minTimeout) }

// A Decision is an answer of a controller, or an abort that it has asked for.
type Decision struct {
	Txn    int // as in Step
	Answer txnproto.Answer
}

// Decisions returns those so far, in order.
func (e *Execution) Decisions() (all []Decision) {
	for _, c := range e.callLog {
		if c.isAnswer() {
			i := slices.IndexFunc(e.txns, func(t *transaction) bool { return t.a != nil && t.a.ID == c.txn })
			all = append(all, Decision{i + 1, c.answer})
		}
	}
	return all
}

// SetsTimers reports whether a controller has set a timer.
func (e *Execution) SetsTimers() bool {
	return slices.ContainsFunc(e.Shards, func(s *Shard) bool { return len(s.timers) > 0 })
}
