package stepwise

import (
	"fmt"
	"math/big"
	"slices"

	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/sim/event"
	"interleave/txnproto"
)

// program is one transaction of a schedule. It looks at the clock, unlike the
// programs of workloads: an operation is submitted at its time or, when the one before
// it had to wait beyond that, at once.
type program struct {
	r      *execution
	client txnproto.ClientID
	txn    schedule.Txn
	ops    []int // its operations, as indexes in the schedule
	// startsAt is the operation, in ops, at whose time its client starts. It is 0 except under some systems.
	startsAt int

	// The attempt under way.
	id       txnproto.TxnID
	first    txnproto.TxnID // of its first attempt
	reached  int            // the furthest operation that any attempt has submitted; -1: none
	attempt  int
	next     int           // in ops
	at       int           // operation under way, as an index in the schedule; -1: none yet
	rest     []txnproto.Op // what is still to be done for it
	locals   *schedule.Workspace
	value    *big.Rat // what the operation under way writes or computes; nil: unknown
	saves    []programSave
	numbered int  // the operation whose number a step bears already
	waits    bool // what it asked for has to wait
	waitFrom event.Time
	lock     trace.Op // the lock asked for last, of those taken beforehand
	// sequencing: it waits for its place in the global order.
	sequencing bool
}

// programSave is what a savepoint keeps of a program's knowledge.
type programSave struct {
	name   string
	number int // for the session: the savepoint's place in the schedule
}

// Class implements txnproto.Program.
func (p *program) Class() txnproto.ClassID { return 0 }

// Start implements txnproto.Program.
func (p *program) Start(attempt int, _ bool) {
	p.attempt, p.next, p.at = attempt, 0, -1
	p.rest, p.saves = nil, nil
	p.locals = p.r.s.NewWorkspace()
	p.r.begun(p)
}

// Next implements txnproto.Program.
func (p *program) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	if last != nil {
		p.found(last)
	}
	for {
		if len(p.rest) > 0 {
			a.Op = p.rest[0]
			p.rest = p.rest[1:]
			return txnproto.StepOp
		}
		i := p.ops[p.next] // the last one ends the transaction
		if now := p.r.loop.Now(); now < p.r.at[i] {
			a.Think = p.r.at[i].Sub(now)
			return txnproto.StepThink
		}
		p.next++
		p.at = i
		if step, ok := p.begin(&p.r.s.Ops[i], a); ok {
			return step
		}
	}
}

// begin starts operation op. It reports false when that is all for now and no step of
// the session follows: p.rest may hold some.
func (p *program) begin(op *schedule.Op, a *txnproto.Action) (txnproto.Step, bool) {
	var undefined schedule.Item
	if p.value, undefined = p.locals.Apply(*op); undefined != "" {
		p.r.unseen(p, undefined)
	}
	switch op.Kind {
	case schedule.Compute:
		p.r.note(p, Step{Event: StepComputed, Result: schedule.NewItemValue("", p.value).Number(), value: p.value})
		return 0, false
	case schedule.Begin:
		if _, ok := p.r.controller.(txnproto.Beginner); ok {
			p.rest = []txnproto.Op{{Kind: txnproto.Begin}}
		}
		return 0, false
	case schedule.Read, schedule.Scan, schedule.Write, schedule.Insert, schedule.Delete:
		p.rest = p.r.operations(nil, op)
		if len(p.rest) == 0 {
			p.r.granted(p) // a range without items
		}
		if op.Kind.Writes() {
			p.rest[0].Value = p.r.workload.store(p.value)
		}
		return 0, false
	case schedule.Savepoint:
		p.r.mark(p)
		p.saves = append(p.saves, programSave{op.Savepoint, p.at})
		a.Savepoint = p.at
		return txnproto.StepSavepoint, true
	case schedule.RollbackTo:
		p.r.mark(p)
		s := &p.saves[p.savepoint(op.Savepoint)]
		p.saves = p.saves[:p.savepoint(op.Savepoint)+1]
		a.Savepoint = s.number
		return txnproto.StepRollbackTo, true
	case schedule.Release:
		p.r.mark(p)
		p.saves = p.saves[:p.savepoint(op.Savepoint)]
		return 0, false
	case schedule.Commit:
		return txnproto.StepCommit, true
	case schedule.Abort:
		return txnproto.StepRollback, true
	default:
		panic("stepwise: unknown operation of a schedule: " + op.Kind.String())
	}
}

// savepoint is the place of the newest savepoint of that name; the parser has seen to it.
func (p *program) savepoint(name string) int {
	for i := len(p.saves) - 1; i >= 0; i-- {
		if p.saves[i].name == name {
			return i
		}
	}
	panic("stepwise: no savepoint " + name)
}

// found takes what the operation under way has read.
func (p *program) found(res *txnproto.Result) {
	if p.at < 0 {
		return // a lock taken beforehand
	}
	op := &p.r.s.Ops[p.at]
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
			p.saw(row)
		}
	case op.Kind.Reads():
		p.saw(res.Row)
	}
}

func (p *program) saw(row txnproto.Row) {
	it := p.r.workload.items[row.Key]
	switch {
	case row.Skipped:
	case row.Exists:
		p.locals.Read(*p.operation(), it, p.r.workload.values[row.Value], row.Own)
	default:
		p.locals.NotFound(*p.operation(), it)
	}
	p.r.read(p, it, row)
}

// Declare implements txnproto.Declarer: for protocols that lock beforehand.
func (p *program) Declare(ops []txnproto.Op) []txnproto.Op {
	for _, i := range p.ops {
		ops = p.r.operations(ops, &p.r.s.Ops[i])
	}
	return ops
}

// Ahead implements txnproto.Foreteller: for protocols that release early.
func (p *program) Ahead(ops []txnproto.Op) []txnproto.Op {
	ops = append(ops, p.rest...)
	for _, i := range p.ops[p.next:] {
		if p.r.s.Ops[i].Kind == schedule.RollbackTo {
			ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo})
		}
		ops = p.r.operations(ops, &p.r.s.Ops[i])
	}
	return ops
}

// operations appends what op asks of the database.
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
			return to // nothing is named there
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
	case schedule.Delete:
		o.Kind = txnproto.Delete
	default:
		panic("stepwise: unknown operation of a schedule: " + op.Kind.String())
	}
	o.Key = r.workload.key(op.Item)
	return append(to, o)
}

// operation is the operation of the schedule under way, or nil.
func (p *program) operation() *schedule.Op {
	if p.at < 0 {
		return nil
	}
	return &p.r.s.Ops[p.at]
}

// unseen notes that an operation computes with an item of which its transaction has read
// no value.
func (r *execution) unseen(p *program, it schedule.Item) {
	note := fmt.Sprintf("%s writes an unknown value: %v has not read a value of %s.", r.s.Ops[p.at], p.txn, it)
	if op := p.operation(); op.Kind == schedule.Compute {
		note = fmt.Sprintf("%s is unknown: %v has not read or computed %s. If that is a constant, declare it as %[3]s=5 before the first operation.", op.Value, p.txn, it)
	}
	if !slices.Contains(r.out.Notes, note) {
		r.out.Notes = append(r.out.Notes, note)
	}
}
