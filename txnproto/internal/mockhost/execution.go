package mockhost

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/engine/commitpath"
	"interleave/txnproto"
)

// An Execution runs a Schedule. It skips each step that the engine could not take at that point, so any list of steps is
// a schedule. After the last, it completes the transactions in their order.
type Execution struct {
	*Driver
	protocol  *txnproto.Protocol
	given     Schedule
	txns      []*transaction // by Step.Txn, from 1
	taken     []takenStep
	lastOfTxn int // the index in taken of the latest step of a transaction

	// Skipped has the given steps that were impossible.
	Skipped []Step
	// Recovered counts the prepared branches that a new leader has taken over.
	Recovered int
}

type takenStep struct {
	Step
	firstCall int // in the driver's log
}

// NewExecution does not call the protocol yet. After a panic of Run or RunAtRandom, the execution has the steps so far.
func NewExecution(p *txnproto.Protocol, s Schedule) *Execution {
	e := &Execution{protocol: p, given: s}
	for _, step := range s.Steps {
		for len(e.txns) < step.Txn {
			e.txns = append(e.txns, &transaction{e: e, number: len(e.txns) + 1})
		}
		if step.Kind == StepOp {
			t := e.txns[step.Txn-1]
			t.ops = append(t.ops, step.Op)
		}
	}
	return e
}

func (e *Execution) start() {
	c := Config{Protocol: e.protocol, Shards: e.given.Shards, Keys: ScheduleKeys, DeclareReadOnly: e.given.ReadOnly}
	for k := range txnproto.Key(presentKeys) {
		c.Present = append(c.Present, k)
	}
	e.Driver = NewDriver(c)
	if e.given.Buffered {
		e.Protocol = commitpath.Buffered(e.Protocol)
	}
	e.rest() // The messages of the constructors must not be overtaken.
	// A sequencer's epochs end only when its messages have arrived.
	e.holdsMessages = !e.Protocol.Sequenced
}

// Run takes the steps of the schedule. Its error is a failure to end, or a breach of the controller's contract. The caller
// checks the history.
func (e *Execution) Run() error {
	e.start()
	for _, step := range e.given.Steps {
		if !e.try(step) {
			e.Skipped = append(e.Skipped, step)
		}
	}
	return e.complete()
}

// allows reports whether the engine could take a step now.
func (e *Execution) allows(s Step) bool {
	switch s.Kind {
	case StepLeader:
		return true
	case StepDeliver:
		return e.nextMessage(s) >= 0
	case StepTick:
		return e.Loop.Len() > 0
	default:
		return e.txns[s.Txn-1].allows(s)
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
	e.taken = append(e.taken, takenStep{s, len(e.callLog)})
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
		e.Loop.RunUntil(e.Loop.NextAt())
	default:
		e.lastOfTxn = len(e.taken) - 1
		e.txns[s.Txn-1].take(s)
	}
	e.rest()
	return true
}

// maxCompletionSteps ends timers and messages that go on for ever.
const maxCompletionSteps = 100_000

// complete ends all transactions without further faults or delays. Time passes only while all of them wait.
func (e *Execution) complete() error {
	deadline := e.Loop.Now().Add(patience)
	for range maxCompletionSteps {
		step, ok := e.nextToComplete()
		if !ok && len(e.Stuck()) > 0 && e.Loop.Len() > 0 && e.Loop.NextAt() <= deadline {
			step, ok = Step{Kind: StepTick}, true
		}
		if !ok {
			break
		}
		e.try(step)
	}
	switch {
	case len(e.Stuck()) > 0:
		return e.explainStuck(errors.New("blocked indefinitely: no transaction can run, and no timer ends a wait"))
	case len(e.held) > 0:
		return fmt.Errorf("the controllers still send messages after %d steps", maxCompletionSteps)
	case e.Open() > 0:
		return fmt.Errorf("%d branches leaked", e.Open())
	default:
		return e.checkDeadlocks()
	}
}

func (e *Execution) nextToComplete() (Step, bool) {
	if len(e.held) > 0 {
		return Step{Kind: StepDeliver, Shard: e.held[0].from, To: e.held[0].to}, true
	}
	for _, kind := range []StepKind{StepAbort, StepCommit, StepOp} {
		for _, t := range e.txns {
			if step := (Step{Kind: kind, Txn: t.number}); t.aborted() == (kind == StepAbort) && t.allows(step) {
				return step, true
			}
		}
	}
	return Step{}, false
}

// Length returns the number of steps taken.
func (e *Execution) Length() int { return len(e.taken) }

// Schedule returns a schedule with the same execution, whose transactions have the numbers of their attempts. It ends with
// the operations that were not reached, which a protocol can have seen in a declaration.
func (e *Execution) Schedule() Schedule {
	const maxTail = 20
	s := e.given
	s.Steps = nil
	for i, step := range e.taken {
		// The completion repeats a long tail of timers and messages by itself.
		if i > e.lastOfTxn+maxTail {
			break
		}
		s.Steps = append(s.Steps, step.Step)
	}
	for _, t := range e.txns {
		for _, op := range t.ops[t.next:] {
			s.Steps = append(s.Steps, Step{Txn: t.number, Op: op})
		}
	}
	return s.renumbered()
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
			if c := &e.callLog[j]; c.kind != callInstall || !e.finishFollows(j) {
				lines = append(lines, e.describeCall(c))
			}
		}
		steps, calls = append(steps, step.Step), append(calls, lines)
	}
	return steps, calls
}

// A Decision is an answer of a controller, or an abort that it has asked for.
type Decision struct {
	Txn    int // as in Step
	Answer txnproto.Answer
}

// Decisions returns those so far, in order.
func (e *Execution) Decisions() (all []Decision) {
	for _, c := range e.callLog {
		if c.kind == callAccess || c.kind == callPrepare || c.kind == callResolve || c.kind == callKill {
			i := slices.IndexFunc(e.txns, func(t *transaction) bool { return t.a != nil && t.a.ID == c.txn })
			all = append(all, Decision{i + 1, c.answer})
		}
	}
	return all
}
