package textbook

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strconv"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// txn is a transaction of the schedule.
type txn struct {
	name   schedule.Txn
	ts     uint64
	status trace.Status
	locals *schedule.Workspace
	// pending are the indexes of its operations that have arrived and are not decided. While it is delayed, the
	// first of them waits, and wait says for whom.
	pending    []int
	wait       schedule.WaitEdge
	savepoints []int // indexes of operations
}

// scheduler runs one schedule.
//
// Invariant: a transaction is in delayed exactly if its status is blocked.
type scheduler struct {
	rules
	s       *schedule.Schedule
	opt     Options
	out     *Result
	txns    []*txn
	items   []*item
	delayed []*txn   // in order of arrival
	woken   []*txn   // their next operation is to be submitted
	shown   []string // by item: its state as last explained

	notedDirtyWrite bool
}

func newScheduler(r rules, s *schedule.Schedule, opt Options) *scheduler {
	c := &scheduler{rules: r, s: s, opt: opt, out: &Result{Protocol: r.name, Algorithm: r.algorithm, Trace: []trace.Step{}, schedule: s}}
	c.out.Waits.Edges = []schedule.WaitEdge{}
	for _, name := range s.Txns() {
		c.txns = append(c.txns, &txn{name: name, ts: s.Timestamp(name), status: trace.StatusActive, locals: s.NewWorkspace()})
	}
	for _, name := range s.Items() {
		c.items = append(c.items, initialItem(s, name))
	}
	if note := trace.OmitsStates(len(s.Ops), len(c.items), len(c.txns)); opt.State && note != "" {
		c.opt.State = false
		c.note(note)
	}
	c.shown = make([]string, len(c.items))
	return c
}

// initialItem returns an item before the schedule. It exists, unless it has no value and its first write is an insert.
func initialItem(s *schedule.Schedule, name schedule.Item) *item {
	v := &version{}
	if i := slices.IndexFunc(s.InitialTimestamps, func(t schedule.ItemTimestamps) bool { return t.Item == name }); i >= 0 {
		v.rts, v.wts = s.InitialTimestamps[i].Read, s.InitialTimestamps[i].Write
	}
	if i := slices.IndexFunc(s.Initial, func(in schedule.Initial) bool { return in.Item == name }); i >= 0 {
		v.value = big.NewRat(s.Initial[i].Value, 1)
	} else if i := slices.IndexFunc(s.Ops, func(op schedule.Op) bool { return op.Kind.Writes() && op.Item == name }); i >= 0 {
		v.absent = s.Ops[i].Kind == schedule.Insert
	}
	return &item{name: name, versions: []*version{v}, rts: v.rts, wts: v.wts}
}

func (c *scheduler) run() *Result {
	initial := c.state()
	for i, op := range c.s.Ops {
		t := c.txn(op.Txn)
		if t.pending = append(t.pending, i); t.status == trace.StatusBlocked {
			c.record(c.step(i, trace.Deferred, false))
			continue
		}
		c.submit(t, false)
		for len(c.woken) > 0 {
			t, c.woken = c.woken[0], c.woken[1:]
			c.submit(t, true)
			// All the delayed operations are retried before any of the deferred ones behind them.
			if len(t.pending) > 0 && t.status != trace.StatusBlocked {
				c.woken = append(c.woken, t)
			}
		}
	}
	c.out.Final = c.state()
	for _, t := range c.txns {
		c.out.Final.Transactions = append(c.out.Final.Transactions, trace.TxnState{Txn: t.name, Status: t.status, Timestamp: t.ts})
	}
	c.out.Stuck = schedule.NewWaitsFor(c.out.Final.Waits).Cycle != nil
	trace.Complete(c.out.Trace, initial, c.s.Timestamp)
	return c.out
}

func (c *scheduler) txn(name schedule.Txn) *txn {
	return c.txns[slices.IndexFunc(c.txns, func(t *txn) bool { return t.name == name })]
}

func (c *scheduler) step(i int, d trace.Decision, resumed bool) trace.Step {
	op := c.s.Ops[i]
	step := trace.Step{Number: i + 1, Txn: op.Txn, Attempt: 1, Op: trace.OpOf(op), Decision: d, Resumed: resumed}
	if !resumed {
		step.Label = strconv.Itoa(i + 1)
	}
	return step
}

