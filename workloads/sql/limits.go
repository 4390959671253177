package sql

import (
	"slices"

	"interleave/txnproto"
)

// Resource limits. They are fixed, so that a statement has the same outcome on every machine.
const (
	maxExamined  = 10_000_000  // rows that one statement examines
	maxAudited   = 200_000_000 // rows that a query on the initial or final state examines
	maxMemory    = 512 << 20   // estimated bytes of one usage
	maxValue     = 16 << 20    // bytes of a computed text
	maxColumns   = 1600        // of a table, as in PostgreSQL
	maxFromItems = 60
)

// checkExamined ends a statement that examines, or is about to examine, too many rows.
func (r *run) checkExamined(rows int64) {
	checkExamined(rows, r.session.rowLimit)
}

// checkExamined raises an error if a statement examines more rows than its limit.
func checkExamined(rows, limit int64) {
	if rows > limit {
		raise(LimitExceeded, "the statement examines more than the limit of %d rows", limit)
	}
}

// checkSeries refuses a query whose constant series alone are too long, so that its script fails
// when it is read. The query may be nil.
func (q *query) checkSeries() {
	if q == nil || q.limit != nil || len(q.first) > 0 {
		return
	}
	rows := int64(1)
	for _, s := range q.steps {
		args := q.parts[s.part].series
		if args == nil || slices.ContainsFunc(args, func(e *expression) bool { return !e.certain }) {
			return
		}
		v := append(evaluate(args, &frame{}), IntValue(1))
		if v[2].n == 0 {
			return
		}
		rows *= seriesLength(v[0].n, v[1].n, v[2].n)
		checkExamined(rows, maxExamined)
		if len(s.on)+len(s.filters) > 0 {
			return
		}
	}
}

// seriesLength counts the rows of generate_series, saturating far above any limit.
func seriesLength(from, to, step int64) int64 {
	if step < 0 {
		from, to, step = to, from, -step
	}
	if from > to {
		return 0
	}
	return int64(min(uint64(to-from)/uint64(step), 1<<32)) + 1
}

// usage estimates the memory of a growing set of rows or texts.
type usage struct{ items, bytes int64 }

// add counts one item. If the final number of items is known, it extrapolates from the first ones,
// so that an oversized statement fails before it has allocated the memory.
func (u *usage) add(what string, bytes, expected int64) {
	const sample = 64
	u.items++
	u.bytes += bytes
	if u.bytes > maxMemory || u.items == sample && u.bytes/sample*expected > maxMemory {
		raise(LimitExceeded, "%s need more than the limit of %d MiB", what, maxMemory>>20)
	}
}

func rowBytes(row []Value, perColumn int) int64 {
	n := perColumn * len(row)
	for i := range row {
		n += len(row[i].s)
	}
	return int64(n)
}

// heldRows estimates the memory of rows that a statement buffers.
type heldRows struct{ usage }

// hold counts a row that the statement keeps in memory.
func (u *heldRows) hold(f *frame, row []Value) {
	if !f.run.(*environment).run.session.unlimited {
		u.add("the statement's rows", 64+rowBytes(row, 32), f.expected)
	}
}

// holdFrame returns a copy of f, and counts it with that many extra values.
func (u *heldRows) holdFrame(f *frame, extra int) *frame {
	bytes := int64(256 + 32*extra)
	for _, row := range f.rows {
		bytes += rowBytes(row, 32)
	}
	u.add("the statement's rows", bytes, f.expected)
	return f.kept()
}

const entryBytes = 48 // of a key in Memory

// storedBytes estimates a table row with its index entries.
func storedBytes(t *table, row []Value) int64 {
	return int64(entryBytes*(1+len(t.indexes))) + rowBytes(row, 8)
}

// record stores a row version. All statements of a schema share one limit.
func (w *writer) record(t *table, row []Value) txnproto.Value {
	u := &w.stored
	if w.access.isInitial() {
		u = &w.db.stored
	}
	u.add("stored rows", storedBytes(t, row), 0)
	return w.db.records.put(row)
}

// computed counts a value that an expression has made, and returns it.
func (f *frame) computed(v Value) Value {
	if len(v.s) > maxValue {
		raise(LimitExceeded, "a string is longer than the limit of %d MiB", maxValue>>20)
	}
	const short = 1024 // such texts count only in the rows that keep them
	if len(v.s) > short && f.hasEnv() {
		f.run.CountText(len(v.s))
	}
	return v
}

// countExpression bounds compilation, which visits nested subqueries in conditions repeatedly.
func (c *reporter) countExpression() {
	limit := 200_000 + 4*len(c.Text)
	if c.log.compiled++; c.log.compiled > limit {
		raise(LimitExceeded, "subqueries nested too deeply: the plan exceeds the limit of %d expressions", limit)
	}
}

// generatedIn counts the keys in an interval that belong to series.
func (m *memoryStore) generatedIn(keys interval) (n int64) {
	for _, s := range m.series {
		if first, end := max(s.first, keys.first), min(s.end, keys.end); first < end {
			n += int64(end - first)
		}
	}
	return n
}

// InitialRows counts the rows and index entries before a run, without reading them.
func (d *catalogDB) InitialRows() int64 {
	return int64(d.rows.rows.Len()) + d.rows.generatedIn(interval{0, txnproto.Key(d.InitialKeys())})
}
