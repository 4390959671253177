package stepwise

import (
	"fmt"
	"math/big"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/schedule"
)

// performedOp is an operation that was performed, with the values that it read or wrote.
type performedOp struct {
	op    schedule.Op
	index int // in the input, or -1 if it has no such operation
	txn   int // client
	reads []ItemRead
	value *big.Rat // written
}

// deriveExecuted looks for a single-version schedule that is view equivalent to the run, and classifies it.
//
// It tries two placements of the writes: where they were granted, and at the commits that installed them. Under
// locking the first is preferred, because no other transaction can access an item once its write is granted. It is
// also preferred if the writes are in place. Under other protocols the second is.
func (r *execution) deriveExecuted(view txnproto.View) {
	last := make([]int, len(r.workload.items)) // the client that has written the final value of each key
	for k := range last {
		last[k] = fromInitial
		if v := view.Get(txnproto.Key(k)).Version; v != 0 {
			last[k] = int(r.owner[r.writers[client.ReadVersion{Key: txnproto.Key(k), Version: v}]].client)
		}
	}
	done := r.performed()
	if d, x := r.readOfRetriedAttempt(done); x != nil {
		r.result.Notes = append(r.result.Notes, fmt.Sprintf(
			"Not classified: %v read %s from an aborted attempt of %s, so the final attempts do not form a schedule. The isolation check still applies.",
			d.op.Txn, x.Item, x.From))
		return
	}
	initial := slices.DeleteFunc(slices.Clone(r.input.Initial), func(in schedule.Initial) bool { return !slices.Contains(r.workload.items, in.Item) })
	if len(initial) < len(r.input.Initial) || r.input.HasComputation() {
		for i := range done { // their variables and constants are left out
			done[i].op.Value, done[i].op.Variable = nil, ""
			if k := done[i].op.Kind; k == schedule.Write || k == schedule.Insert { // not the abort of a refused insert
				done[i].op.Value = constant(done[i].value)
			}
		}
	}
	placements := []bool{true, false} // whether the writes are at the commits
	if r.protocol.Family == txnproto.FamilyLocking || execmode.Of(r.protocol).NeedsAccessSet() || r.writesInPlace() {
		placements = []bool{false, true}
	}
	for _, deferred := range placements {
		ops := done
		if deferred {
			ops = r.withWritesAtCommit(done)
		}
		if !r.isViewEquivalent(ops, last) {
			continue
		}
		plain := make([]schedule.Op, len(ops))
		for i := range ops {
			plain[i] = ops[i].op
		}
		s, err := schedule.New(initial, plain)
		if err != nil {
			panic("stepwise: the executed operations are not a valid schedule: " + err.Error())
		}
		s.Timestamps = r.stamps.executed()
		if r.stamps.initialWTS != nil {
			s.InitialTimestamps = r.input.InitialTimestamps
		}
		r.result.Executed, r.result.ExecutedText = s, s.String()
		r.result.Deferred = deferred
		r.result.AsWritten = isSameOrder(plain, r.input.Ops)
		r.result.Class = schedule.Classify(s, schedule.Options{MaxOrders: 4})
		return
	}
	r.result.Notes = append(r.result.Notes,
		"Not classified: this is a multiversion schedule (a transaction read or wrote a version other than the latest). The isolation check still applies.")
}

// isSameOrder reports whether the executed operations are the written ones, apart from values and local computations.
func isSameOrder(executed, written []schedule.Op) bool {
	written = slices.DeleteFunc(slices.Clone(written), func(op schedule.Op) bool { return op.Kind == schedule.Compute })
	return slices.EqualFunc(executed, written, func(a, b schedule.Op) bool {
		return a.Txn == b.Txn && a.Kind == b.Kind && a.Item == b.Item && a.End == b.End
	})
}

// constant returns an expression for v, or nil if v is unknown or has too many digits.
func constant(v *big.Rat) schedule.Expr {
	s, err := schedule.Parse("w1(x=" + schedule.NewItemValue("", v).Number() + ")")
	if err != nil {
		return nil
	}
	return s.Ops[0].Value
}

