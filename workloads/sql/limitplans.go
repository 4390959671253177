package sql

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// PostgreSQL turns the subquery of IN or EXISTS, or one in FROM, into a join. As the inner side of a
// nested loop it runs again for each outer row. If it locks rows, it then passes over those that the
// statement has already changed, so that its LIMIT no longer bounds the change:
//
//	update jobs set taken = true
//	where id in (select id from jobs where not taken limit 1 for update skip locked)
//
// A WITH query with a locking clause and an uncorrelated scalar subquery always run once.

// mayRescan reports whether the query just compiled is such a subquery.
func (c *queryCompiler) mayRescan(q *query) bool {
	switch owner := c.owner.(type) {
	case *nodes.CommonTableExpr:
		if _, reads := owner.Ctequery.(*nodes.SelectStmt); reads {
			return false
		}
	case *nodes.SubLink:
		if nodes.SubLinkType(owner.SubLinkType) == nodes.EXPR_SUBLINK {
			return false
		}
	}
	for at, p := range q.parts {
		if q.limit != nil && q.locks[at] != nil && p.table == c.target {
			return true
		}
	}
	return false
}

// A LIMIT without a complete order takes the rows that the plan yields first. Here they come in key
// order. On the server a sequential scan, and an index among its equal entries, follow the heap, in
// which an update moves a row behind the others.

// limitsUnordered reports whether q leaves open which rows of its first table its LIMIT takes.
func (q *query) limitsUnordered() bool {
	if q.limit == nil || q.grouped || len(q.steps) == 0 || q.steps[0].path == nil {
		return false
	}
	return !q.steps[0].path.single() && !q.sortsByKey(&q.steps[0], true)
}

// sortByHeap puts the kept rows in heap order, as far as ORDER BY allows.
func (o *output) sortByHeap() {
	position := func(l line) txnproto.Value { return heapPosition(l.frame.found[o.q.steps[0].part].word) }
	slices.SortStableFunc(o.lines, func(a, b line) int { return cmp.Compare(position(a), position(b)) })
	o.sort()
}

// LimitReached records the plans under which a query that has stopped at its LIMIT could have found
// other rows. One that has run out of rows would find no more.
func (en *pgEngine) LimitReached(q *query) {
	plans := &en.db.plans
	if q.rescannable {
		plans.add(rescannedSubquery, en.run.statement.Source, true, func() (string, string) {
			return "with a repeated subquery", fmt.Sprintf(`"%s" can change more rows than its LIMIT: depending on the query plan, `+
				"PostgreSQL runs the locking subquery again for each outer row. Move it into a WITH query, which runs once", excerpt(en.run.statement))
		})
	}
	if q.limitsUnordered() {
		plans.add(limitInHeapOrder, en.run.statement.Source, false, func() (string, string) {
			return "with rows in heap order", fmt.Sprintf(`"%s" leaves it to the query plan which rows its LIMIT takes, `+
				"and PostgreSQL often finds updated rows last: order it by a unique key", excerpt(en.run.statement))
		})
	}
}
