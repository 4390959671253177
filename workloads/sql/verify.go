package sql

import (
	"fmt"
	"iter"
	"slices"

	"interleave/txnproto"
)

// initialRows yields a table's rows before the run. It does not store generated rows.
func (d *catalogDB) initialRows(t *table) iter.Seq2[txnproto.Key, []Value] {
	return func(yield func(txnproto.Key, []Value) bool) {
		checkExamined(d.rows.generatedIn(interval{t.key.start(), t.key.end()}), maxAudited)
		for k, ok := d.From(t.key.start()); ok && k < t.key.end(); k, ok = d.From(k + 1) {
			if row := d.rows.Get(k); !yield(k, d.columnsOf(t, &row)) {
				return
			}
		}
	}
}

// maxValidated bounds the generated rows of one insert that a new constraint is tested on. They
// cost nothing to create, so there can be billions.
const maxValidated = 20_000

// rowsToValidate yields all stored rows of a table, and both ends of each generated series.
func (c *ddlCompiler) rowsToValidate(t *table) iter.Seq2[txnproto.Key, []Value] {
	return func(yield func(txnproto.Key, []Value) bool) {
		rows, more := &c.db.rows, true
		visit := func(k txnproto.Key) bool {
			row := rows.Get(k)
			more = !row.Exists || yield(k, c.db.columnsOf(t, &row))
			return more
		}
		rows.rows.Ascend(t.key.start(), func(k txnproto.Key, _ txnproto.Value) bool { return k < t.key.end() && visit(k) })
		for _, s := range rows.series {
			if c.db.ranges[s.first>>placeBits].table != t {
				continue
			}
			for k := s.first; more && k < s.end; k++ {
				if k == s.first+maxValidated/2 && s.end-s.first > maxValidated {
					c.schemaCaveat(onAll, fmt.Sprintf("constraints added to %s are validated on only the first and last %d rows from generate_series", t.name, maxValidated/2))
					k = s.end - maxValidated/2
				}
				visit(k)
			}
		}
	}
}

// auditor evaluates constraints outside the simulated transactions.
func (d *execDatabase) auditor() *executor {
	s := d.NewSession(nil)
	s.rowLimit = maxAudited
	x := new(executor)
	x.start(&s, &d.rows, nil, nil)
	return x
}

// validateCheck tests a new check constraint against the existing rows.
func (c *ddlCompiler) validateCheck(t *table, k check) {
	d := c.db
	f := newFrame(d.newEnv(), 1, nil)
	for key, row := range c.rowsToValidate(t) {
		f.rows[0] = row
		if v := k.cond.eval(f); !v.IsNull() && !v.IsTrue() {
			raise(CheckViolation, "row %s violates check constraint %q", d.keyName(key), k.name)
		}
	}
}

// validateReference tests a new foreign key against the existing rows.
func (c *ddlCompiler) validateReference(f *reference) {
	d := c.db
	for key, row := range c.rowsToValidate(f.from) {
		if target, ok := f.target(row); !f.exempt(row) && (!ok || !d.rows.Get(target).Exists) {
			panic(d.orphan(f, key))
		}
	}
}

func (d *catalogDB) orphan(f *reference, child txnproto.Key) *Error {
	return errorf(ForeignKeyViolation, "row %s violates foreign key constraint %q", d.keyName(child), f.name)
}

// noteWrite records a row for CheckConstraints. Duplicates are removed before the list grows.
func (w *writer) noteWrite(t *table, key txnproto.Key) {
	if w.access.isInitial() {
		return
	}
	w.run.engine.TableWritten(t)
	if len(t.written) == cap(t.written) {
		t.compactWritten()
		t.written = slices.Grow(t.written, len(t.written)+64)
	}
	t.written = append(t.written, key)
}

func (t *table) compactWritten() {
	slices.Sort(t.written)
	t.written = slices.Compact(t.written)
}