// readOfRetriedAttempt returns the first read of a write by an attempt that was later restarted, with its
// operation, or nil.
func (r *execution) readOfRetriedAttempt(done []performedOp) (*performedOp, *ItemRead) {
	for i := range done {
		for j := range done[i].reads {
			if x := &done[i].reads[j]; x.attempt != 0 && x.attempt != r.owner[x.attempt].id {
				return &done[i], x
			}
		}
	}
	return nil, nil
}

// performed returns the operations of each transaction's last attempt, in the order of their steps.
func (r *execution) performed() []performedOp {
	var out []performedOp
	for i := range r.result.Steps {
		s := &r.result.Steps[i]
		client := slices.IndexFunc(r.programs, func(p *program) bool { return p.txn == s.Txn })
		if s.attempt != r.programs[client].id {
			continue
		}
		d := performedOp{op: schedule.Op{Txn: s.Txn}, index: s.op, txn: client, reads: s.Reads, value: s.value}
		switch s.Event {
		case StepGranted, StepMarked:
			skippedAll := len(s.Reads) > 0 && !slices.ContainsFunc(s.Reads, func(x ItemRead) bool { return x.State != stateSkipped })
			if s.op < 0 || skippedAll {
				continue
			}
			d.op = r.input.Ops[s.op]
			d.op.At = 0
			d.op.Wait, d.op.Timeout = schedule.Wait, 0
			if d.op.Kind == schedule.Read {
				d.op.Value = nil // the run may have read another value than the input states
			}
		case StepBegun:
			if !r.hasExplicitBegin(r.programs[client]) {
				continue
			}
			d.op.Kind = schedule.Begin
		case StepCommitted:
			d.op.Kind = schedule.Commit
		case StepAborted, StepRolledBack:
			d.op.Kind = schedule.Abort
		case StepWaits, StepPlaced, StepComputed:
			continue
		default:
			panic("stepwise: unknown event " + string(s.Event))
		}
		out = append(out, d)
	}
	if r.writesInPlace() {
		return out
	}
	return r.withoutUndone(out)
}

// withoutUndone omits the reads that a rollback to a savepoint has undone. The protocols release the locks of such
// reads, and the history checker ignores them.
func (r *execution) withoutUndone(done []performedOp) []performedOp {
	undone := make([]bool, len(done))
	saves := map[int][]int{} // by client, as indexes into done
	for i, d := range done {
		switch d.op.Kind {
		case schedule.Savepoint:
			saves[d.txn] = append(saves[d.txn], i)
		case schedule.RollbackTo:
			at := len(saves[d.txn]) - 1
			for done[saves[d.txn][at]].op.Savepoint != d.op.Savepoint {
				at--
			}
			saves[d.txn] = saves[d.txn][:at+1]
			for j := saves[d.txn][at]; j < i; j++ {
				if done[j].txn == d.txn && done[j].op.Kind.Reads() {
					undone[j] = true
				}
			}
		case schedule.Release:
			at := len(saves[d.txn]) - 1
			for done[saves[d.txn][at]].op.Savepoint != d.op.Savepoint {
				at--
			}
			saves[d.txn] = saves[d.txn][:at]
		case schedule.Begin, schedule.Read, schedule.Scan, schedule.Write, schedule.Insert, schedule.Delete, schedule.Commit, schedule.Abort:
		default:
			panic("stepwise: unknown operation of a schedule: " + d.op.Kind.String())
		}
	}
	if !slices.Contains(undone, true) {
		return done
	}
	r.result.Notes = append(r.result.Notes, "The executed schedule omits reads that were rolled back to a savepoint.")
	var out []performedOp
	for i, d := range done {
		if !undone[i] {
			out = append(out, d)
		}
	}
	return out
}

