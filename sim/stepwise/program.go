package stepwise

import (
	"fmt"
	"math/big"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// A program is one transaction of a schedule, as its client runs it.
//
// Unlike the programs of workloads, it reads the clock. Next sleeps until an operation is due, and then turns it into
// requests. If an earlier operation was blocked beyond that time, it does so at once. A restart runs the same
// operations again.
//
// An operation is identified by its index in the schedule, and -1 stands for none.
type program struct {
	r      *execution
	client txnproto.ClientID
	txn    schedule.Txn
	ops    []int // its operations
	// startsAt is the position in ops of the operation at whose time the client starts. It is 0 except under some systems.
	startsAt int
	first    txnproto.TxnID // its first attempt
	furthest int            // the last operation for which any attempt has a step

	// The remaining fields describe the current attempt.
	id         txnproto.TxnID
	attempt    int // from 1
	locals     *schedule.Workspace
	savepoints []savepoint // oldest first

	next     int           // the position in ops of the next operation
	current  int           // the operation in progress
	requests []txnproto.Op // those of the current operation that have not been sent
	value    *big.Rat      // that the current operation writes or computes, or nil if it is unknown
	lock     trace.Op      // the predeclared lock that was requested last

	lastRecorded int // the operation of its latest step
	// blocked is set while its request waits. blockedAt is when that wait began, or -1.
	blocked   bool
	blockedAt event.Time
	// sequencing is set while it waits for its position in the global order.
	sequencing bool
}

// savepoint is one that a program has set and not released.
type savepoint struct {
	name   string
	number int // its index in the schedule, by which the client identifies it
}

// Class implements txnproto.Program.
func (p *program) Class() txnproto.ClassID { return 0 }

// Start implements txnproto.Program.
func (p *program) Start(attempt int, _ bool) {
	p.attempt = attempt
	p.next, p.current = 0, -1
	p.requests, p.savepoints = nil, nil
	p.locals = p.r.input.NewWorkspace()
	p.r.recordBegin(p)
}

// Next implements txnproto.Program.
func (p *program) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	if last != nil {
		p.receive(last)
	}
	for {
		if len(p.requests) > 0 {
			a.Op = p.requests[0]
			p.requests = p.requests[1:]
			return txnproto.StepOp
		}
		i := p.ops[p.next] // the last one ends the transaction
		if now := p.r.loop.Now(); now < p.r.submitAt[i] {
			a.Think = p.r.submitAt[i].Sub(now)
			return txnproto.StepThink
		}
		p.next++
		p.current = i
		if step, ok := p.submit(&p.r.input.Ops[i], a); ok {
			return step
		}
	}
}

// submit starts an operation. It returns the step that the client is to take, or false if the operation is local or
// consists of p.requests.
func (p *program) submit(op *schedule.Op, a *txnproto.Action) (txnproto.Step, bool) {
	var undefined schedule.Item
	p.value, undefined = p.locals.Apply(*op)
	if undefined != "" {
		p.r.noteUndefined(p, undefined)
	}
	switch op.Kind {
	case schedule.Compute:
		p.r.record(p, Step{Event: StepComputed, Result: schedule.NewItemValue("", p.value).Number(), value: p.value})
		return 0, false
	case schedule.Begin:
		if _, ok := txnproto.As[txnproto.Beginner](p.r.controller); ok {
			p.requests = []txnproto.Op{{Kind: txnproto.Begin}}
		}
		return 0, false
	case schedule.Read, schedule.Scan, schedule.Write, schedule.Insert, schedule.Delete:
		p.requests = p.r.operations(nil, op)
		if len(p.requests) == 0 {
			p.r.record(p, Step{Event: StepGranted}) // a range without items
		}
		if op.Kind.Writes() {
			p.requests[0].Value = p.r.workload.store(p.value)
		}
		return 0, false
	case schedule.Savepoint:
		p.r.record(p, Step{Event: StepMarked})
		p.savepoints = append(p.savepoints, savepoint{op.Savepoint, p.current})
		a.Savepoint = p.current
		return txnproto.StepSavepoint, true
	case schedule.RollbackTo:
		at := p.savepointIndex(op.Savepoint)
		p.r.record(p, Step{Event: StepMarked, savepoint: p.savepoints[at].number})
		p.savepoints = p.savepoints[:at+1]
		a.Savepoint = p.savepoints[at].number
		return txnproto.StepRollbackTo, true
	case schedule.Release:
		p.r.record(p, Step{Event: StepMarked})
		p.savepoints = p.savepoints[:p.savepointIndex(op.Savepoint)]
		return 0, false
	case schedule.Commit:
		return txnproto.StepCommit, true
	case schedule.Abort:
		return txnproto.StepRollback, true
	default:
		panic("stepwise: unknown operation of a schedule: " + op.Kind.String())
	}
}

