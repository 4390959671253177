package mockhost

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// Run is one interleaving that Explore has tried.
type Run struct {
	*Driver
	Attempts []*Attempt // by program; Outcome says how each ended
	Schedule []int      // which program took each step

	moves []move
}

// RunError is the failure of one interleaving.
type RunError struct {
	Run Run
	Err error
}

// Error returns the steps of the run, and then the failure.
func (e *RunError) Error() string { return fmt.Sprintf("schedule %s: %v", e.Run.Trace(), e.Err) }

// Unwrap returns the failure without the steps.
func (e *RunError) Unwrap() error { return e.Err }

// Explore runs the programs in every interleaving of their steps: operations, the prepare
// on each shard that Protocol.Reads requires, and the finish. A program that waits takes no step;
// one that aborts is not retried. The clock advances to the next timer when all programs that have
// not ended wait, and, as a step of its own, while a prepare waits. visit sees each run at its
// end; its error, or that of a run in which programs wait for ever, ends the exploration. It
// returns the number of runs. The error is a *RunError, and so is the value of a panic during a run.
func Explore(c Config, programs [][]txnproto.Op, visit func(Run) error) (int, error) {
	var choices []choice
	for runs := 1; ; runs++ {
		e := newExplorer(c, programs)
		e.run(&choices)
		r := e.result()
		err := visit(r)
		if stuck := e.d.Stuck(); err == nil && len(stuck) > 0 {
			err = e.d.explainStuck(errors.New("blocked indefinitely: no transaction can run, and no timer ends a wait"))
		}
		if err == nil && e.d.Open() > 0 {
			err = fmt.Errorf("%d branches leaked", e.d.Open())
		}
		if err != nil {
			return runs, &RunError{Run: r, Err: err}
		}
		// On to the next path: the last choice that has another option takes it.
		for len(choices) > 0 && choices[len(choices)-1].taken == choices[len(choices)-1].of-1 {
			choices = choices[:len(choices)-1]
		}
		if len(choices) == 0 {
			return runs, nil
		}
		choices[len(choices)-1].taken++
	}
}

// Follow runs the programs in one order of steps: each entry of plan is the program that
// takes its next, if it has not ended and does not wait, NewLeader of a shard, or AwaitPrepares.
// What the plan leaves is done at the end, the first program's steps first.
func Follow(c Config, programs [][]txnproto.Op, plan []int) Run {
	e := newExplorer(c, programs)
	for _, x := range plan {
		switch {
		case x == AwaitPrepares:
			for _, r := range e.runners {
				if r.mayAwaitTimer() {
					e.take(move{program: r.index, kind: moveTimer})
				}
			}
		case x < 0:
			e.d.Shards[-x-1].ChangeLeader()
		case x < len(e.runners):
			if moves := e.runners[x].appendMoves(nil); len(moves) > 0 {
				e.take(moves[0])
			}
		}
	}
	for moves := e.awaitMoves(); len(moves) > 0; moves = e.awaitMoves() {
		e.take(moves[0])
	}
	return e.result()
}

// NewLeader is the step of a plan in which a shard gets a new leader.
func NewLeader(s txnproto.ShardID) int { return -1 - int(s) }

// AwaitPrepares is the step of a plan in which the clock advances for prepares that wait for a timer.
const AwaitPrepares = math.MinInt

// Trace returns the steps of the run. Transactions have the numbers of their TxnID, and shards
// count from 1, as in the checker's messages:
//
//	T1 read 3, T2 update 3, T2 prepare s2, T2 timer, T2 commit
func (r Run) Trace() string {
	steps := make([]string, len(r.moves))
	for i, m := range r.moves {
		var what string
		switch {
		case m.kind == movePrepare:
			what = "prepare " + m.shard.String()
		case m.kind == moveTimer:
			what = "timer"
		case m.kind == moveFinish:
			what = "commit"
		case m.op == RollBack:
			what = "rollback"
		default:
			what = describeOp(m.op.Kind, m.op.Key, m.op.End)
		}
		steps[i] = r.Attempts[m.program].ID.String() + " " + what
	}
	return strings.Join(steps, ", ")
}

type choice struct{ taken, of int }

type explorer struct {
	d       *Driver
	runners []*runner
	taken   []move
	moves   []move // reused by awaitMoves
}

func newExplorer(c Config, programs [][]txnproto.Op) *explorer {
	e := &explorer{d: NewDriver(c)}
	for i, ops := range programs {
		r := &runner{d: e.d, index: i, ops: ops, locks: e.d.lockSet(ops)}
		if !c.LateBegin {
			r.begin()
		}
		e.runners = append(e.runners, r)
	}
	return e
}

func (e *explorer) result() Run {
	r := Run{Driver: e.d, moves: e.taken, Schedule: make([]int, 0, len(e.taken))}
	for _, p := range e.runners {
		r.Attempts = append(r.Attempts, p.a)
	}
	for _, m := range e.taken {
		if m.kind != moveTimer {
			r.Schedule = append(r.Schedule, m.program)
		}
	}
	return r
}

// patience is how long a wait may last until a timer ends it.
const patience = time.Hour

// awaitMoves returns the steps that programs can take. While there are none but some programs
// wait, it advances the clock.
func (e *explorer) awaitMoves() []move {
	e.d.runTimers(patience, func() bool {
		e.moves = e.moves[:0]
		for _, r := range e.runners {
			e.moves = r.appendMoves(e.moves)
		}
		return len(e.moves) == 0 && len(e.d.Stuck()) > 0
	})
	return e.moves
}

// take takes a step, and lets what follows from it happen.
func (e *explorer) take(m move) {
	e.taken = append(e.taken, m)
	e.runners[m.program].take(&e.taken[len(e.taken)-1])
	e.d.rest()
}

// annotatePanic, if deferred, adds the steps and calls so far to a panic.
func (e *explorer) annotatePanic() {
	v := recover()
	if v == nil {
		return
	}
	var txns []txnproto.TxnID
	for _, r := range e.runners {
		if r.a != nil {
			txns = append(txns, r.a.ID)
		}
	}
	err, ok := v.(error)
	if traced, isTraced := errors.AsType[*tracedBug](err); isTraced {
		err = traced.bug // All calls follow.
	} else if !ok {
		err = fmt.Errorf("%v", v)
	}
	panic(&RunError{Run: e.result(), Err: e.d.withCalls(err, txns...)})
}

// run follows choices, and extends them with the first option wherever they end.
func (e *explorer) run(choices *[]choice) {
	defer e.annotatePanic()
	depth, preemptions, last := 0, 0, -1
	for moves := e.awaitMoves(); len(moves) > 0; moves = e.awaitMoves() {
		runnable := slices.ContainsFunc(moves, func(m move) bool { return m.program == last })
		for _, r := range e.runners {
			if r.mayAwaitTimer() {
				moves = append(moves, move{program: r.index, kind: moveTimer})
			}
		}
		if runnable && e.d.MaxPreemptions > 0 && preemptions == e.d.MaxPreemptions {
			moves = slices.DeleteFunc(moves, func(m move) bool { return m.program != last })
		}
		m := moves[0]
		if len(moves) > 1 {
			if depth == len(*choices) {
				*choices = append(*choices, choice{0, len(moves)})
			}
			if (*choices)[depth].taken >= len(moves) {
				panic(userbug.Nondeterministic("the same steps got other answers than before."))
			}
			m = moves[(*choices)[depth].taken]
			depth++
		}
		if runnable && m.program != last {
			preemptions++
		}
		last = m.program
		e.take(m)
	}
}