// withWritesAtCommit moves each write to the commit that installed it. It omits savepoints and a transaction's reads
// of its own writes, which would then precede those writes.
func (r *execution) withWritesAtCommit(done []performedOp) []performedOp {
	var out []performedOp
	for i, d := range done {
		switch d.op.Kind {
		case schedule.Write, schedule.Insert, schedule.Delete, schedule.Savepoint, schedule.RollbackTo, schedule.Release:
			continue
		case schedule.Read, schedule.Scan:
			out = append(out, d.withoutOwn()...)
			continue
		case schedule.Commit:
			for _, k := range r.installs[r.programs[d.txn].id] {
				for j := i - 1; j >= 0; j-- {
					if w := done[j]; w.txn == d.txn && w.op.Kind.Writes() && w.op.Item == r.workload.items[k] {
						out = append(out, w)
						break
					}
				}
			}
		case schedule.Begin, schedule.Abort:
		default:
			panic("stepwise: unknown operation of a schedule: " + d.op.Kind.String())
		}
		out = append(out, d)
	}
	return out
}

// withoutOwn removes the transaction's own writes from a read. Nothing remains of the read of one item, and a scan
// splits into the ranges between those writes.
func (d performedOp) withoutOwn() []performedOp {
	if !slices.ContainsFunc(d.reads, func(x ItemRead) bool { return x.From == sourceOwn }) {
		return []performedOp{d}
	}
	var out []performedOp
	startsRange := true
	for _, x := range d.reads { // in key order
		if x.From == sourceOwn {
			startsRange = true
			continue
		}
		if startsRange {
			part := d
			part.op.Item, part.reads = x.Item, nil
			out = append(out, part)
			startsRange = false
		}
		last := &out[len(out)-1]
		last.op.End = x.Item
		last.reads = append(last.reads, x)
	}
	return out
}

// liveWrite is a write that has not been undone.
type liveWrite struct{ txn, index int }

// isViewEquivalent reports whether ops, as a single-version schedule, gives every read the writer that it had in
// the run, and every key its last writer.
func (r *execution) isViewEquivalent(ops []performedOp, last []int) bool {
	writes := make([][]liveWrite, len(last)) // by key, oldest first
	saves := map[int][]performedOp{}         // by client
	newest := func(k txnproto.Key) int {
		if n := len(writes[k]); n > 0 {
			return writes[k][n-1].txn
		}
		return fromInitial
	}
	undo := func(txn, from int) {
		for k := range writes {
			writes[k] = slices.DeleteFunc(writes[k], func(w liveWrite) bool { return w.txn == txn && w.index >= from })
		}
	}
	for i := range ops {
		d := &ops[i]
		for _, x := range d.reads {
			if x.State != stateSkipped && newest(r.workload.key(x.Item)) != x.writer {
				return false
			}
		}
		switch d.op.Kind {
		case schedule.Write, schedule.Insert, schedule.Delete:
			k := r.workload.key(d.op.Item)
			writes[k] = append(writes[k], liveWrite{d.txn, d.index})
		case schedule.Abort:
			undo(d.txn, -1)
		case schedule.Savepoint:
			saves[d.txn] = append(saves[d.txn], *d)
		case schedule.RollbackTo:
			for j := len(saves[d.txn]) - 1; j >= 0; j-- {
				if s := saves[d.txn][j]; s.op.Savepoint == d.op.Savepoint {
					undo(d.txn, s.index)
					break
				}
			}
		case schedule.Begin, schedule.Read, schedule.Scan, schedule.Release, schedule.Commit:
		default:
			panic("stepwise: unknown operation of a schedule: " + d.op.Kind.String())
		}
	}
	for txn := range r.programs { // the writes of an unfinished transaction are not installed
		if !slices.ContainsFunc(ops, func(d performedOp) bool { return d.txn == txn && d.op.Kind == schedule.Commit }) {
			undo(txn, -1)
		}
	}
	for k := range last {
		if newest(txnproto.Key(k)) != last[k] {
			return false
		}
	}
	return true
}
