package exec

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// eachTarget calls the function do with each target row of an UPDATE or DELETE, locked as q specifies.
func (w *Writer) eachTarget(q *plan.Query, do func(*expr.Frame)) {
	f := w.run.NewFrame(len(q.Relations), nil)
	if len(q.Steps) == 1 && q.Steps[0].Path.IsSingleRow() { // at most one row
		w.reader.join(q, f, 0, func() bool {
			if w.reader.lockRows(q, f) {
				do(f)
			}
			return true
		})
		return
	}
	var all []*expr.Frame
	var held RowBuffer
	seen := map[txnproto.Key]bool{}
	w.reader.join(q, f, 0, func() bool {
		if k := f.Refs[0].Key; !seen[k] {
			seen[k] = true
			all = append(all, held.HoldFrame(f, 0))
		}
		return true
	})
	if q.UnorderedLocks {
		reorder(w.run, all)
	}
	for _, f := range all {
		if w.keys.Cascaded { // a referential action may have changed the row
			f.Refs[0].Locked = false
		}
		if w.reader.lockRows(q, f) {
			do(f)
		}
	}
}

// AppendReturning appends the RETURNING values for a row, if the statement has that clause.
func AppendReturning(m *plan.Write, f *expr.Frame, row []value.Value, rows *[][]value.Value) {
	if m.Returning != nil {
		f.Rows[0] = row
		*rows = append(*rows, expr.Evaluate(m.Returning.Output, f))
	}
}

func (w *Writer) update(m *plan.Write) (rows [][]value.Value, n int) {
	write := func(f *expr.Frame, row []value.Value) {
		w.updateRow(m.Table, m.Columns, f, row)
		AppendReturning(m, f, row, &rows)
		n++
	}
	if w.run.engine.ChecksBeforeLocking(m) {
		w.computeThenLock(m, write)
	} else {
		w.eachTarget(m.Query, func(f *expr.Frame) { write(f, applyAssignments(m.Table, f, m.Columns, m.Values)) })
	}
	return rows, n
}

// updateRow replaces the locked row in f's first relation, and returns its new key.
func (w *Writer) updateRow(t *catalog.Table, assigned []int, f *expr.Frame, row []value.Value) txnproto.Key {
	if w.run.engine.SkipsUpdate(t, assigned, f.Rows[0], row) {
		return f.Refs[0].Key
	}
	return w.replaceRow(t, f.Refs[0], f.Rows[0], row)
}

// computeThenLock computes and checks each new row before it locks the old one, as PostgreSQL does. As a result, an
// update that assigns a key its current value takes only FOR NO KEY UPDATE, and a constraint violation is raised
// without waiting for the lock.
func (w *Writer) computeThenLock(m *plan.Write, write func(*expr.Frame, []value.Value)) {
	search, recheck, lock := *m.Query, *m.Query, &plan.RowLock{}
	search.Locks, recheck.Locks = nil, map[int]*plan.RowLock{0: lock}
	w.eachTarget(&search, func(f *expr.Frame) {
		for { // repeats if the row changed before it was locked
			row, word := applyAssignments(m.Table, f, m.Columns, m.Values), f.Refs[0].Version
			w.CheckRow(m.Table, row)
			changed := slices.DeleteFunc(slices.Clone(m.Columns), func(at int) bool { return value.Equal(f.Rows[0][at], row[at]) })
			lock.Strength, f.Refs[0].Locked = m.Table.UpdateLockMode(changed), false
			if !w.reader.lockRows(&recheck, f) {
				return
			}
			if f.Refs[0].Version == word {
				write(f, row)
				return
			}
		}
	})
}

// applyAssignments returns a copy of the row in f's first relation, with the assignments applied.
func applyAssignments(t *catalog.Table, f *expr.Frame, columns []int, values []*expr.Expr) []value.Value {
	row := slices.Clone(f.Rows[0])
	AssignTo(row, t, f, columns, values)
	return row
}

// AssignTo applies assignments to row, from left to right. A nil expression selects the default.
func AssignTo(row []value.Value, t *catalog.Table, f *expr.Frame, columns []int, values []*expr.Expr) {
	for i, at := range columns {
		if values[i] == nil {
			row[at] = t.Columns[at].DefaultValue(f)
		} else {
			row[at] = t.Columns[at].Type.Coerce(values[i].Eval(f))
		}
	}
}

func (w *Writer) delete(m *plan.Write) (rows [][]value.Value, n int) {
	w.eachTarget(m.Query, func(f *expr.Frame) {
		w.deleteRow(m.Table, f.Refs[0].Key, f.Rows[0])
		AppendReturning(m, f, f.Rows[0], &rows)
		n++
	})
	return rows, n
}
