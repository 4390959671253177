package sql

import (
	"slices"

	"interleave/txnproto"
)

// generated is rows that insert … select … from generate_series makes and whose columns follow
// from their keys. While nobody changes them, they take no memory.
type generated struct {
	table    *table
	series   []*expression // the arguments of generate_series
	values   []*expression // by column
	distance int64         // from the number in the series to the primary key
}

// generate returns how the rows of an insert are generated, or nil where they must be kept.
func generate(m *changing) *generated {
	t, q := m.table, m.query
	if !t.key.direct || len(t.key.columns) != 1 || len(t.indexes)+len(t.checks)+len(t.refers) > 0 ||
		len(q.parts) != 1 || q.parts[0].series == nil || len(q.parts[0].series) > 2 || len(q.all)+len(q.sort) > 0 ||
		q.grouped || q.distinct || q.limit != nil || q.offset != nil {
		return nil
	}
	g := &generated{table: t, series: q.parts[0].series, values: make([]*expression, len(t.columns))}
	for i, at := range m.columns {
		if i < len(q.output) {
			g.values[at] = q.output[i]
		}
	}
	for at, e := range g.values {
		col := &t.columns[at]
		if e == nil {
			e = col.fallback
		}
		if e != nil && !e.certain || e == nil && col.notNull || col.sequence != nil && g.values[at] == nil {
			return nil
		}
		if e != nil && e.parts != 0 && col.typ.time.kind != notTime { // the conversion may fail
			return nil
		}
		g.values[at] = e
	}
	key := g.values[t.key.columns[0]]
	if !key.follows {
		return nil
	}
	g.distance = key.distance
	return g
}

// row fills in the columns of the row with that key.
func (g *generated) row(k txnproto.Key, row []Value) {
	f := frame{rows: [][]Value{{IntValue(int64(k&placeMask) - middle - g.distance)}}}
	for at, e := range g.values {
		row[at] = Value{}
		if e != nil {
			row[at] = g.table.columns[at].typ.take(e.eval(&f))
		}
	}
}

// insertMade adds generated rows to those of the start. It reports false where they must be
// inserted one by one: some have their keys already, or one does not fit.
func (w *writer) insertMade(g *generated) (int, bool) {
	if !w.access.isInitial() {
		return 0, false
	}
	start := &w.db.rows
	f := w.run.newFrame(1, nil)
	from, to := g.series[0].eval(f), g.series[1].eval(f)
	if from.IsNull() || to.IsNull() || from.n > to.n {
		return 0, true
	}
	x := &g.table.key
	keys := interval{x.at([]Value{IntValue(from.n + g.distance)}).first, x.at([]Value{IntValue(to.n + g.distance)}).end}
	if k, ok := start.From(keys.first); ok && k < keys.end {
		return 0, false
	}
	for _, k := range []txnproto.Key{keys.first, keys.end - 1} { // whatever is between them fits too
		row := make([]Value, len(g.table.columns))
		g.row(k, row)
		g.table.advanceAutoIncrement(row)
	}
	w.db.made = append(w.db.made, *g)
	start.series = append(start.series, series{keys, txnproto.Value(-len(w.db.made))})
	return int(keys.end - keys.first), true
}

// takeOut has rows that were generated take memory, as rows with entries in an index must.
func (d *catalogDB) takeOut(t *table) {
	d.rows.series = slices.DeleteFunc(d.rows.series, func(s series) bool {
		if d.ranges[s.first>>placeBits].table != t {
			return false
		}
		row := make([]Value, len(t.columns))
		d.made[-s.word-1].row(s.first, row)
		d.stored.add("stored rows", storedBytes(t, row)*int64(min(s.end-s.first, maxMemory)), 0)
		for k := s.first; k < s.end; k++ {
			if !d.rows.gone.Contains(k) {
				d.made[-s.word-1].row(k, row)
				d.rows.rows.Set(k, d.records.put(row))
			}
		}
		return true
	})
}

// empty takes all rows of a table and their entries away.
func (d *catalogDB) empty(t *table) {
	d.takeOut(t)
	for i, r := range d.ranges {
		if r.table != t {
			continue
		}
		for k, ok := d.rows.From(txnproto.Key(i) << placeBits); ok && k < txnproto.Key(i+1)<<placeBits; k, ok = d.rows.From(k + 1) {
			d.rows.rows.Delete(k)
		}
	}
}