// CheckConstraints returns the first violation of a not-null, check, unique or foreign-key
// constraint that a run has introduced, or nil. It reads only the rows that the run wrote, and
// the child tables of removed parents.
func (d *execDatabase) CheckConstraints(final txnproto.View) (err *Error) {
	defer catch(&err)
	v := verifier{db: d, final: final, delta: map[txnproto.Key]int{}}
	for _, t := range d.tables {
		t.compactWritten()
		v.checkRows(t)
		for _, x := range t.indexes {
			if x.unique {
				v.checkUnique(t, x)
			}
		}
	}
	for _, t := range d.tables {
		for _, f := range t.refers {
			v.checkReference(f)
		}
	}
	return nil
}

// verifier checks a final state from its rows, without trusting its index entries.
type verifier struct {
	db    *execDatabase
	final txnproto.View
	delta map[txnproto.Key]int // by unique index entry, the change in the number of rows with it
}

// rowChange is a row before and after the run; nil means absent.
type rowChange struct{ old, row []Value }

func (v *verifier) columns(t *table, r txnproto.Row) []Value {
	if !r.Exists {
		return nil
	}
	return v.db.columnsOf(t, &r)
}

func (v *verifier) changes(t *table) iter.Seq2[txnproto.Key, rowChange] {
	return func(yield func(txnproto.Key, rowChange) bool) {
		for _, k := range t.written {
			old, row := v.db.rows.Get(k), v.final.Get(k)
			if (old.Exists != row.Exists || old.Value != row.Value) && !yield(k, rowChange{v.columns(t, old), v.columns(t, row)}) {
				return
			}
		}
	}
}

// entry returns the key of a row, which may be absent, in a unique index.
func (v *verifier) entry(x *index, row []Value) (txnproto.Key, bool) {
	if row == nil {
		return 0, false
	}
	if _, complete := x.values(row); !complete {
		return 0, false
	}
	return x.entry(v.db.catalogDB, row, 0)
}

// count is the final number of rows with a key of a unique index.
func (v *verifier) count(k txnproto.Key) int {
	row := v.db.rows.Get(k)
	if v.db.ranges[k>>placeBits].index == nil { // a primary key
		row = v.final.Get(k)
	}
	if row.Exists {
		return v.delta[k] + 1
	}
	return v.delta[k]
}

func (v *verifier) checkRows(t *table) {
	r := v.db.auditor()
	for _, c := range v.changes(t) {
		if c.row != nil {
			r.writer.check(t, c.row)
		}
	}
}

func (v *verifier) checkUnique(t *table, x *index) {
	for _, c := range v.changes(t) {
		if k, ok := v.entry(x, c.old); ok {
			v.delta[k]--
		}
	}
	for _, c := range v.changes(t) {
		if k, ok := v.entry(x, c.row); ok {
			if v.delta[k]++; v.count(k) > 1 {
				panic(duplicate(t, x, c.row))
			}
		}
	}
}

// checkReference tolerates the initial orphans of a NOT VALID constraint.
func (v *verifier) checkReference(f *reference) {
	for key, c := range v.changes(f.from) {
		if c.row == nil || f.exempt(c.row) || c.old != nil && !differ(c.old, c.row, f.columns) {
			continue
		}
		if target, ok := f.target(c.row); !ok || v.count(target) == 0 {
			panic(v.db.orphan(f, key))
		}
	}
	removed := map[txnproto.Key]bool{}
	for _, c := range v.changes(f.to) {
		if k, ok := v.entry(f.index, c.old); ok && v.count(k) == 0 {
			removed[k] = true
		}
	}
	if len(removed) == 0 {
		return
	}
	for key := range v.db.initialRows(f.from) {
		if row := v.columns(f.from, v.final.Get(key)); row != nil {
			if target, ok := f.target(row); ok && removed[target] {
				panic(v.db.orphan(f, key))
			}
		}
	}
}
