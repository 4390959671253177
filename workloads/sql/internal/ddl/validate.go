package ddl

import (
	"fmt"
	"iter"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// maxValidated limits how many generated rows of each INSERT a new constraint is checked against. Such rows cost
// nothing to create, so there can be billions.
const maxValidated = 20_000

// rowsToValidate yields all stored rows of a table, and the first and last maxValidated/2 rows of each generated
// series.
func (c *Compiler) rowsToValidate(t *catalog.Table) iter.Seq2[txnproto.Key, []value.Value] {
	return func(yield func(txnproto.Key, []value.Value) bool) {
		rows, more := &c.DB.Rows, true
		visit := func(k txnproto.Key) bool {
			row := rows.Get(k)
			more = !row.Exists || yield(k, c.DB.ReadRow(t, &row))
			return more
		}
		rows.Rows.Ascend(t.Key.Start(), func(k txnproto.Key, _ txnproto.Value) bool { return k < t.Key.End() && visit(k) })
		for _, s := range rows.Series {
			if c.DB.Ranges[s.First>>catalog.OffsetBits].Table != t {
				continue
			}
			for k := s.First; more && k < s.End; k++ {
				if k == s.First+maxValidated/2 && s.End-s.First > maxValidated {
					c.SchemaCaveat(diag.AllSystems, fmt.Sprintf("constraints added to %s are validated on only the first and last %d rows from generate_series", t.Name, maxValidated/2))
					k = s.End - maxValidated/2
				}
				visit(k)
			}
		}
	}
}

// validateCheck tests a new check constraint against the existing rows.
func (c *Compiler) validateCheck(t *catalog.Table, k catalog.CheckConstraint) {
	d := c.DB
	f := expr.NewFrame(d.NewEnv(), 1, nil)
	for key, row := range c.rowsToValidate(t) {
		f.Rows[0] = row
		if v := k.Cond.Eval(f); !v.IsNull() && !v.IsTrue() {
			diag.Raise(diag.CheckViolation, "row %s violates check constraint %q", d.RowName(key), k.Name)
		}
	}
}

// validateForeignKey tests a new foreign key against the existing rows.
func (c *Compiler) validateForeignKey(f *catalog.ForeignKey) {
	d := c.DB
	for key, row := range c.rowsToValidate(f.Child) {
		if target, ok := f.ParentKey(row); !f.HasNull(row) && (!ok || !d.Rows.Get(target).Exists) {
			panic(d.OrphanError(f, key))
		}
	}
}
