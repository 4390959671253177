package sql

import (
	"slices"

	"interleave/txnproto"
)

func (w *writer) insert(m *changing) (rows [][]Value, n int) {
	streams := w.run.engine.BeginInsert(m)
	if m.made != nil {
		if n, ok := w.insertMade(m.made); ok {
			return nil, n
		}
	}
	add := func(given []Value, isFallback func(int) bool) {
		f := w.run.newFrame(2, nil)
		row := make([]Value, len(m.table.columns))
		for at := range row {
			i := slices.Index(m.columns, at)
			if i < 0 || isFallback(i) {
				row[at] = m.table.columns[at].defaultValue(f)
			} else {
				row[at] = m.table.columns[at].typ.take(given[i])
			}
		}
		if affected := w.run.engine.InsertRow(m, f, row); affected > 0 {
			m.returned(f, f.rows[0], &rows)
			n += affected
		}
	}
	if m.rows == nil {
		var all [][]Value // what is inserted must not be selected again
		w.reader.query(m.query, nil, 0, func(f *frame, row []Value) bool {
			if w.run.result.hold(f, row); streams {
				add(row, func(int) bool { return false })
			} else {
				all = append(all, row)
			}
			return true
		})
		addAll := func() {
			for _, row := range all {
				add(row, func(int) bool { return false })
			}
		}
		if len(all) > 1 && m.insertsUnordered() {
			reorder(w.run, all)
			w.run.lockAt(m, addAll)
		} else {
			addAll()
		}
		return rows, n
	}

	for _, l := range m.rows {
		f := w.run.newFrame(1, nil)
		given := make([]Value, len(l))
		for i, e := range l {
			if e != nil {
				given[i] = e.eval(f)
			}
		}
		add(given, func(i int) bool { return l[i] == nil })
	}
	return rows, n
}

// maxUpsertTries bounds how often an upsert restarts because the conflicting row has disappeared.
const maxUpsertTries = 100

// add inserts a row or applies ON CONFLICT. It reports whether it wrote a row, which is then in f.
func (w *writer) add(m *changing, f *frame, row []Value) bool {

	t := m.table

	if m.conflict.replace {
		w.defaultNulls(t, f, row)
	}
	if m.conflict.ignore && w.ignoresRow(t, row) {
		return false
	}
	w.check(t, row)
	f.rows[0] = row
	for range maxUpsertTries {
		key, inserted := w.run.engine.TryInsert(t, row, &m.conflict)
		if inserted {
			w.keys.checkParents(t, key, nil, row)
			w.noteUpsert(m, key)
			w.run.engine.RowInserted(t, row)
			w.inserted = true // SQLite checks a single row's foreign keys before it modifies a page
			w.run.session.txn.dirtyPages = w.run.session.txn.dirtyPages || len(m.rows) != 1
			return true
		}
		if m.conflict.skip {
			return false
		}
		if m.conflict.replace {
			w.removeConflicting(t, key)
			continue
		}
		if w.upserted[key] {
			raise(CardinalityWrong, "ON CONFLICT DO UPDATE command cannot affect row a second time")
		}
		old := w.access.lockNewest(key, t.updateStrength(m.conflict.columns))
		if !old.Exists {
			continue
		}
		if values := w.db.columnsOf(t, &old); !differ(values, row, m.conflict.index.columns) {
			f.rows[0], f.rows[1], f.found[0] = values, row, foundAt(&old, true)
			return w.updateConflicting(m, f)
		}
	}
	panic(AbortError(txnproto.WriteConflict))
}

// arbitrates reports whether ON CONFLICT handles duplicates in x.
func (c *conflict) arbitrates(x *index) bool { return c.index == x || c.index == nil && c.handles() }

// handles reports whether the statement handles any duplicates.
func (c *conflict) handles() bool { return c.index != nil || c.skip || c.replace }

// tryInsert returns the key of the new row, or that of the row to which ON CONFLICT applies.
func (w *writer) tryInsert(t *table, row []Value, on *conflict) (key txnproto.Key, inserted bool) {

	undo := len(t.indexes) > 0 && on.handles()
	if undo {
		w.access.store.Savepoint(savepointOfRow)
	}
	x, key := w.place(t, row, on)
	if x == nil {
		return key, true
	}
	handled := on.arbitrates(x)
	if slices.Index(t.indexes, on.index) > slices.Index(t.indexes, x) { // the arbiter takes precedence
		key, handled = w.putEntry(on.index, row, key, true)
	}
	if undo {
		w.access.store.RollbackTo(savepointOfRow)
	}
	if !handled {
		panic(duplicate(t, x, row))
	}
	return key, false
}

// updateConflicting applies DO UPDATE to the locked row in f.
func (w *writer) updateConflicting(m *changing, f *frame) bool {
	if m.conflict.where != nil && !m.conflict.where.eval(f).IsTrue() {
		return false
	}
	row := assigned(m.table, f, m.conflict.columns, m.conflict.values)
	w.noteUpsert(m, w.updateRow(m.table, m.conflict.columns, f, row))
	f.rows[0] = row
	return true
}

// noteUpsert records a row that PostgreSQL does not let the same statement update again.
func (w *writer) noteUpsert(m *changing, key txnproto.Key) {
	if m.conflict.values == nil || len(m.rows) == 1 || !w.run.rules.UpsertsRowOnce {
		return
	}
	if w.upserted == nil {
		w.upserted = map[txnproto.Key]bool{}
	}
	w.upserted[key] = true
}