// submit decides t's first pending operation.
func (c *scheduler) submit(t *txn, resumed bool) {
	i := t.pending[0]
	op, step := c.s.Ops[i], c.step(i, trace.Done, resumed)
	var undone []undoneWrite
	switch {
	case t.status == trace.StatusAborted:
		step.Decision = trace.NotRun
	case op.Kind.Reads(), op.Kind.Writes():
		undone = c.access(t, i, &step)
	case op.Kind == schedule.Commit:
		c.commit(t, &step)
	case op.Kind == schedule.Abort:
		step.Decision, t.status = trace.RolledBack, trace.StatusRolledBack
		undone = c.rollBack(t, 0, &step)
	default:
		undone = c.local(t, i, &step)
	}
	if step.Decision != trace.Blocked {
		t.pending = t.pending[1:]
	}
	c.record(step)
	c.cascade(undone)
}

// local performs an operation that the rules do not decide.
func (c *scheduler) local(t *txn, i int, step *trace.Step) []undoneWrite {
	op := c.s.Ops[i]
	value, _ := t.locals.Apply(op)
	named := len(t.savepoints) - 1
	for named >= 0 && c.s.Ops[t.savepoints[named]].Savepoint != op.Savepoint {
		named--
	}
	switch op.Kind {
	case schedule.Begin:
		step.Decision, step.Timestamp, step.FirstTimestamp = trace.Begun, t.ts, t.ts
	case schedule.Compute:
		if step.Decision = trace.Computed; value != nil {
			step.Result = trace.Ref(schedule.NewItemValue(op.Variable, value))
		}
	case schedule.Savepoint:
		t.savepoints = append(t.savepoints, i)
	case schedule.Release:
		t.savepoints = t.savepoints[:named]
	case schedule.RollbackTo:
		t.savepoints = t.savepoints[:named+1]
		return c.rollBack(t, t.savepoints[named], step)
	default:
		panic("textbook: not a local operation: " + op.String())
	}
	return nil
}

// access decides a read or a write. A range read is delayed as a whole.
func (c *scheduler) access(t *txn, i int, step *trace.Step) []undoneWrite {
	op, verdict := c.s.Ops[i], accepted
	var items []*item
	for _, x := range c.items {
		if schedule.CompareItems(op.Item, x.name) <= 0 && schedule.CompareItems(x.name, cmp.Or(op.End, op.Item)) <= 0 {
			items = append(items, x)
			if r := c.decide(t, x, op.Kind.Writes()); verdict.decision == trace.Granted || verdict.decision == trace.Blocked && r.decision == trace.Aborted {
				verdict = r
			}
		}
	}
	step.Decision, step.Reason = verdict.decision, verdict.reason
	switch {
	case verdict.decision == trace.Aborted:
		for _, x := range items { // a range read has by now read the items before the one that rejects it
			if c.decide(t, x, op.Kind.Writes()).decision != trace.Granted {
				break
			}
			c.read(t, x, step)
		}
		t.status, step.Reads = trace.StatusAborted, nil
		return c.rollBack(t, 0, step)
	case verdict.decision == trace.Blocked:
		c.delay(t, step)
	case op.Kind.Writes():
		if value, _ := t.locals.Apply(op); verdict.decision == trace.Granted {
			c.noteDirtyWrite(t, items[0], step)
			c.write(items[0], &version{writer: t, op: i, value: value, absent: op.Kind == schedule.Delete, wts: t.ts, rts: t.ts}, step)
		}
	default:
		for _, x := range items {
			if v := c.read(t, x, step); v.absent {
				t.locals.NotFound(op, x.name)
			} else {
				t.locals.Read(op, x.name, v.value, v.writer == t)
			}
		}
	}
	return nil
}

// noteDirtyWrite points out the first write over an uncommitted one, on which courses with commit bits disagree.
func (c *scheduler) noteDirtyWrite(t *txn, x *item, step *trace.Step) {
	if c.commitBits && x.dirtyFor(t) && !c.notedDirtyWrite {
		c.notedDirtyWrite = true
		c.note(fmt.Sprintf("Some courses delay %s until %v ends, as to-strict does.", step.Op.Text, x.latest().writer.name))
	}
}

