package stepwise

import (
	"math/big"
	"slices"

	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// workload is the database and the programs of a schedule. The items are the
// keys from 0 up, in the order of ranges: nothing lies between two that the schedule
// does not name. It implements txnproto.Workload and txnproto.Sparse.
type workload struct {
	r       *execution
	items   []schedule.Item
	initial []txnproto.Value // by key
	absent  []bool           // by key
	// placeholders are the items that only give an empty range a key to read. They never have a row.
	placeholders []schedule.Item
	// values are those of all versions. A row holds an index, so that values can be fractions.
	// The first is nil: unknown.
	values []*big.Rat
}

// store returns what a row holds for v.
func (w *workload) store(v *big.Rat) txnproto.Value {
	w.values = append(w.values, v)
	return txnproto.Value(len(w.values) - 1)
}

// value describes a row.
func (w *workload) value(row txnproto.Row, it schedule.Item) schedule.ItemValue {
	switch {
	case row.Skipped:
		return schedule.ItemValue{Item: it, State: stateSkipped}
	case !row.Exists:
		return schedule.ItemValue{Item: it, State: stateAbsent}
	default:
		return schedule.NewItemValue(it, w.values[row.Value])
	}
}

// newWorkload places the items. An item whose first change is an insert holds
// no row before, unless it has an initial value; every other does.
func newWorkload(r *execution) *workload {
	w := &workload{r: r, items: r.s.Items(), values: []*big.Rat{nil}}
	for _, op := range r.s.Ops {
		if lo, hi := w.span(op.Item, op.End); op.Kind == schedule.Scan && lo == hi && readsEmptyRanges(r.protocol.Name) {
			w.items, w.placeholders = slices.Insert(w.items, int(lo), op.Item), append(w.placeholders, op.Item)
		}
	}
	for _, it := range w.items {
		value, given := txnproto.Value(0), false
		for _, in := range r.s.Initial {
			if in.Item == it {
				value, given = w.store(big.NewRat(in.Value, 1)), true
			}
		}
		first := slices.IndexFunc(r.s.Ops, func(op schedule.Op) bool { return op.Kind.Writes() && op.Item == it })
		w.initial = append(w.initial, value)
		w.absent = append(w.absent, !given && (first >= 0 && r.s.Ops[first].Kind == schedule.Insert || slices.Contains(w.placeholders, it)))
	}
	return w
}

// span is the keys of a range of items, lo included, hi not.
func (w *workload) span(from, to schedule.Item) (lo, hi txnproto.Key) {
	i, _ := slices.BinarySearchFunc(w.items, from, schedule.CompareItems)
	j, in := slices.BinarySearchFunc(w.items, to, schedule.CompareItems)
	if in {
		j++
	}
	return txnproto.Key(i), txnproto.Key(j)
}

// key is an item's key. REQUIRES: the schedule names it outside of a range's ends.
func (w *workload) key(it schedule.Item) txnproto.Key {
	k, _ := w.span(it, it)
	return k
}

// name is what a key is called; what lies past the last is the end.
func (w *workload) name(k txnproto.Key) string {
	if w.isGap(k) {
		return endOfKeys
	}
	return string(w.items[k])
}

// isGap reports whether k stands for the gap after the last item.
func (w *workload) isGap(k txnproto.Key) bool { return uint64(k) >= uint64(len(w.items)) }

func (w *workload) Classes() []string                     { return []string{"schedule"} }
func (w *workload) InitialKeys() uint64                   { return uint64(len(w.items)) }
func (w *workload) Initial(k txnproto.Key) txnproto.Value { return w.initial[k] }
func (w *workload) ValueBytes() int                       { return 8 }
func (w *workload) Check(txnproto.View) error             { return nil }

// From implements txnproto.Sparse.
func (w *workload) From(k txnproto.Key) (txnproto.Key, bool) {
	for k < txnproto.Key(len(w.absent)) && w.absent[k] {
		k++
	}
	return k, k < txnproto.Key(len(w.absent))
}

// Generator returns the client's one program.
func (w *workload) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return source{w.r.programs[c]}
}

type source struct{ p *program }

func (s source) Next(txnproto.Program) txnproto.Program { return s.p }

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
