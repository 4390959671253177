package exec

import (
	"iter"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// NoteWrite records a written row for CheckConstraints. When the list of written rows is full, NoteWrite removes its
// duplicates before growing it.
func (w *Writer) NoteWrite(t *catalog.Table, key txnproto.Key) {
	if w.access.isInitial() {
		return
	}
	w.run.engine.TableWritten(t)
	if len(t.Written) == cap(t.Written) {
		t.CompactWritten()
		t.Written = slices.Grow(t.Written, len(t.Written)+64)
	}
	t.Written = append(t.Written, key)
}

// CheckConstraints returns the first violation of a not-null, check, unique or foreign-key
// constraint that a run has introduced, or nil. It reads only the rows that the run wrote, and
// the child tables of removed parents.
func (d *Database) CheckConstraints(final txnproto.View) (err *diag.Error) {
	defer diag.Catch(&err)
	v := verifier{db: d, final: final, delta: map[txnproto.Key]int{}}
	for _, t := range d.Tables {
		t.CompactWritten()
		v.checkRows(t)
		for _, x := range t.Indexes {
			if x.Unique {
				v.checkUnique(t, x)
			}
		}
	}
	for _, t := range d.Tables {
		for _, f := range t.ForeignKeys {
			v.checkForeignKey(f)
		}
	}
	return nil
}

// verifier checks a final state from its rows, without trusting its index entries.
type verifier struct {
	db    *Database
	final txnproto.View
	delta map[txnproto.Key]int // the change in the number of rows with each key of a unique index
}

// rowChange is a row before and after the run. Either is nil if the row did not exist then.
type rowChange struct{ old, row []value.Value }

func (v *verifier) columns(t *catalog.Table, r txnproto.Row) []value.Value {
	if !r.Exists {
		return nil
	}
	return v.db.ReadRow(t, &r)
}

func (v *verifier) changes(t *catalog.Table) iter.Seq2[txnproto.Key, rowChange] {
	return func(yield func(txnproto.Key, rowChange) bool) {
		for _, k := range t.Written {
			old, row := v.db.Rows.Get(k), v.final.Get(k)
			if (old.Exists != row.Exists || old.Value != row.Value) && !yield(k, rowChange{v.columns(t, old), v.columns(t, row)}) {
				return
			}
		}
	}
}

// entry returns the key of a row in a unique index. It reports false if the row is nil or has no such key.
func (v *verifier) entry(x *catalog.Index, row []value.Value) (txnproto.Key, bool) {
	if row == nil {
		return 0, false
	}
	if _, complete := x.Values(row); !complete {
		return 0, false
	}
	return x.Entry(v.db.Catalog, row, 0)
}

// count returns the final number of rows that have a given key of a unique index.
func (v *verifier) count(k txnproto.Key) int {
	row := v.db.Rows.Get(k)
	if v.db.Ranges[k>>catalog.OffsetBits].Index == nil { // a primary key
		row = v.final.Get(k)
	}
	if row.Exists {
		return v.delta[k] + 1
	}
	return v.delta[k]
}

func (v *verifier) checkRows(t *catalog.Table) {
	x := v.db.constraintExecutor()
	for _, c := range v.changes(t) {
		if c.row != nil {
			x.Writer.CheckRow(t, c.row)
		}
	}
}

func (v *verifier) checkUnique(t *catalog.Table, x *catalog.Index) {
	for _, c := range v.changes(t) {
		if k, ok := v.entry(x, c.old); ok {
			v.delta[k]--
		}
	}
	for _, c := range v.changes(t) {
		if k, ok := v.entry(x, c.row); ok {
			if v.delta[k]++; v.count(k) > 1 {
				panic(catalog.DuplicateKeyError(t, x, c.row))
			}
		}
	}
}

// checkForeignKey checks the child rows that the run changed and the parent rows that it removed. It tolerates
// initial rows without a parent, which a NOT VALID constraint allows.
func (v *verifier) checkForeignKey(f *catalog.ForeignKey) {
	for key, c := range v.changes(f.Child) {
		if c.row == nil || f.HasNull(c.row) || c.old != nil && !value.ColumnsDiffer(c.old, c.row, f.Columns) {
			continue
		}
		if target, ok := f.ParentKey(c.row); !ok || v.count(target) == 0 {
			panic(v.db.OrphanError(f, key))
		}
	}
	removed := map[txnproto.Key]bool{}
	for _, c := range v.changes(f.Parent) {
		if k, ok := v.entry(f.Index, c.old); ok && v.count(k) == 0 {
			removed[k] = true
		}
	}
	if len(removed) == 0 {
		return
	}
	for key := range v.db.ScanInitial(f.Child) {
		if row := v.columns(f.Child, v.final.Get(key)); row != nil {
			if target, ok := f.ParentKey(row); ok && removed[target] {
				panic(v.db.OrphanError(f, key))
			}
		}
	}
}
