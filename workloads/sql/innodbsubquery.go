package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
)

// When a subquery is evaluated, and whether its result can select an index, decides which rows a
// statement locks and in which order. The rules reproduce EXPLAIN and the lock tables of the servers.

// subqueries is what a statement records about its subqueries.
type subqueries struct {
	reads   []subqueryRead
	scalars []scalarSubquery // the uncorrelated ones
}

// subqueryRead is a table in the FROM clause of a subquery.
type subqueryRead struct {
	table        *table
	aliased      bool
	derived      bool // it is inside a derived table
	materialized bool // that cannot be merged
}

type scalarSubquery struct {
	node  nodes.Node
	query *query
}

func (c *queryCompiler) noteSubqueryRead(t *table, n *nodes.RangeVar) {
	if _, inside := c.owner.(*nodes.SubLink); inside && c.prepared != nil {
		aliased := n.Alias != nil && n.Alias.Aliasname != t.name
		c.prepared.subqueries.reads = append(c.prepared.subqueries.reads, subqueryRead{table: t, aliased: aliased})
	}
}

func (c *queryCompiler) subqueryReads() int {
	if c.prepared == nil {
		return 0
	}
	return len(c.prepared.subqueries.reads)
}

// markDerived records that the reads from the given number on are inside a derived table.
func (s *subqueries) markDerived(from int, materialized bool) {
	for i := from; i < len(s.reads); i++ {
		s.reads[i].derived, s.reads[i].materialized = true, s.reads[i].materialized || materialized
	}
}

func (c *queryCompiler) noteScalarSubquery(e *expression, n nodes.Node, q *query) {
	if e.subquery = q; !e.outside && c.prepared != nil {
		c.prepared.subqueries.scalars = append(c.prepared.subqueries.scalars, scalarSubquery{n, q})
	}
}

// hasSubqueryRead reports whether a subquery of the statement reads t in a way that matches.
func (en *innodbEngine) hasSubqueryRead(t *table, matches func(subqueryRead) bool) bool {
	return en.run.statement != nil &&
		slices.ContainsFunc(en.run.statement.subqueries.reads, func(read subqueryRead) bool { return read.table == t && matches(read) })
}

// prepareChange does what the server does before it reads the first row of an UPDATE or DELETE.
func (en *innodbEngine) prepareChange(m *changing) {
	en.target, en.locksReads = m.table, m.values == nil
	if en.server.mysql || en.run.statement == nil || !en.run.simulated {
		return
	}
	en.rereadsTarget = en.hasSubqueryRead(m.table, func(read subqueryRead) bool { return !read.materialized })
	en.joinsTarget = en.rereadsTarget && m.values != nil
	en.locksReads = en.locksReads || en.joinsTarget
	for _, s := range en.run.statement.subqueries.scalars {
		if s.query.readByOptimizer() {
			en.reader.once(s.node, s.query, 0)
		}
	}
}

// readByOptimizer reports whether the optimizer computes q, which has one row at most, by lookups.
func (q *query) readByOptimizer() bool {
	if len(q.steps) != 1 {
		return false
	}
	if d := q.parts[0].derived; d != nil {
		return d.query.readByOptimizer()
	}
	scans := func(a *aggregate) bool { return q.extremePath(a) == nil }
	return q.steps[0].path != nil && q.steps[0].path.single() || len(q.aggregates) > 0 && !slices.ContainsFunc(q.aggregates, scans)
}

// derivedSource returns the derived table that is all of q's FROM clause, or nil.
func (q *query) derivedSource() *derivedTable {
	if q == nil || len(q.steps) != 1 {
		return nil
	}
	return q.parts[0].derived
}

// planSubqueries returns q, which locks its first part, as the server plans it if that differs from
// looking up the rows that a subquery selects. Like other plans, it applies only to small tables.
func (o *innodbOptimizer) planSubqueries(q *query, f *frame) *query {
	t := q.parts[0].table
	singleTable := o.engine.lacksSemijoin(q)
	joinsIn := len(q.steps) == 2 && q.parts[q.steps[0].part].hidden && q.steps[1].part == 0
	late := func(b bound) bool { return slices.ContainsFunc(b.values, o.awaitsMaterialization) }
	if t == nil || !joinsIn && !(singleTable && len(q.steps) == 1 && slices.ContainsFunc(q.bounds, late)) {
		return q
	}
	if !o.db.startsWithAtMost(t, smallTable) {
		o.run.caveatIf(singleTable, "the subquery selects rows of "+t.name+" by an index; MariaDB 10.11 may scan and lock the whole table")
		return q
	}
	own := slices.DeleteFunc(slices.Clone(q.all), func(e *expression) bool { return e.parts != 1 })
	planned := *q
	planned.steps = []step{q.stepWith(slices.DeleteFunc(slices.Clone(q.bounds), func(b bound) bool { return singleTable && late(b) }), own)}
	scans := planned.steps[0].path.score() == 0
	if singleTable {
		o.run.caveatIf(scans, "MariaDB 10.11 scans and locks all of "+t.name+" for this subquery; later versions may use an index")
	}
	if !joinsIn {
		return &planned
	}
	values := step{part: q.steps[0].part, filters: slices.DeleteFunc(slices.Clone(q.all), func(e *expression) bool { return e.parts <= 1 })}
	if singleTable {
		return planned.withFilter(o.membership(q, values))
	}
	if !o.readsTableFirst(q.parts[values.part].subquery, planned.steps[0].path, f) {
		return q
	}
	o.run.caveatIf(scans, "IN with a derived table scans and locks all of "+t.name+", which is small; on a larger table the server uses the index")
	planned = *o.choosePath(&planned, f)
	planned.steps = append(planned.steps, values)
	return &planned
}