func (c *scheduler) delay(t *txn, step *trace.Step) {
	t.status, c.delayed = trace.StatusBlocked, append(c.delayed, t)
	t.wait = schedule.WaitEdge{From: t.name, To: step.Reason.Blockers[0].Txn, Over: string(step.Reason.Item)}
	edges := c.waits()
	if step.Reason.Cycle = trace.CycleThrough(t.name, edges); len(edges) > len(c.out.Waits.Edges) {
		c.out.Waits = schedule.NewWaitsFor(edges)
	}
}

func (c *scheduler) waits() (edges []schedule.WaitEdge) {
	for _, t := range c.delayed {
		edges = append(edges, t.wait)
	}
	return edges
}

// wake schedules a retry of each delayed operation whose item has a committed value again, or whose writer has
// ended. The first case matters when a younger write has replaced the one that the operation waited for.
func (c *scheduler) wake(ended *txn) {
	c.delayed = slices.DeleteFunc(c.delayed, func(t *txn) bool {
		x := c.items[slices.IndexFunc(c.items, func(x *item) bool { return string(x.name) == t.wait.Over })]
		if t.wait.To != ended.name && !x.latest().committed() {
			return false
		}
		t.status, c.woken = trace.StatusActive, append(c.woken, t)
		return true
	})
}

// commit sets the commit bit of an item only if t's write is still its current value.
func (c *scheduler) commit(t *txn, step *trace.Step) {
	step.Decision, t.status = trace.Committed, trace.StatusCommitted
	for _, x := range c.items {
		if c.commitBits && x.latest().writer == t {
			step.Sets = append(step.Sets, x.commitBit())
		}
	}
	c.wake(t)
}

// undoneWrite is a version that a rollback has removed.
type undoneWrite struct {
	item schedule.Item
	*version
}

// rollBack undoes t's writes from the operation at index from on.
func (c *scheduler) rollBack(t *txn, from int, step *trace.Step) (undone []undoneWrite) {
	for _, x := range c.items {
		for _, v := range c.undo(t, x, from, step) {
			undone = append(undone, undoneWrite{x.name, v})
		}
	}
	c.wake(t)
	return undone
}

// cascade rolls back the readers of undone writes, and then theirs. Single-version rules only note such a read,
// because textbooks treat recoverability apart from them.
func (c *scheduler) cascade(undone []undoneWrite) {
	var reported []*txn
	for ; len(undone) > 0; undone = undone[1:] {
		w := undone[0]
		for _, t := range w.readers {
			if t == w.writer || t.status == trace.StatusAborted || t.status == trace.StatusRolledBack || slices.Contains(reported, t) {
				continue
			}
			reported = append(reported, t)
			step := trace.Step{
				Txn: t.name, Attempt: 1, Op: trace.OpOf(schedule.Op{Kind: schedule.Abort, Txn: t.name}), Decision: trace.Unrecoverable,
				Reason: trace.Reason{Kind: trace.CauseOf(txnproto.Cascade), Item: w.item, By: trace.Ref(w.writer.name)},
			}
			switch read := fmt.Sprintf("%v has read %s from %v, whose write is rolled back.", t.name, w.item, w.writer.name); {
			case !c.multiversion && t.status == trace.StatusCommitted:
				c.note(fmt.Sprintf("%s %v has already committed, so the schedule is not recoverable.", read, t.name))
			case !c.multiversion:
				c.note(fmt.Sprintf("%s A cascading rollback would also abort %v; these rules do not include one.", read, t.name))
			case t.status == trace.StatusCommitted:
				c.record(step)
			default:
				step.Decision, t.status = trace.Aborted, trace.StatusAborted
				undone = append(undone, c.rollBack(t, 0, &step)...)
				c.record(step)
			}
		}
	}
}

func (c *scheduler) state() *trace.State {
	s := &trace.State{Transactions: []trace.TxnState{}, Waits: c.waits()}
	for _, x := range c.items {
		s.Items = append(s.Items, c.rules.state(x))
	}
	return s
}

func (c *scheduler) record(step trace.Step) {
	if c.opt.State {
		step.State = c.state()
	}
	for i := 0; c.opt.Explain && i < len(c.items); i++ {
		if text := c.rules.state(c.items[i]).String(); text != c.shown[i] {
			c.shown[i], step.Explanation = text, append(step.Explanation, text)
		}
	}
	c.out.Trace = append(c.out.Trace, step)
}

func (c *scheduler) note(text string) {
	if !slices.Contains(c.out.Notes, text) {
		c.out.Notes = append(c.out.Notes, text)
	}
}
