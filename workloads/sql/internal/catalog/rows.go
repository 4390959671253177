package catalog

import (
	"iter"
	"slices"
	"sort"
	"strconv"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// ReadRow returns the column values of a stored row.
func (d *Catalog) ReadRow(t *Table, r *txnproto.Row) []value.Value {
	row := make([]value.Value, len(t.Columns))
	if r.Value < 0 {
		d.Generated[-r.Value-1].FillRow(r.Key, row)
		return row
	}
	d.Records.Get(r.Value, row)
	return row
}

// AppendRow appends the contents of key k with value v, as one line of text: the columns of a row, separated
// by commas, or the number that an index entry holds.
func (d *Catalog) AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte {
	r := d.Ranges[k>>OffsetBits]
	if r.Index != nil {
		return strconv.AppendInt(b, int64(v), 10)
	}
	for i, c := range d.ReadRow(r.Table, &txnproto.Row{Key: k, Value: v}) {
		if i > 0 {
			b = append(b, ',')
		}
		switch c.Kind() {
		case value.Text:
			b = strconv.AppendQuoteToASCII(b, c.Text()) // independent of Go's Unicode tables
		case value.Int:
			b = strconv.AppendInt(b, c.Int(), 10)
		default:
			b = append(b, c.String()...)
		}
	}
	return b
}

// InitialKeys returns an upper bound on the keys of the initial rows.
func (d *Catalog) InitialKeys() uint64 { return uint64(len(d.Ranges)) << OffsetBits }

// Initial returns the value that represents an initial row in a store. REQUIRES: the row exists.
func (d *Catalog) Initial(k txnproto.Key) txnproto.Value { return d.Rows.Get(k).Value }

// From returns the first key at or after k that has an initial row, and false if there is none.
func (d *Catalog) From(k txnproto.Key) (txnproto.Key, bool) { return d.Rows.From(k) }

// InitialRows counts the initial rows and index entries, without reading them.
func (d *Catalog) InitialRows() int64 {
	return int64(d.Rows.Rows.Len()) + d.Rows.CountGenerated(rowstore.KeyRange{First: 0, End: txnproto.Key(d.InitialKeys())})
}

// ScanInitial yields a table's initial rows. It does not materialize generated rows.
func (d *Catalog) ScanInitial(t *Table) iter.Seq2[txnproto.Key, []value.Value] {
	return func(yield func(txnproto.Key, []value.Value) bool) {
		rowstore.CheckExamined(d.Rows.CountGenerated(rowstore.KeyRange{First: t.Key.Start(), End: t.Key.End()}), rowstore.MaxAudited)
		for k, ok := d.From(t.Key.Start()); ok && k < t.Key.End(); k, ok = d.From(k + 1) {
			if row := d.Rows.Get(k); !yield(k, d.ReadRow(t, &row)) {
				return
			}
		}
	}
}

// HasAtMost reports whether a table has at most n initial rows. It counts only as far as needed.
func (d *Catalog) HasAtMost(t *Table, n int) bool {
	for t.Counted <= n && t.countFrom != t.Key.End() {
		k, ok := d.From(max(t.countFrom, t.Key.Start()))
		if t.countFrom = t.Key.End(); ok && k < t.Key.End() {
			t.Counted, t.countFrom = t.Counted+1, k+1
		}
	}
	return t.Counted <= n
}

// StoredBytes estimates the memory of a row and its index entries.
func StoredBytes(t *Table, row []value.Value) int64 {
	return int64(rowstore.EntryBytes*(1+len(t.Indexes))) + rowstore.RowBytes(row, 8)
}

// Truncate deletes all initial rows of a table, and their index entries.
func (d *Catalog) Truncate(t *Table) {
	d.Materialize(t)
	for i, r := range d.Ranges {
		if r.Table != t {
			continue
		}
		for k, ok := d.Rows.From(txnproto.Key(i) << OffsetBits); ok && k < txnproto.Key(i+1)<<OffsetBits; k, ok = d.Rows.From(k + 1) {
			d.Rows.Rows.Delete(k)
		}
	}
}

// DropCounter deletes the row of sqlite_sequence that belongs to a dropped table, if there is one.
func (d *Catalog) DropCounter(t *Table) {
	if t.Rowid.Counters == nil {
		return
	}
	for key, row := range d.ScanInitial(t.Rowid.Counters) {
		if strings.EqualFold(row[0].Text(), t.Name) {
			d.Rows.Rows.Delete(key)
			return
		}
	}
}

// RebuildIndexes restores the key order of the secondary indexes that have run out of labels.
func (d *Catalog) RebuildIndexes() {
	for _, r := range d.Ranges {
		if r.Index != nil && len(r.Index.Labels.Counts) > 0 {
			d.rebuildIndex(r.Index)
		}
	}
}

// rebuildIndex inserts a secondary index's entries again in sorted order. Rows that were loaded
// in another order can exhaust its labels.
func (d *Catalog) rebuildIndex(x *Index) {
	type indexed struct {
		rowstore.Label
		key txnproto.Key
		row []value.Value
	}
	var all []indexed
	for k, ok := d.Rows.From(x.Start()); ok && k < x.End(); k, ok = d.Rows.From(k + 1) {
		stored := d.Rows.Get(txnproto.Key(d.Rows.Get(k).Value))
		row := slices.Clone(d.ReadRow(x.Table, &stored))
		values, _ := x.Values(row)
		all = append(all, indexed{rowstore.Label{Tuple: x.Folded(values)}, stored.Key, row})
		d.Rows.Rows.Delete(k)
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].Less(&all[j].Label) })
	x.Labels, x.LastSeen = rowstore.Labels{}, 0
	for i := range all {
		entry, _ := x.Entry(d, all[i].row, all[i].key)
		d.Rows.Rows.Set(entry, EntryValue(all[i].key))
	}
}
