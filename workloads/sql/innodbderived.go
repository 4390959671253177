package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
)

// derivedTable is a subquery in FROM, or a WITH query, under InnoDB. The server either merges it
// into the outer query, whose conditions then select an index, or materializes it, which reads and
// locks all its rows once (MySQL 8.4 manual, sec. 10.2.2.4 and 10.2.2.5).
type derivedTable struct {
	node       nodes.Node
	query      *query
	correlated bool
	cte        *cte // nil for a subquery
}

// derive describes a derived table, or returns nil in other dialects. reads is the number of the
// statement's subquery reads that precede it.
func (c *queryCompiler) derive(n nodes.Node, q *query, reads int) *derivedTable {
	if !c.db.rules.MergesDerivedTables || c.prepared == nil {
		return nil
	}
	c.prepared.subqueries.markDerived(reads, !q.mergeable())
	return &derivedTable{node: n, query: q, correlated: reachesOut(q)}
}

// deriveCTE is derive for a reference to a WITH query.
func (c *queryCompiler) deriveCTE(e *cte) *derivedTable {
	if e.query == nil || !c.db.rules.MergesDerivedTables {
		return nil
	}
	return &derivedTable{node: e.node, query: e.query, cte: e}
}

func (q *query) mergeable() bool {
	return len(q.steps) > 0 && q.source == nil && q.union == nil && !q.grouped && !q.distinct && q.limit == nil && q.offset == nil
}

// merges reports whether the server merges d. MySQL merges none in an UPDATE or DELETE, and MariaDB
// none that reads the target of an UPDATE.
func (en *innodbEngine) merges(d *derivedTable) bool {
	readsTarget := en.joinsTarget && slices.ContainsFunc(d.query.parts, func(p *part) bool { return p.table == en.target })
	return d.query.mergeable() && !readsTarget && !(en.target != nil && en.server.mysql) && (d.cte == nil || d.cte.readers == 1)
}

// ScanDerived is partRows for a derived table.
func (en *innodbEngine) ScanDerived(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool {
	d, on := q.parts[s.part].derived, true
	yield := func(inner *frame, row []Value) bool {
		f.rows[s.part] = row
		on = next(max(inner.expected, 1))
		return on
	}
	if !en.merges(d) {
		en.materialize(q, s, f).each(en.run, yield)
		return on
	}
	reordered := len(q.sort) > 0 && q.limit != nil || slices.ContainsFunc(q.aggregates, (*aggregate).isExtreme)
	en.run.caveatIf((reordered || len(d.query.steps) > 1) && en.innodbLock(d.query, 0) != nil,
		"derived table "+q.parts[s.part].name+" is read before the outer query; the server merges them and may lock less")
	var known uint64
	for i := 0; q.steps[i].part != s.part; i++ {
		known |= 1 << q.steps[i].part
	}
	merged := q.pushDown(s, f, func(b *bound) bool {
		return !slices.ContainsFunc(b.values, func(e *expression) bool { return e.parts&^known != 0 })
	})
	if len(merged.steps) == 1 && len(s.filters) > 0 && !s.outer && !en.locksGaps() { // rows that fail them are unlocked
		merged = merged.withFilter(func(inner *frame) bool {
			f.rows[s.part] = evaluate(d.query.output, inner)
			return holds(s.filters, f)
		})
	}
	en.reader.query(merged, f.around, wanted, yield)
	return on
}

// withFilter returns a copy of a query with one step, whose rows must also pass a test.
func (q *query) withFilter(test func(*frame) bool) *query {
	filtered, s := *q, q.steps[0]
	s.filters = append(slices.Clip(s.filters), &expression{kind: Bool, eval: func(f *frame) Value { return BoolValue(test(f)) }})
	filtered.steps = []step{s}
	return &filtered
}

// materialize returns the rows of the derived table of a step. Unless it is correlated, they are
// computed once per statement.
func (en *innodbEngine) materialize(q *query, s *step, f *frame) *cachedRows {
	d := q.parts[s.part].derived
	if d.cte != nil && d.cte.readers > 1 {
		return en.reader.evaluateCTE(d.cte)
	}
	result := en.reader.cached(d.node)
	if result.complete {
		return result
	}
	if d.correlated {
		result = &cachedRows{}
	}
	en.reader.query(q.pushDown(s, f, (*bound).isConstant), f.around, 0, func(inner *frame, row []Value) bool {
		result.add(inner, row)
		return true
	})
	result.complete = true
	return result
}

// pushDown returns the query of a step's derived table, with its path narrowed by the usable bounds
// that q has on its columns. q still tests its conditions.
func (q *query) pushDown(s *step, f *frame, usable func(*bound) bool) *query {
	return q.parts[s.part].derived.query.narrowed(slices.DeleteFunc(slices.Clone(q.bounds), func(b bound) bool {
		return b.part != s.part || !usable(&b)
	}), f)
}

// narrowed returns q with bounds on its result columns, whose values are evaluated in f.
func (q *query) narrowed(bounds []bound, f *frame) *query {
	inner := *q
	if len(inner.steps) != 1 || inner.source != nil || inner.limit != nil || inner.offset != nil {
		return q
	}
	if q.union != nil {
		inner.union = q.union.narrowed(bounds, f)
		return &inner
	}
	for _, b := range bounds {
		from := q.column(b.column)
		b.part, b.column, b.values = 0, inner.parts[0].columnOf(from), slices.Clone(b.values)
		if b.column < 0 || inner.grouped && (inner.parts[0].table == nil || !hasColumn(inner.groups, from.origin)) {
			continue
		}
		for i, e := range b.values {
			if e != isNull {
				b.values[i] = fixed(e.eval(f))
			}
		}
		inner.bounds = append(slices.Clip(inner.bounds), b)
	}
	if len(inner.bounds) == len(q.bounds) || inner.parts[0].table == nil {
		return &inner
	}
	inner.steps, inner.topN = []step{inner.stepWith(inner.bounds, inner.steps[0].filters)}, nil
	inner.sorted = inner.plainSort && inner.steps[0].path.sortedBy(inner.sort, 0)
	return &inner
}

// stepWith returns a step that reads q's first part by the bounds that need no other part.
func (q *query) stepWith(bounds []bound, filters []*expression) step {
	best, _ := pathTo(q.parts[0], 0, bounds, 0)
	return step{path: best, candidates: pathsTo(q.parts[0], 0, bounds, 0), filters: filters}
}

// columnOf returns the position of the column of p, the only part of its query, that e is, or -1.
func (p *part) columnOf(e *expression) int {
	at := p.column(e.name)
	switch {
	case at < 0 || e.parts != 1 || e.outside:
		return -1
	case p.table != nil && e.origin == &p.table.columns[at].attribute:
		return at
	case p.derived != nil && e.certain && e.kind == Int && p.columns[at].kind == Int: // a cast keeps the name
		return at
	default:
		return -1
	}
}
