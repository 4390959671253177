package catalog

import (
	"slices"

	"interleave/internal/sql/expr"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Generated is rows that insert … select … from generate_series makes and whose columns follow
// from their keys. While nobody changes them, they take no memory.
type Generated struct {
	Table    *Table
	Series   []*expr.Expression // the arguments of generate_series
	Values   []*expr.Expression // by column
	Distance int64              // from the number in the series to the primary key
}

// Row fills in the columns of the row with that key.
func (g *Generated) Row(k txnproto.Key, row []value.Value) {
	f := expr.Frame{Rows: [][]value.Value{{value.IntValue(int64(k&PlaceMask) - Middle - g.Distance)}}}
	for at, e := range g.Values {
		row[at] = value.Value{}
		if e != nil {
			row[at] = g.Table.Columns[at].Type.Take(e.Eval(&f))
		}
	}
}

// TakeOut has rows that were generated take memory, as rows with entries in an index must.
func (d *Catalog) TakeOut(t *Table) {
	d.Rows.Series = slices.DeleteFunc(d.Rows.Series, func(s storage.Series) bool {
		if d.Ranges[s.First>>PlaceBits].Table != t {
			return false
		}
		row := make([]value.Value, len(t.Columns))
		d.Made[-s.Word-1].Row(s.First, row)
		d.Stored.Add("stored rows", StoredBytes(t, row)*int64(min(s.End-s.First, storage.MaxMemory)), 0)
		for k := s.First; k < s.End; k++ {
			if !d.Rows.Gone.Contains(k) {
				d.Made[-s.Word-1].Row(k, row)
				d.Rows.Rows.Set(k, d.Records.Put(row))
			}
		}
		return true
	})
}
