package sql

import (
	"math/bits"
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"
)

// subquery makes a query within an expression ready.
func (c *queryCompiler) subquery(n *nodes.SubLink) *expression {
	inner := c.nested(c.binder.scope)
	inner.owner = n
	q, heads := inner.query(n.Subselect.(*nodes.SelectStmt))
	if q.values == nil && len(q.output) == 0 && nodes.SubLinkType(n.SubLinkType) != nodes.EXISTS_SUBLINK {
		c.fail(SyntaxError, "select", "subquery has too few columns")
	}
	if len(q.output) > 1 && nodes.SubLinkType(n.SubLinkType) != nodes.EXISTS_SUBLINK {
		c.refuseIf(n.Testexpr != nil, "in", "IN with a subquery of several columns")
		c.fail(SyntaxError, "(", "subquery must return only one column")
	}
	e := &expression{name: "?column?", outside: reachesOut(q)}
	if e.outside { // it may depend on any part around it
		e.parts = 1<<len(c.binder.scope.parts) - 1
	}
	correlated := e.outside
	each := func(f *frame, wanted int, yield func(*frame, []Value) bool) {
		f.run.(subqueryRunner).RunSubquery(n, q, correlated, f, wanted, yield)
	}
	switch nodes.SubLinkType(n.SubLinkType) {
	case nodes.EXISTS_SUBLINK:
		e.kind, e.name = Bool, "exists"
		e.eval = func(f *frame) Value {
			found := false
			each(f, 1, func(*frame, []Value) bool {
				found = true
				return false
			})
			return BoolValue(found)
		}
	case nodes.EXPR_SUBLINK:
		e.inheritType(q.column(0))
		e.name, e.quotient, e.places = heads[0], q.column(0).quotient, q.column(0).decimals()
		c.noteScalarSubquery(e, n, q)
		c.build.deriveCollation(e, q.column(0))
		if q.kind(0) != Null {
			e.kind = q.kind(0)
		}
		e.eval = func(f *frame) Value {
			var v Value
			n := 0
			each(f, 0, func(_ *frame, row []Value) bool {
				if n++; n > 1 {
					raise(CardinalityWrong, "more than one row returned by a subquery used as an expression")
				}
				v = row[0]
				return true
			})
			return v
		}
	case nodes.ANY_SUBLINK:
		if n.OperName != nil && names(n.OperName)[0] != "=" {
			c.beyond("any", "ANY with an operator other than =")
		}
		c.lockingIn = c.lockingIn || len(q.locks) > 0
		x := c.exprs.expression(n.Testexpr)
		x = x.asTimeOf(widestTime(x, q.column(0)))
		fold := c.build.folder(x, q.column(0))
		e.semijoin = q.mergeable()
		e.kind, e.parts, e.outside = Bool, e.parts|x.parts, e.outside || x.outside
		e.eval = func(f *frame) Value {
			v, r := x.eval(f), BoolValue(false)
			each(f, 0, func(_ *frame, row []Value) bool {
				switch {
				case v.IsNull() || row[0].IsNull():
					r = Value{}
				case fold.equal(v, x.timeType().convert(row[0])):
					r = BoolValue(true)
					return false
				}
				return true
			})
			return r
		}
	default:
		c.beyond("", "this kind of subquery")
	}
	return e
}

// subqueryRunner runs the subqueries of expressions. The evalEnv of a statement must implement it.
type subqueryRunner interface {
	// RunSubquery yields the rows of q, which was compiled from n. An uncorrelated subquery runs only
	// once per statement. wanted is the number of rows needed, or 0 for all.
	RunSubquery(n nodes.Node, q *query, correlated bool, outer *frame, wanted int, yield func(*frame, []Value) bool)
}

// reachesOut reports whether a query uses columns of the one around it.
func reachesOut(q *query) bool {
	if q.union != nil && slices.ContainsFunc(q.union.arms, reachesOut) {
		return true
	}
	all := slices.Concat(q.all, q.output, q.groups)
	all = append(append(all, q.having, q.limit, q.offset), slices.Concat(q.values...)...)
	for _, p := range q.parts {
		if all = append(all, p.series...); p.query != nil && reachesOut(p.query) {
			return true
		}
	}
	for _, s := range q.steps {
		all = append(all, s.on...)
	}
	for _, s := range q.sort {
		all = append(all, s.by)
	}
	for _, a := range q.aggregates {
		all = append(all, a.args...)
	}
	return slices.ContainsFunc(all, func(e *expression) bool { return e != nil && e.outside })
}

