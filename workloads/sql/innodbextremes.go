package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
)

// The optimizer replaces MIN or MAX by one lookup in an index, if the conditions only fix the
// preceding columns of that index and bound the aggregated one (opt_sum_query in MySQL's
// sql/opt_sum.cc). The lookup locks the nearest record before it is compared with the conditions, so
// an empty range locks its neighbour, at every isolation level.

// isExtreme reports whether a is MIN or MAX of a plain column.
func (a *aggregate) isExtreme() bool {
	return (a.name == "min" || a.name == "max") && len(a.args) == 1 && a.args[0].origin != nil && a.args[0].name == a.args[0].origin.name
}

// isComparison reports whether the bounds of a condition, if it has any, are equivalent to it.
func isComparison(n nodes.Node) bool {
	e, ok := n.(*nodes.A_Expr)
	_, isNullTest := n.(*nodes.NullTest)
	return isNullTest || ok && e.Kind != nodes.AEXPR_LIKE
}

// extremePath returns the path whose first or last row has the value of a, or nil.
func (q *query) extremePath(a *aggregate) (best *path) {
	if !a.isExtreme() || len(q.groups) > 0 || len(q.steps) != 1 || q.residual ||
		slices.ContainsFunc(q.bounds, func(b bound) bool { return len(b.values) != 1 || !b.isConstant() }) {
		return nil
	}
	for _, p := range q.steps[0].candidates {
		if p.endsWith(a.args[0], q.bounds) && (best == nil || p.index.keyClass() < best.index.keyClass()) {
			best = p
		}
	}
	return best
}

// isConstant reports whether the values of b depend on no row of its query or of one around it.
func (b *bound) isConstant() bool {
	return !slices.ContainsFunc(b.values, func(e *expression) bool { return e.parts != 0 || e.outside })
}

// endsWith reports whether p applies all the bounds, and the last column that it uses is e.
func (p *path) endsWith(e *expression, bounds []bound) bool {
	columns, n := p.index.columns, len(p.equal)
	if !p.index.ordered() || p.index.where != nil {
		return false
	}
	last := slices.IndexFunc(columns, func(at int) bool { return e.origin == &p.table.columns[at].attribute })
	switch {
	case last >= 0 && (n == last || n == last+1):
		columns = columns[:last+1]
	case last >= 0 || n < len(columns) || len(p.table.short) > 0 || !p.sortedBy([]sorting{{by: e, nullFirst: true}}, 0):
		return false
	default: // equal entries are in primary-key order
	}
	return !slices.ContainsFunc(bounds, func(b bound) bool { return !slices.Contains(columns, b.column) })
}

// ReadExtremes looks up the MIN and MAX aggregates of a locking read. It reports whether that has
// determined the result, which it passes to yield.
func (en *innodbEngine) ReadExtremes(q *query, f *frame, yield func(*frame)) (done bool) {
	if !en.locksRanges || len(q.aggregates) == 0 || len(q.steps) != 1 || !en.run.simulated || en.innodbLock(q, 0) == nil {
		return false
	}
	sums, done := make([]Value, len(q.aggregates)), true
	for i, a := range q.aggregates {
		p := q.extremePath(a)
		if p == nil {
			done = false
			continue
		}
		if !holds(q.first, f) || !en.readEnd(q, p, a, f) {
			for i, a := range q.aggregates {
				sums[i] = a.result(&total{})
			}
			done = true
			break
		}
		sums[i] = a.args[0].eval(f)
	}
	if f.sums = sums; done && (q.having == nil || q.having.eval(f).IsTrue()) {
		yield(f)
	}
	return done
}

// readEnd loads the row that has the value of a into f, and reports whether there is one.
func (en *innodbEngine) readEnd(q *query, p *path, a *aggregate, f *frame) (found bool) {
	s := &step{path: p}
	c := &cursor{engine: en, path: p, lock: en.innodbLock(q, 0), step: s, frame: f, wanted: 1}
	c.extreme, c.keeps, c.alone, c.selects = true, true, true, true
	c.next = func(int64) bool {
		found = holds(q.all, f)
		return !found
	}
	if a.name == "max" {
		c.read(true)
		return found
	}
	column, n := a.args[0].origin, len(p.equal)
	if column.notNull || p.low != nil || n == len(p.index.columns) || column != &p.table.columns[p.index.columns[n]].attribute {
		c.read(false)
		return found
	}
	// Nulls come first. The server skips them, and looks for one if there is no other value.
	nulls := &path{table: p.table, index: p.index, equal: append(slices.Clip(p.equal), []*expression{isNull})}
	for _, keys := range nulls.intervals(f) {
		c.skipTo = keys.end
	}
	if c.read(false); !found {
		c.path, c.skipTo, c.extreme = nulls, 0, false
		c.read(false)
	}
	return found
}

// checkIndexEnd adds a caveat if the server could answer a locking query from the ends of an index's
// ranges, but the simulator cannot.
func (c *queryCompiler) checkIndexEnd(q *query) {
	descends := q.limit != nil && len(q.sort) > 0 && q.sort[0].down && q.indexes(q.sort[0].by)
	extremes := slices.ContainsFunc(q.aggregates, func(a *aggregate) bool { return a.isExtreme() && q.indexes(a.args[0]) })
	q.needsIndexEnd = descends || extremes && len(q.groups) == 0
	if len(q.locks) > 0 && ((descends || extremes) && len(q.steps) > 1 || extremes && len(q.groups) > 0) {
		c.caveat(onInnoDB, "this locking read locks its whole range; InnoDB may read only one end of an index")
	}
}

// indexes reports whether e is a column in an index that one of the query's tables could be read by.
func (q *query) indexes(e *expression) bool {
	for _, s := range q.steps {
		if s.path == nil || s.path.exact() {
			continue
		}
		for x := range s.path.table.allIndexes {
			if slices.ContainsFunc(x.columns, func(at int) bool { return e.origin == &x.table.columns[at].attribute }) {
				return true
			}
		}
	}
	return false
}
