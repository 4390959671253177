package sql

import (
	"slices"

	"interleave/txnproto"
)

// int64Word is the word of an index's entry: the key of the row that it leads to.
func int64Word(k txnproto.Key) txnproto.Value { return txnproto.Value(k) }

// found calls do with each target row of an update or a delete, locked as q specifies.
func (w *writer) found(q *query, do func(*frame)) {
	f := w.run.newFrame(len(q.parts), nil)
	if len(q.steps) == 1 && q.steps[0].path.single() { // at most one row
		w.reader.join(q, f, 0, func() bool {
			if w.reader.secure(q, f) {
				do(f)
			}
			return true
		})
		return
	}
	var all []*frame
	var held heldRows
	seen := map[txnproto.Key]bool{}
	w.reader.join(q, f, 0, func() bool {
		if k := f.found[0].key; !seen[k] {
			seen[k] = true
			all = append(all, held.holdFrame(f, 0))
		}
		return true
	})
	if q.unordered {
		reorder(w.run, all)
	}
	for _, f := range all {
		if w.keys.cascaded { // a referential action may have changed the row
			f.found[0].locked = false
		}
		if w.reader.secure(q, f) {
			do(f)
		}
	}
}

// returned adds what returning says of a row.
func (m *changing) returned(f *frame, row []Value, rows *[][]Value) {
	if m.returning != nil {
		f.rows[0] = row
		*rows = append(*rows, evaluate(m.returning.output, f))
	}
}

// updateStrength is the lock mode for changing the columns: FOR UPDATE if one is in a unique key.
func (t *table) updateStrength(columns []int) txnproto.Strength {
	covers := func(x *index) bool {
		return x.unique && x.where == nil && slices.ContainsFunc(columns, func(at int) bool { return slices.Contains(x.columns, at) })
	}
	if covers(&t.key) || slices.ContainsFunc(t.indexes, covers) {
		return txnproto.ForUpdate
	}
	return txnproto.ForNoKeyUpdate
}

func (w *writer) update(m *changing) (rows [][]Value, n int) {
	write := func(f *frame, row []Value) {
		w.updateRow(m.table, m.columns, f, row)
		m.returned(f, row, &rows)
		n++
	}
	if w.run.engine.ChecksBeforeLocking(m) {
		w.computeThenLock(m, write)
	} else {
		w.found(m.query, func(f *frame) { write(f, assigned(m.table, f, m.columns, m.values)) })
	}
	return rows, n
}

// updateRow replaces the locked row in f's first part, and returns its new key.
func (w *writer) updateRow(t *table, assigned []int, f *frame, row []Value) txnproto.Key {
	if w.run.engine.SkipsUpdate(t, assigned, f.rows[0], row) {
		return f.found[0].key
	}
	return w.replace(t, f.found[0], f.rows[0], row)
}

// computeThenLock computes and checks each new row before it locks the old one, as PostgreSQL does.
// Assigning a key its current value takes the weaker lock, and a violation is raised without a wait.
func (w *writer) computeThenLock(m *changing, write func(*frame, []Value)) {
	search, recheck, lock := *m.query, *m.query, &locking{}
	search.locks, recheck.locks = nil, map[int]*locking{0: lock}
	w.found(&search, func(f *frame) {
		for { // repeats if the row changed before it was locked
			row, word := assigned(m.table, f, m.columns, m.values), f.found[0].word
			w.check(m.table, row)
			changed := slices.DeleteFunc(slices.Clone(m.columns), func(at int) bool { return equal(f.rows[0][at], row[at]) })
			lock.strength, f.found[0].locked = m.table.updateStrength(changed), false
			if !w.reader.secure(&recheck, f) {
				return
			}
			if f.found[0].word == word {
				write(f, row)
				return
			}
		}
	})
}

// assigned returns a copy of the row in f's first relation, with the assignments applied.
func assigned(t *table, f *frame, columns []int, values []*expression) []Value {
	row := slices.Clone(f.rows[0])
	assignTo(row, t, f, columns, values)
	return row
}

// assignTo applies assignments to row, from left to right. A nil expression selects the default.
func assignTo(row []Value, t *table, f *frame, columns []int, values []*expression) {
	for i, at := range columns {
		if values[i] == nil {
			row[at] = t.columns[at].defaultValue(f)
		} else {
			row[at] = t.columns[at].typ.take(values[i].eval(f))
		}
	}
}

func (w *writer) delete(m *changing) (rows [][]Value, n int) {
	w.found(m.query, func(f *frame) {
		w.remove(m.table, f.found[0].key, f.rows[0])
		m.returned(f, f.rows[0], &rows)
		n++
	})
	return rows, n
}
