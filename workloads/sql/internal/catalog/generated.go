package catalog

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// GeneratedRows describes the rows of an INSERT … SELECT … FROM generate_series whose columns can be computed
// from their keys. They take no memory until they are changed.
type GeneratedRows struct {
	Table     *Table
	Series    []*expr.Expr // the arguments of generate_series
	Values    []*expr.Expr // the expression for each column
	KeyOffset int64        // the primary key minus the number in the series
}

// FillRow computes the columns of the row with key k.
func (g *GeneratedRows) FillRow(k txnproto.Key, row []value.Value) {
	f := expr.Frame{Rows: [][]value.Value{{value.NewInt(int64(k&OffsetMask) - ZeroOffset - g.KeyOffset)}}}
	for at, e := range g.Values {
		row[at] = value.Value{}
		if e != nil {
			row[at] = g.Table.Columns[at].Type.Coerce(e.Eval(&f))
		}
	}
}

// Materialize converts the generated rows of a table to stored rows. A secondary index needs stored rows.
func (d *Catalog) Materialize(t *Table) {
	d.Rows.Series = slices.DeleteFunc(d.Rows.Series, func(s rowstore.Series) bool {
		if d.Ranges[s.First>>OffsetBits].Table != t {
			return false
		}
		row := make([]value.Value, len(t.Columns))
		d.Generated[-s.Value-1].FillRow(s.First, row)
		d.InitialBytes.Add("stored rows", StoredBytes(t, row)*int64(min(s.End-s.First, rowstore.MaxMemory)), 0)
		for k := s.First; k < s.End; k++ {
			if !d.Rows.Overridden.Contains(k) {
				d.Generated[-s.Value-1].FillRow(k, row)
				d.Rows.Rows.Set(k, d.Records.Put(row))
			}
		}
		return true
	})
}