// lacksSemijoin reports whether q is the search of a single-table write in MariaDB 10.11.
func (en *innodbEngine) lacksSemijoin(q *query) bool {
	return q.changes && !en.server.mysql && !en.joinsTarget
}

// awaitsMaterialization reports whether e is a subquery that the optimizer of such a search does not
// evaluate, because it reads a materialized table. One whose lookup has failed is known to be empty.
func (o *innodbOptimizer) awaitsMaterialization(e *expression) bool {
	subquery, _ := e.subquery.(*query)
	d := subquery.derivedSource()
	if d == nil || len(d.query.steps) == 0 || d.query.mergeable() {
		return false
	}
	rows := o.reader.cached(d.node)
	return !(rows.complete && len(rows.rows) == 0 && d.query.readByOptimizer())
}

// membership returns MariaDB's test of a row for IN, whose values are the given step of q. It looks
// the row's value up if only that lets the subquery use an index, and else materializes the subquery.
func (o *innodbOptimizer) membership(q *query, values step) func(*frame) bool {
	p := q.parts[values.part]
	key := slices.IndexFunc(q.bounds, func(b bound) bool { return b.part == 0 && len(b.values) == 1 && b.values[0].parts == 1<<values.part })
	if key >= 0 && o.scansForKey(p.subquery, 0) {
		return func(f *frame) (found bool) {
			equal := bound{op: "=", values: []*expression{fixed(f.rows[0][q.bounds[key].column])}}
			o.reader.query(p.subquery.narrowed([]bound{equal}, f), nil, 1, func(_ *frame, row []Value) bool {
				f.rows[values.part] = row
				found = holds(values.filters, f)
				return !found
			})
			return found
		}
	}
	if p.subquery.readByOptimizer() {
		o.reader.query(p.query, nil, 0, func(*frame, []Value) bool { return false })
	}
	test := &query{parts: q.parts, steps: []step{values}}
	return func(f *frame) bool { return !o.reader.joinFrom(test, f, 0, 0, 0, func() bool { return false }) }
}

// scansForKey reports whether q scans a whole table, and a column of its result leads an index there.
func (o *innodbOptimizer) scansForKey(q *query, column int) bool {
	if !q.mergeable() || len(q.steps) != 1 {
		return false
	}
	p := q.parts[0]
	switch at := p.columnOf(q.column(column)); {
	case at < 0:
		return false
	case p.derived != nil:
		return len(q.bounds) == 0 && o.engine.merges(p.derived) && o.scansForKey(p.derived.query, at)
	default:
		return q.steps[0].path.score() == 0 && p.table.leadsIndex(at)
	}
}

// readsTableFirst reports whether a semijoin reads the outer table by p and tests each row, instead
// of looking up the subquery's values. That is cheaper on a few rows, if these are materialized.
func (o *innodbOptimizer) readsTableFirst(subquery *query, p *path, f *frame) bool {
	d := subquery.derivedSource()
	if d == nil || d.correlated || o.engine.merges(d) {
		return false
	}
	inner, values := d.query, 1
	innerFrame := o.run.newFrame(len(inner.parts), nil)
	_, limit := o.reader.bounds(inner, innerFrame)
	if inner.readByOptimizer() && inner.mergeable() && !o.server.mysql {
		return false
	}
	single := limit == 1 || inner.grouped && len(inner.groups) == 0 || inner.readByOptimizer()
	if !single && len(inner.steps) == 1 && inner.steps[0].path != nil {
		if values = o.count(inner.steps[0].path, innerFrame); limit >= 0 {
			values = min(values, limit)
		}
	}
	most := 5*values - 4
	if o.server.mysql {
		most = 5*values/2 - 3
	}
	if o.count(p, f) > max(most, 6) {
		return false
	}
	if single && o.server.mysql { // its optimizer materializes a single row
		o.engine.materialize(subquery, &subquery.steps[0], o.run.newFrame(1, nil))
	}
	return true
}

// The errors for subqueries that the servers cannot run.
const (
	mysqlTargetInSubquery Code = "1093"
	mysqlNotSupportedYet  Code = "1235"
)

// checkSubqueries fails as MySQL does if a subquery reads the target of a write.
func (en *innodbEngine) checkSubqueries(m *changing) {
	rejected := func(read subqueryRead) bool { return !read.derived && (m.rows == nil || !read.aliased) }
	if (m.tag == "UPDATE" || m.tag == "DELETE" || m.rows != nil) && en.server.mysql && en.hasSubqueryRead(m.table, rejected) {
		raise(mysqlTargetInSubquery, "a subquery cannot read the target table %s, except inside a derived table", m.table.name)
	}
}

// checkSubqueryLimit fails as both servers do for LIMIT in the subquery of IN, ANY or ALL.
func (c *checker) checkSubqueryLimit(n *nodes.SubLink) {
	kind := nodes.SubLinkType(n.SubLinkType)
	if (kind == nodes.ANY_SUBLINK || kind == nodes.ALL_SUBLINK) && c.db.rules.SubqueryLimitError != "" && hasLimit(n.Subselect.(*nodes.SelectStmt)) {
		c.fail(c.db.rules.SubqueryLimitError, "limit", "a subquery of IN, ANY or ALL cannot have LIMIT, except inside a derived table")
	}
}

// hasLimit reports whether a query, which may be nil, or an arm of its UNION has LIMIT.
func hasLimit(n *nodes.SelectStmt) bool {
	return n != nil && (n.LimitCount != nil || hasLimit(n.Larg) || hasLimit(n.Rarg))
}
