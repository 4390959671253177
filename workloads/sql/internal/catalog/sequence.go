package catalog

import (
	"cmp"

	"interleave/workloads/sql/internal/diag"
)

// Sequence generates numbers for rows. The zero value counts up from 1.
type Sequence struct {
	Last      int64
	Step      int64 // the increment; if 0, the sequence counts by 1 and ignores Low and High
	Low, High int64
	Owner     *Table // the owning table, or nil; dropping that table drops the sequence
}

// Next advances the sequence and returns its new value. It raises an error at the end of the sequence.
func (q *Sequence) Next() int64 {
	n := q.Last + cmp.Or(q.Step, 1)
	if q.Step != 0 && (n < q.Low || n > q.High) {
		diag.Raise("2200H", "nextval: reached the end of the sequence at %d", q.Last)
	}
	q.Last = n
	return n
}

// Restart makes n the next number.
func (q *Sequence) Restart(n int64) { q.Last = n - cmp.Or(q.Step, 1) }

// NameSequence adds a sequence to the catalog.
func (d *Catalog) NameSequence(name string, q *Sequence) {
	if d.Sequences == nil {
		d.Sequences = map[string]*Sequence{}
	}
	d.Sequences[name] = q
}

// Sequence returns the sequence with the given name, or nil.
func (d *Catalog) Sequence(name string) *Sequence {
	q := d.Sequences[name]
	if q == nil || q.Owner != nil && d.Table(q.Owner.Name) != q.Owner {
		return nil
	}
	return q
}
