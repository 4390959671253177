package mockhost

import (
	"slices"

	"interleave/internal/engine/commitpath"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// move is one step of an exploration.
type move struct {
	program int
	kind    moveKind
	shard   txnproto.ShardID // of movePrepare
	op      txnproto.Op      // of moveOp, once it is taken
}

type moveKind uint8

const (
	moveOp      moveKind = iota // the next operation, or what the protocol requires before the first
	movePrepare                 // the prepare on one shard
	moveTimer                   // the clock advances until a waiting prepare is answered
	moveFinish                  // the commit reaches all shards
)

// runner executes one program of an exploration, step by step.
type runner struct {
	d     *Driver
	index int
	a     *Attempt
	ops   []txnproto.Op
	next  int // in ops
	due   int // answers outstanding
	over  bool

	// Before the first operation.
	sequenced bool
	locks     []client.ShardLock

	// After the last.
	leaving    []*Shard // with the next step
	unprepared []txnproto.ShardID
	timerTaken bool // since the last prepare or vote
}

func (r *runner) begin() {
	r.a = r.d.Begin(txnproto.RequestID(r.index+1), nil)
	r.d.declare(r.a, r.ops)
}

// appendMoves appends the steps that r can take, other than moveTimer.
func (r *runner) appendMoves(moves []move) []move {
	switch {
	case r.over:
	case r.d.ParallelPrepare && len(r.unprepared) > 0:
		for _, id := range r.unprepared {
			moves = append(moves, move{program: r.index, kind: movePrepare, shard: id})
		}
	case r.due > 0:
	case r.next < len(r.ops):
		moves = append(moves, move{program: r.index, kind: moveOp})
	case len(r.unprepared) > 0:
		moves = append(moves, move{program: r.index, kind: movePrepare, shard: r.unprepared[0]})
	default:
		moves = append(moves, move{program: r.index, kind: moveFinish})
	}
	return moves
}

// mayAwaitTimer reports whether a timer might answer a prepare of r.
func (r *runner) mayAwaitTimer() bool {
	return !r.over && r.next == len(r.ops) && r.due > 0 && !r.timerTaken && r.d.Loop.Len() > 0
}

func (r *runner) take(m *move) {
	if r.a == nil {
		r.begin()
	}
	switch m.kind {
	case moveOp:
		r.issue(m)
	case movePrepare:
		if r.leave(); r.over {
			return
		}
		r.unprepared = slices.DeleteFunc(r.unprepared, func(id txnproto.ShardID) bool { return id == m.shard })
		r.due, r.timerTaken = r.due+1, false
		r.d.Shards[m.shard].Prepare(r.a, r.onVote)
	case moveTimer:
		r.timerTaken = true
		r.d.runTimers(aloneMax, func() bool { return r.timerTaken && !r.over })
	case moveFinish:
		r.over = true
		r.d.decide(r.a)
		r.leave()
		for _, id := range r.a.participants() {
			r.d.Shards[id].Finish(r.a, txnproto.Committed)
		}
	default:
		panic("controltest: unknown kind of move")
	}
}

// issue starts the next operation. It notes the operation in m first, in case the controller panics.
func (r *runner) issue(m *move) {
	d := r.d
	r.due = 1
	if !r.sequenced {
		if r.sequenced = true; d.claim(r.a, r.ops) {
			m.op = txnproto.Op{Kind: txnproto.Sequence}
			d.home(r.a, r.ops).Access(r.a, m.op, func(v txnproto.Answer) { r.goesOn(v) }, r.told)
			return
		}
	}
	if len(r.locks) > 0 {
		l := r.locks[0]
		r.locks, m.op = r.locks[1:], l.Op
		d.Shards[l.Shard].Access(r.a, l.Op, func(v txnproto.Answer) { r.goesOn(v) }, r.told)
		return
	}
	m.op = r.ops[r.next]
	if m.op == RollBack {
		r.a.Outcome = txnproto.Aborted
		r.told(txnproto.Constraint)
	} else {
		d.access(r.a, m.op, r.onResult, r.told)
	}
}

// leave ends the branches that skip the prepare.
func (r *runner) leave() {
	leaving := r.leaving
	r.leaving = nil
	for _, s := range leaving {
		s.leave(r.a)
	}
}

func (r *runner) told(reason txnproto.AbortReason) { r.goesOn(txnproto.Abort(reason)) }

// goesOn counts an answer, and ends the attempt on all shards if it is an abort.
func (r *runner) goesOn(v txnproto.Answer) bool {
	if r.over {
		return false
	}
	if _, r.over = v.Aborted(); !r.over {
		r.due--
		return true
	}
	for _, s := range r.d.Shards {
		s.Finish(r.a, txnproto.Aborted)
	}
	r.d.forgo(r.a)
	return false
}

func (r *runner) onResult(v txnproto.Answer) {
	if !r.goesOn(v) {
		return
	}
	r.next++
	ahead := r.ops[r.next:]
	r.d.grown(r.a, &r.ops[r.next-1], ahead, func(s *Shard) { s.Shrink(r.a, withoutRollBack(ahead)) })
	if len(ahead) == 0 {
		r.leaving = r.d.beginCommit(r.a)
		r.unprepared = r.a.participants()
	}
}

// onVote decides at the last vote, as a coordinator does. The finish is a step of its own.
func (r *runner) onVote(v txnproto.Answer) {
	r.timerTaken = false
	if !r.goesOn(v) || r.due > 0 || len(r.unprepared) > 0 {
		return
	}
	if reason := r.d.judge(r.a); reason != txnproto.NoReason {
		r.a.Outcome, r.a.Reason = txnproto.Aborted, reason
		r.told(reason)
		return
	}
	r.d.decide(r.a)
	r.over = r.a.path == commitpath.OneRound // its branches have finished
}
