package sql

import (
	"slices"

	"interleave/txnproto"
)

// On a small table InnoDB's choice of access path depends on a few rows, and it decides what a
// statement locks. So a locking statement on such a table counts the entries in each usable range, as
// the optimizer does, and applies the thresholds that EXPLAIN shows on MariaDB 10.11 and MySQL 9.6.

// smallTable is the most initial rows for which paths are chosen by counting.
const smallTable = 100

// innodbPlan returns q with the access path for the current contents of its table.
func (o *innodbOptimizer) innodbPlan(q *query, f *frame) *query {
	if q.planned || len(q.steps) == 0 || !o.run.simulated || o.engine.innodbLock(q, 0) == nil {
		return q
	}
	if q = o.planSubqueries(q, f); len(q.steps) > 1 || q.steps[0].path == nil {
		return q
	}
	return o.choosePath(q, f)
}

// choosePath is innodbPlan for a locking read of one table.
func (o *innodbOptimizer) choosePath(q *query, f *frame) *query {
	s := q.steps[0]
	best := s.path
	free := q.parts[0].hint == nil
	if free && o.db.startsWithAtMost(best.table, smallTable) && !(q.sorted && q.limit != nil && !best.index.primary()) {
		best = o.cheapestPath(q, f)
	} else if !o.db.startsWithAtMost(best.table, smallTable) {
		best = o.chooseIndex(q)
	}
	if free && best.index.primary() && !q.changes {
		best = o.coveringScan(q, best, f)
	}
	planned := *q
	s.path, planned.planned = best, true
	planned.steps, planned.sorted = []step{s}, q.plainSort && best.sortedBy(q.sort, 0)
	if len(q.sort) > 0 && !q.needsSort() {
		planned.sort = nil
	}
	planned.planIndexEnd()
	return &planned
}

// coveringScan returns a scan of an index that has all columns of q, if that is preferred to p, a
// path in the primary key. On a table of a few rows it even replaces a range or several lookups.
func (o *innodbOptimizer) coveringScan(q *query, p *path, f *frame) *path {
	t, used := p.table, q.parts[0].used
	scan := &path{table: t, index: t.coveringIndex(used)}
	switch {
	case scan.index != nil && !q.needsSort():
		if p.score() == 0 {
			return scan
		}
	case t.key.hasColumns(used) && (o.server.mysql || !q.needsSort()) && p.score() > 0:
		scan.index = &t.key
	default:
		return p
	}
	most := 0
	switch lookups := len(p.intervals(f)); {
	case o.server.mysql && (lookups > 1 || p.hasRange()):
		most = 4
	case !o.server.mysql && lookups > 1:
		most = 3 * lookups
	}
	if most > 0 && o.db.startsWithAtMost(t, smallTable) && o.count(scan, f) <= most {
		return scan
	}
	return p
}

// needsSort reports whether q has a sort key that no condition fixes.
func (q *query) needsSort() bool {
	return slices.ContainsFunc(q.sort, func(s sorting) bool {
		at := q.parts[0].columnOf(s.by)
		return !slices.ContainsFunc(q.bounds, func(b bound) bool { return b.column == at && b.op == "=" && len(b.values) == 1 && b.isConstant() })
	})
}

// followsOrder reports whether reading p forwards or backwards yields the rows of q in their order.
func (q *query) followsOrder(p *path) bool {
	reversed := q.reversedSort()
	return q.plainSort && p.sortedBy(q.sort, 0) || reversed != nil && p.sortedBy(reversed, 0)
}

// cheapestPath returns the range with the fewest entries, or a scan of the table if that is cheaper.
func (o *innodbOptimizer) cheapestPath(q *query, f *frame) *path {
	best := q.steps[0].path
	usable := slices.DeleteFunc(slices.Clone(q.steps[0].candidates), func(p *path) bool { return p.score() == 0 })
	if len(usable) == 0 || best.exact() && (!q.changes || best.index.primary() || o.server.mysql) || len(usable) == 1 && (best.exact() || best.index.primary()) {
		return best
	}
	slices.SortStableFunc(usable, func(a, b *path) int { return a.index.keyClass() - b.index.keyClass() })
	entries := smallTable + 1
	for _, p := range usable {
		n := max(o.count(p, f), 1)
		if p.index.primary() {
			n = (n + 2) / 3 // no lookups
		}
		if n < entries || n == entries && len(p.index.columns) < len(best.index.columns) && !best.index.primary() && !o.server.mysql {
			best, entries = p, n
		}
	}
	if best.index.primary() || entries > smallTable || entries < 2 && len(q.sort) == 0 || best.index.holds(q.parts[0].used) && !q.changes {
		return best
	}
	all := &path{table: best.table, index: &best.table.key}
	if rows := o.count(all, f); rows <= smallTable && o.prefersScan(q, f, best, entries, rows) {
		return all
	}
	return best
}

// prefersScan reports whether the optimizer reads all rows of a table instead of some entries of p.
func (o *innodbOptimizer) prefersScan(q *query, f *frame, p *path, entries, rows int) bool {
	ranged := p.hasRange()
	all := path{table: p.table, index: &p.table.key}
	if q.limit != nil && q.followsOrder(p) {
		return false
	}
	if q.followsOrder(&all) { // the scan saves the sort, and with a limit it may end early
		_, most := o.reader.bounds(q, f)
		switch {
		case most >= 0 && entries*(entries+1) > rows*most:
			return true
		case o.server.mysql && ranged && (rows <= 4 || most >= 0 && rows <= 6 || 2*entries > rows):
			return true
		}
	}
	if o.server.mysql {
		return 7*entries > 2*(rows+21) && (ranged || q.changes)
	}
	return 6*entries > rows+14
}

// count returns the number of entries on a path, or more than smallTable. Like the optimizer's index
// dive it takes no locks, and includes uncommitted changes and the entries that they delete.
func (o *innodbOptimizer) count(p *path, f *frame) (n int) {
	o.access.eachInterval(p, f, 0, func(keys interval, _ int) bool {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.first, End: keys.end, Limit: smallTable + 1, Newest: true, SQL: txnproto.Dirty}
		for _, row := range o.access.do(op).Rows {
			if row.Exists || (row.Dirty || row.Own) && !p.unbounded() {
				n++
			}
		}
		return n <= smallTable
	})
	return n
}

// startsWithAtMost reports whether a table has at most n initial rows. It counts only as far as needed.
func (d *catalogDB) startsWithAtMost(t *table, n int) bool {
	for t.counted <= n && t.uncounted != t.key.end() {
		k, ok := d.From(max(t.uncounted, t.key.start()))
		if t.uncounted = t.key.end(); ok && k < t.key.end() {
			t.counted, t.uncounted = t.counted+1, k+1
		}
	}
	return t.counted <= n
}

// coveringIndex returns the narrowest secondary index that has the columns, or nil.
func (t *table) coveringIndex(columns uint64) (best *index) {
	for _, x := range t.indexes {
		if x.where == nil && x.holds(columns) && (best == nil || len(x.columns) < len(best.columns)) {
			best = x
		}
	}
	return best
}

// keyClass ranks an index as the server sorts them.
func (x *index) keyClass() int {
	switch {
	case !x.unique:
		return 2
	case slices.ContainsFunc(x.columns, func(at int) bool { return !x.table.columns[at].notNull }):
		return 1
	default:
		return 0
	}
}
