package innodb

import (
	"slices"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// hasSubqueryRead reports whether a subquery of the statement has a read of t that satisfies matches.
func (en *engine) hasSubqueryRead(t *catalog.Table, matches func(plan.SubqueryRead) bool) bool {
	return en.Run.Statement != nil &&
		slices.ContainsFunc(en.Run.Statement.Subqueries.Reads, func(read plan.SubqueryRead) bool { return read.Table == t && matches(read) })
}

// prepareChange decides how the subqueries of an UPDATE or DELETE lock, and runs those that the server's
// optimizer evaluates before the first row is read.
func (en *engine) prepareChange(m *plan.Write) {
	en.target, en.locksReads = m.Table, m.Values == nil
	if en.server.mysql || en.Run.Statement == nil || !en.Run.Simulated {
		return
	}
	en.rereadsTarget = en.hasSubqueryRead(m.Table, func(read plan.SubqueryRead) bool { return !read.Materialized })
	en.joinsTarget = en.rereadsTarget && m.Values != nil
	en.locksReads = en.locksReads || en.joinsTarget
	for _, s := range en.Run.Statement.Subqueries.Scalars {
		if readByOptimizer(s.Query) {
			en.Reader.RunOnce(s.Node, s.Query, 0)
		}
	}
}

// readByOptimizer reports whether q has at most one row, which the optimizer computes by index lookups.
func readByOptimizer(q *plan.Query) bool {
	if len(q.Steps) != 1 {
		return false
	}
	if d := q.Relations[0].Derived; d != nil {
		return readByOptimizer(d.Query)
	}
	scans := func(a *expr.Aggregate) bool { return extremePath(q, a) == nil }
	return q.Steps[0].Path != nil && q.Steps[0].Path.IsSingleRow() || len(q.Aggregates) > 0 && !slices.ContainsFunc(q.Aggregates, scans)
}

// derivedSource returns the derived table that is the only item of q's FROM clause, or nil.
func derivedSource(q *plan.Query) *plan.DerivedTable {
	if q == nil || len(q.Steps) != 1 {
		return nil
	}
	return q.Relations[0].Derived
}

// planSubqueries handles a query q that locks its first relation, and selects those rows with a subquery. By default,
// the subquery's values are looked up in an index. If the server uses another plan, planSubqueries returns that plan,
// and otherwise q. Like the other run-time planning, it applies only to small tables.
func (o *optimizer) planSubqueries(q *plan.Query, f *expr.Frame) *plan.Query {
	t := q.Relations[0].Table
	singleTable := o.engine.lacksSemijoin(q)
	joinsIn := len(q.Steps) == 2 && q.Relations[q.Steps[0].Relation].Hidden && q.Steps[1].Relation == 0
	late := func(b plan.Bound) bool { return slices.ContainsFunc(b.Values, o.awaitsMaterialization) }
	if t == nil || !joinsIn && !(singleTable && len(q.Steps) == 1 && slices.ContainsFunc(q.Bounds, late)) {
		return q
	}
	if !o.db.HasAtMost(t, smallTable) {
		o.run.CaveatIf(singleTable, "the subquery selects rows of "+t.Name+" by an index; MariaDB 10.11 may scan and lock the whole table")
		return q
	}
	own := slices.DeleteFunc(slices.Clone(q.Conditions), func(e *expr.Expr) bool { return e.Relations != 1 })
	planned := *q
	planned.Steps = []plan.Step{stepWith(q, slices.DeleteFunc(slices.Clone(q.Bounds), func(b plan.Bound) bool { return singleTable && late(b) }), own)}
	scans := planned.Steps[0].Path.Score() == 0
	if singleTable {
		o.run.CaveatIf(scans, "MariaDB 10.11 scans and locks all of "+t.Name+" for this subquery; later versions may use an index")
	}
	if !joinsIn {
		return &planned
	}
	values := plan.Step{Relation: q.Steps[0].Relation, Filters: slices.DeleteFunc(slices.Clone(q.Conditions), func(e *expr.Expr) bool { return e.Relations <= 1 })}
	if singleTable {
		return withFilter(&planned, o.membership(q, values))
	}
	if !o.readsTableFirst(q.Relations[values.Relation].Subquery, planned.Steps[0].Path, f) {
		return q
	}
	o.run.CaveatIf(scans, "IN with a derived table scans and locks all of "+t.Name+", which is small; on a larger table the server uses the index")
	planned = *o.choosePath(&planned, f)
	planned.Steps = append(planned.Steps, values)
	return &planned
}

// lacksSemijoin reports whether q is the search of a single-table UPDATE or DELETE in MariaDB 10.11, which does not
// turn IN into a semijoin there.
func (en *engine) lacksSemijoin(q *plan.Query) bool {
	return q.IsWriteSearch && !en.server.mysql && !en.joinsTarget
}

// awaitsMaterialization reports whether e is a subquery that MariaDB's optimizer cannot evaluate while it plans a
// single-table write, because the subquery reads a materialized derived table. The exception is a derived table that
// the optimizer has already found to be empty by an index lookup.
func (o *optimizer) awaitsMaterialization(e *expr.Expr) bool {
	subquery, _ := e.Subquery.(*plan.Query)
	d := derivedSource(subquery)
	if d == nil || len(d.Query.Steps) == 0 || d.Query.Mergeable() {
		return false
	}
	rows := o.reader.Cached(d.Node)
	return !(rows.Complete && len(rows.Rows) == 0 && readByOptimizer(d.Query))
}

// membership returns a function that tests a row for IN (subquery) as MariaDB does. values is the step of q that
// yields the subquery's values. If the subquery can use an index only when it is given the row's value, it runs for
// each row with that value. Otherwise it is materialized once.
func (o *optimizer) membership(q *plan.Query, values plan.Step) func(*expr.Frame) bool {
	p := q.Relations[values.Relation]
	key := slices.IndexFunc(q.Bounds, func(b plan.Bound) bool {
		return b.Relation == 0 && len(b.Values) == 1 && b.Values[0].Relations == 1<<values.Relation
	})
	if key >= 0 && o.scansForKey(p.Subquery, 0) {
		return func(f *expr.Frame) (found bool) {
			equal := plan.Bound{Op: "=", Values: []*expr.Expr{expr.LiteralValue(f.Rows[0][q.Bounds[key].Column])}}
			o.reader.Query(narrowQuery(p.Subquery, []plan.Bound{equal}, f), nil, 1, func(_ *expr.Frame, row []value.Value) bool {
				f.Rows[values.Relation] = row
				found = expr.AllTrue(values.Filters, f)
				return !found
			})
			return found
		}
	}
	if readByOptimizer(p.Subquery) {
		o.reader.Query(p.Query, nil, 0, func(*expr.Frame, []value.Value) bool { return false })
	}
	test := &plan.Query{Relations: q.Relations, Steps: []plan.Step{values}}
	return func(f *expr.Frame) bool { return !o.reader.JoinFrom(test, f, 0, 0, 0, func() bool { return false }) }
}

// scansForKey reports whether q scans a whole table, although the given result column is the first column of
// an index of that table.
func (o *optimizer) scansForKey(q *plan.Query, column int) bool {
	if !q.Mergeable() || len(q.Steps) != 1 {
		return false
	}
	p := q.Relations[0]
	switch at := columnOf(p, q.Column(column)); {
	case at < 0:
		return false
	case p.Derived != nil:
		return len(q.Bounds) == 0 && o.engine.merges(p.Derived) && o.scansForKey(p.Derived.Query, at)
	default:
		return q.Steps[0].Path.Score() == 0 && p.Table.LeadsIndex(at)
	}
}

// readsTableFirst reports whether a semijoin reads the outer table by p and tests each row, instead of looking
// up the subquery's values. That is cheaper if the table has few rows and the values are materialized.
func (o *optimizer) readsTableFirst(subquery *plan.Query, p *plan.Path, f *expr.Frame) bool {
	d := derivedSource(subquery)
	if d == nil || d.Correlated || o.engine.merges(d) {
		return false
	}
	inner, values := d.Query, 1
	innerFrame := o.run.NewFrame(len(inner.Relations), nil)
	_, limit := o.reader.OffsetAndLimit(inner, innerFrame)
	if readByOptimizer(inner) && inner.Mergeable() && !o.server.mysql {
		return false
	}
	single := limit == 1 || inner.Grouped && len(inner.Groups) == 0 || readByOptimizer(inner)
	if !single && len(inner.Steps) == 1 && inner.Steps[0].Path != nil {
		if values = o.count(inner.Steps[0].Path, innerFrame); limit >= 0 {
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
	if single && o.server.mysql { // MySQL's optimizer materializes a single row in advance
		o.engine.materialize(subquery, &subquery.Steps[0], o.run.NewFrame(1, nil))
	}
	return true
}

// The errors for subqueries that the servers cannot run.
const (
	mysqlTargetInSubquery diag.Code = "1093"
	mysqlNotSupportedYet  diag.Code = "1235"
)

// checkSubqueries fails as MySQL does if a subquery reads the target of a write.
func (en *engine) checkSubqueries(m *plan.Write) {
	rejected := func(read plan.SubqueryRead) bool { return !read.Derived && (m.Rows == nil || !read.Aliased) }
	if (m.Tag == "UPDATE" || m.Tag == "DELETE" || m.Rows != nil) && en.server.mysql && en.hasSubqueryRead(m.Table, rejected) {
		diag.Raise(mysqlTargetInSubquery, "a subquery cannot read the target table %s, except inside a derived table", m.Table.Name)
	}
}