// semiJoin rewrites the condition "column IN (uncorrelated subquery)" as a join with the subquery's
// distinct values, if an index on the column can look them up. It returns others unchanged.
func (c *queryCompiler) semiJoin(joins []join, condition nodes.Node) ([]join, nodes.Node) {
	n, ok := condition.(*nodes.SubLink)
	if !ok || nodes.SubLinkType(n.SubLinkType) != nodes.ANY_SUBLINK || n.OperName != nil && lastName(n.OperName) != "=" ||
		!c.db.rules.SemiJoins || len(c.binder.scope.parts) >= maxFromItems || slices.ContainsFunc(joins, func(j join) bool { return j.outer }) {
		return joins, condition
	}
	if _, ok := n.Testexpr.(*nodes.ColumnRef); !ok {
		return joins, condition
	}
	column, inner := c.exprs.expression(n.Testexpr), c.nested(c.binder.scope)
	if !c.binder.isIndexed(column) {
		return joins, condition
	}
	inner.owner = n
	q, heads := inner.query(n.Subselect.(*nodes.SelectStmt))
	if q.union != nil && !c.db.rules.SemiJoinsUnions {
		return joins, condition
	}
	if len(heads) != 1 || reachesOut(q) || q.kind(0) != column.kind || q.column(0).textType() != column.textType() ||
		column.origin.foldCase != (q.column(0).origin != nil && q.column(0).origin.foldCase) {
		return joins, condition
	}
	c.lockingIn = c.lockingIn || len(q.locks) > 0
	var fold folder
	if column.origin.foldCase {
		fold = c.build.semantics.Fold
	}
	values := &query{source: &rowSource{node: n, query: q, fold: fold}}
	name := "subquery\x00" + strconv.Itoa(len(c.binder.scope.parts)) // no statement can contain it
	at := c.addPart(&part{name: name, hidden: true, query: values, subquery: q, columns: c.derivedColumns(name, q, []string{name}, nil)})
	return append(joins, join{at: at}), equality(n.Testexpr, qualified(name, name))
}

// isIndexed reports whether e is a column of this query with an index of its own.
func (c *binder) isIndexed(e *expression) bool {
	if e.parts == 0 {
		return false
	}
	t := c.scope.parts[bits.TrailingZeros64(e.parts)].table
	onColumn := func(x *index) bool { return len(x.columns) == 1 && &t.columns[x.columns[0]].attribute == e.origin }
	return t != nil && (onColumn(&t.key) || slices.ContainsFunc(t.indexes, onColumn))
}

// cachedRows is the result of an uncorrelated subquery or a WITH query. Evaluating it again could
// give other rows, because a locking clause reads the latest versions.
type cachedRows struct {
	rows                      [][]Value
	held                      heldRows
	started, complete, sorted bool
}

// cached returns the statement's cache entry for a query. The key is its node, because the planner
// compiles a condition more than once.
func (r *reader) cached(n nodes.Node) *cachedRows {
	if r.results[n] == nil {
		if r.results == nil {
			r.results = map[nodes.Node]*cachedRows{}
		}
		r.results[n] = &cachedRows{}
	}
	return r.results[n]
}

// once evaluates q on the statement's first call. It keeps the wanted number of rows; 0: all.
func (r *reader) once(n nodes.Node, q *query, wanted int) *cachedRows {
	result := r.cached(n)
	if !result.complete {
		defer r.enter(r.enter(n))
		r.query(q, nil, wanted, func(f *frame, row []Value) bool {
			result.add(f, row)
			return len(result.rows) != wanted
		})
		result.complete = true
	}
	return result
}

func (c *cachedRows) add(f *frame, row []Value) {
	c.held.hold(f, row)
	c.rows = append(c.rows, row)
}

func (c *cachedRows) each(r *run, yield func(*frame, []Value) bool) {
	f := &frame{run: r.env}
	for _, row := range c.rows {
		r.examined++
		r.checkExamined(r.examined)
		if !yield(f, row) {
			return
		}
	}
}

// distinct sorts the rows of one column, and removes nulls and duplicates.
func (c *cachedRows) distinct(fold folder) *cachedRows {
	if !c.sorted {
		c.rows = slices.DeleteFunc(c.rows, func(row []Value) bool { return row[0].IsNull() })
		slices.SortFunc(c.rows, func(a, b []Value) int { return order(fold.apply(a[0]), fold.apply(b[0])) })
		c.rows, c.sorted = slices.CompactFunc(c.rows, func(a, b []Value) bool { return fold.equal(a[0], b[0]) }), true
	}
	return c
}
