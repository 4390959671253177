package exec

import (
	"slices"

	"interleave/internal/sql/catalog"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// found calls do with each target row of an update or a delete, locked as q specifies.
func (w *Writer) found(q *plan.Query, do func(*expr.Frame)) {
	f := w.run.NewFrame(len(q.Parts), nil)
	if len(q.Steps) == 1 && q.Steps[0].Path.Single() { // at most one row
		w.reader.join(q, f, 0, func() bool {
			if w.reader.secure(q, f) {
				do(f)
			}
			return true
		})
		return
	}
	var all []*expr.Frame
	var held HeldRows
	seen := map[txnproto.Key]bool{}
	w.reader.join(q, f, 0, func() bool {
		if k := f.Found[0].Key; !seen[k] {
			seen[k] = true
			all = append(all, held.HoldFrame(f, 0))
		}
		return true
	})
	if q.Unordered {
		reorder(w.run, all)
	}
	for _, f := range all {
		if w.keys.Cascaded { // a referential action may have changed the row
			f.Found[0].Locked = false
		}
		if w.reader.secure(q, f) {
			do(f)
		}
	}
}

// Returned adds what returning says of a row.
func Returned(m *plan.Changing, f *expr.Frame, row []value.Value, rows *[][]value.Value) {
	if m.Returning != nil {
		f.Rows[0] = row
		*rows = append(*rows, expr.Evaluate(m.Returning.Output, f))
	}
}

func (w *Writer) update(m *plan.Changing) (rows [][]value.Value, n int) {
	write := func(f *expr.Frame, row []value.Value) {
		w.updateRow(m.Table, m.Columns, f, row)
		Returned(m, f, row, &rows)
		n++
	}
	if w.run.engine.ChecksBeforeLocking(m) {
		w.computeThenLock(m, write)
	} else {
		w.found(m.Query, func(f *expr.Frame) { write(f, assigned(m.Table, f, m.Columns, m.Values)) })
	}
	return rows, n
}

// updateRow replaces the locked row in f's first part, and returns its new key.
func (w *Writer) updateRow(t *catalog.Table, assigned []int, f *expr.Frame, row []value.Value) txnproto.Key {
	if w.run.engine.SkipsUpdate(t, assigned, f.Rows[0], row) {
		return f.Found[0].Key
	}
	return w.replace(t, f.Found[0], f.Rows[0], row)
}

// computeThenLock computes and checks each new row before it locks the old one, as PostgreSQL does.
// Assigning a key its current value takes the weaker lock, and a violation is raised without a wait.
func (w *Writer) computeThenLock(m *plan.Changing, write func(*expr.Frame, []value.Value)) {
	search, recheck, lock := *m.Query, *m.Query, &plan.Locking{}
	search.Locks, recheck.Locks = nil, map[int]*plan.Locking{0: lock}
	w.found(&search, func(f *expr.Frame) {
		for { // repeats if the row changed before it was locked
			row, word := assigned(m.Table, f, m.Columns, m.Values), f.Found[0].Word
			w.Check(m.Table, row)
			changed := slices.DeleteFunc(slices.Clone(m.Columns), func(at int) bool { return value.Equal(f.Rows[0][at], row[at]) })
			lock.Strength, f.Found[0].Locked = m.Table.UpdateStrength(changed), false
			if !w.reader.secure(&recheck, f) {
				return
			}
			if f.Found[0].Word == word {
				write(f, row)
				return
			}
		}
	})
}

// assigned returns a copy of the row in f's first relation, with the assignments applied.
func assigned(t *catalog.Table, f *expr.Frame, columns []int, values []*expr.Expression) []value.Value {
	row := slices.Clone(f.Rows[0])
	AssignTo(row, t, f, columns, values)
	return row
}

// AssignTo applies assignments to row, from left to right. A nil expression selects the default.
func AssignTo(row []value.Value, t *catalog.Table, f *expr.Frame, columns []int, values []*expr.Expression) {
	for i, at := range columns {
		if values[i] == nil {
			row[at] = t.Columns[at].DefaultValue(f)
		} else {
			row[at] = t.Columns[at].Type.Take(values[i].Eval(f))
		}
	}
}

func (w *Writer) delete(m *plan.Changing) (rows [][]value.Value, n int) {
	w.found(m.Query, func(f *expr.Frame) {
		w.remove(m.Table, f.Found[0].Key, f.Rows[0])
		Returned(m, f, f.Rows[0], &rows)
		n++
	})
	return rows, n
}