// savepointIndex returns the index of the newest savepoint of that name. The parser has checked that there is one.
func (p *program) savepointIndex(name string) int {
	for i := len(p.savepoints) - 1; i >= 0; i-- {
		if p.savepoints[i].name == name {
			return i
		}
	}
	panic("stepwise: no savepoint " + name)
}

// receive handles the result of a request.
func (p *program) receive(res *txnproto.Result) {
	if p.current < 0 {
		return // a predeclared lock
	}
	op := &p.r.input.Ops[p.current]
	switch {
	case op.Kind == schedule.Scan && op.Lock != schedule.ForUpdate:
		lo, hi := p.r.workload.span(op.Item, op.End)
		for k := lo; k < hi; k++ {
			row := txnproto.Row{Key: k}
			for i := range res.Rows {
				if res.Rows[i].Key == k {
					row = res.Rows[i]
				}
			}
			p.receiveRow(row)
		}
	case op.Kind.Reads():
		p.receiveRow(res.Row)
	}
}

func (p *program) receiveRow(row txnproto.Row) {
	it := p.r.workload.items[row.Key]
	switch {
	case row.Skipped:
	case row.Exists:
		p.locals.Read(*p.operation(), it, p.r.workload.values[row.Value], row.Own)
	default:
		p.locals.NotFound(*p.operation(), it)
	}
	p.r.recordRead(p, it, row)
}

// Declare implements txnproto.Declarer, for protocols that need predeclared access sets.
func (p *program) Declare(ops []txnproto.Op) []txnproto.Op {
	for _, i := range p.ops {
		ops = p.r.operations(ops, &p.r.input.Ops[i])
	}
	return ops
}

// Ahead implements txnproto.Foreteller, for protocols that release locks early.
func (p *program) Ahead(ops []txnproto.Op) []txnproto.Op {
	ops = append(ops, p.requests...)
	for _, i := range p.ops[p.next:] {
		if p.r.input.Ops[i].Kind == schedule.RollbackTo {
			ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo})
		}
		ops = p.r.operations(ops, &p.r.input.Ops[i])
	}
	return ops
}

// operations appends the requests of an operation.
func (r *execution) operations(to []txnproto.Op, op *schedule.Op) []txnproto.Op {
	o := txnproto.Op{}
	switch op.Wait {
	case schedule.Wait:
	case schedule.NoWait:
		o.Wait = txnproto.WaitNot
	case schedule.SkipLocked:
		o.Wait = txnproto.WaitSkip
	case schedule.WaitFor:
		o.Timeout = op.Timeout
	default:
		panic("stepwise: unknown wait clause")
	}
	switch op.Kind {
	case schedule.Begin, schedule.Savepoint, schedule.RollbackTo, schedule.Release, schedule.Commit, schedule.Abort, schedule.Compute:
		return to
	case schedule.Scan:
		lo, hi := r.workload.span(op.Item, op.End)
		if op.Lock == schedule.ForUpdate {
			o.Kind = txnproto.ReadForUpdate
			for o.Key = lo; o.Key < hi; o.Key++ {
				to = append(to, o)
			}
			return to
		}
		o.Kind, o.Key, o.End = txnproto.Scan, lo, hi
		if lo == hi {
			return to // the range has no items
		}
		return append(to, o)
	case schedule.Read:
		o.Kind = txnproto.Read
		if op.Lock == schedule.ForUpdate {
			o.Kind = txnproto.ReadForUpdate
		}
	case schedule.Write:
		o.Kind = txnproto.Write
	case schedule.Insert:
		o.Kind = txnproto.Insert
		if r.writesInPlace() { // the classification has no duplicate keys
			o.Kind = txnproto.Write
		}
	case schedule.Delete:
		o.Kind = txnproto.Delete
	default:
		panic("stepwise: unknown operation of a schedule: " + op.Kind.String())
	}
	o.Key = r.workload.key(op.Item)
	return append(to, o)
}

// operation returns the operation in progress, or nil.
func (p *program) operation() *schedule.Op {
	if p.current < 0 {
		return nil
	}
	return &p.r.input.Ops[p.current]
}

// noteUndefined adds a note that the current operation uses an item that its transaction has not read.
func (r *execution) noteUndefined(p *program, it schedule.Item) {
	note := fmt.Sprintf("%s writes an unknown value: %v has not read a value of %s.", r.input.Ops[p.current], p.txn, it)
	if op := p.operation(); op.Kind == schedule.Compute {
		note = fmt.Sprintf("%s is unknown: %v has not read or computed %s. If that is a constant, declare it as %[3]s=5 before the first operation.", op.Value, p.txn, it)
	}
	if !slices.Contains(r.result.Notes, note) {
		r.result.Notes = append(r.result.Notes, note)
	}
}
