package mockhost

import (
	"slices"

	"interleave/internal/base/userbug"
)

// An Enumeration is a depth-first search of all orders of the steps of some programs. A controller cannot be copied, so each
// order starts from the beginning. The search leaves out an order as soon as it reaches a known state, in which each
// controller has had the same calls and each transaction is as far.
//
// Messages arrive at once, and at most maxEarlyTicks timers expire while a transaction can run.
type Enumeration struct {
	// Programs has the operations. A transaction with a StepAbort there rolls back instead of committing, and one with
	// a StepBegin begins before all other steps.
	Programs Schedule
	// Steps are the kinds to choose from. Without StepDecide, the last vote decides a commit, and its end is a single step.
	Steps StepKinds
	// Aborts lets a client give up. An order has at most one such abort or leader change.
	Aborts bool
	// Unpruned also takes the orders that reach a known state. It serves to test the pruning.
	Unpruned bool

	path [][]Step // at each choice, the step of the current order and those still to be tried
	seen map[digest]bool
}

const maxEarlyTicks = 2

// Next advances to the next order, and reports whether there is one.
func (n *Enumeration) Next() bool {
	if n.seen == nil {
		n.seen = map[digest]bool{}
		return true
	}
	for len(n.path) > 0 && len(n.path[len(n.path)-1]) == 1 {
		n.path = n.path[:len(n.path)-1]
	}
	if len(n.path) == 0 {
		return false
	}
	n.path[len(n.path)-1] = n.path[len(n.path)-1][1:]
	return true
}

// RunNext takes the current order of an enumeration. If it has reached a known state, it leaves the execution incomplete and
// returns false.
func (e *Execution) RunNext(n *Enumeration) (complete bool, _ error) {
	e.start()
	for _, step := range n.Programs.Steps {
		if step.Kind == StepBegin {
			e.try(step)
		}
	}
	var faults, ticks int
	for depth := 0; e.failure == nil; depth++ {
		options := n.await(e, faults == 0, ticks < maxEarlyTicks)
		if depth == len(n.path) {
			state := e.state()
			state.add(uint64(faults), uint64(ticks))
			if n.seen[state] && !n.Unpruned {
				return false, e.failure
			}
			n.seen[state] = true
			if len(options) == 0 {
				break
			}
			n.path = append(n.path, options)
		}
		step := n.path[depth][0]
		if !slices.Contains(options, step) {
			panic(userbug.Nondeterministic("the same steps got other answers than before."))
		}
		if n.isFault(e, step) {
			faults++
		} else if step.Kind == StepTick {
			ticks++
		}
		e.try(step)
	}
	return true, e.complete()
}

// await returns the steps to choose from. While there are none, it advances the clock for those that wait.
func (n *Enumeration) await(e *Execution, withFaults, withTick bool) []Step {
	deadline := e.Loop.Now().Add(patience)
	for range maxEvents {
		if e.deliverAll(); e.Protocol.Sequenced { // Its epochs would multiply the orders.
			e.settle()
		}
		for _, t := range e.txns {
			if !n.Steps.Has(StepDecide) && t.a != nil && len(t.a.participants()) > 1 {
				e.try(Step{Kind: StepDecide, Txn: t.number})
			}
		}
		mayTick := e.failure == nil && e.Loop.Len() > 0 && e.Loop.NextAt() <= deadline && len(e.Stuck()) > 0
		options := n.options(e, withFaults)
		switch {
		case !slices.ContainsFunc(options, func(s Step) bool { return !n.isFault(e, s) }):
			if !mayTick {
				return nil
			}
			e.try(Step{Kind: StepTick})
		case mayTick && withTick:
			return append(options, Step{Kind: StepTick})
		default:
			return options
		}
	}
	return nil
}

func (n *Enumeration) options(e *Execution, withFaults bool) (options []Step) {
	offer := func(s Step) {
		if n.Steps.Has(s.Kind) && (withFaults || !n.isFault(e, s)) {
			options = append(options, s)
		}
	}
	for _, t := range e.txns {
		t.eachAllowed(0, func(s Step) {
			if n.isDistinct(t, s) {
				offer(s)
			}
		})
	}
	for _, shard := range e.Shards {
		if len(e.taken) > 0 {
			offer(Step{Kind: StepLeader, Shard: shard.id})
		}
	}
	return options
}

// isDistinct is false for a step that t must not take, or that only combines others.
func (n *Enumeration) isDistinct(t *transaction, s Step) bool {
	fine := n.Steps.Has(StepDecide)
	switch {
	case t.committing && n.rollsBack(t):
		return s.Kind == StepAbort
	case s.Kind == StepCommit:
		return !fine && t.hasAllVotes()
	case s.Kind == StepAbort && t.aborted(): // StepFinish needs a branch.
		return !fine || !t.a.isOpen()
	case s.Kind == StepAbort:
		return n.Aborts && !n.Steps.Has(StepAbandon)
	case s.Kind == StepAbandon:
		return n.Aborts
	case s.Kind == StepOp:
		return fine || !t.aborted()
	default:
		return true
	}
}

func (n *Enumeration) rollsBack(t *transaction) bool {
	return slices.Contains(n.Programs.Steps, Step{Kind: StepAbort, Txn: t.number})
}

func (n *Enumeration) isFault(e *Execution, s Step) bool {
	if s.Kind == StepAbort {
		t := e.txns[s.Txn-1]
		return !t.aborted() && !(t.committing && n.rollsBack(t))
	}
	return s.Kind == StepLeader || s.Kind == StepAbandon
}

// A digest stands for a series of numbers.
type digest uint64

func (d *digest) add(numbers ...uint64) {
	for _, n := range numbers {
		*d = (*d ^ digest(n) + 1) * 0x9e3779b97f4a7c15
		*d ^= *d >> 29
	}
}

func bits(flags ...bool) (n uint64) {
	for i, flag := range flags {
		if flag {
			n |= 1 << i
		}
	}
	return n
}

// state stands for all that decides how e goes on, and how its history is judged.
func (e *Execution) state() (d digest) {
	for _, s := range e.Shards {
		d.add(uint64(s.seen))
	}
	for _, t := range e.txns {
		d.add(uint64(t.next), uint64(len(t.buffer)), uint64(len(t.unanswered)), bits(t.committing, t.requested, t.told, t.unopposed))
		if a := t.a; a != nil {
			d.add(uint64(a.ID), uint64(a.TS), uint64(a.CommitTS), uint64(a.Outcome), uint64(a.Reason))
		}
	}
	return d
}
