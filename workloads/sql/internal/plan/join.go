package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
)

// joinPlanner chooses the join order and the access paths of one query level.
type joinPlanner struct {
	*diag.Reporter
	db      *Environment
	build   *expr.Builder
	exprs   *expr.Compiler
	binder  *binder
	queries *Compiler
}

// plan chooses the join order and the access path of each relation.
func (c *joinPlanner) plan(q *Query, joins []joinItem, where nodes.Node) {
	conditions := ast.Conjuncts(where)
	for i := range conditions {
		joins, conditions[i] = c.queries.semiJoin(joins, conditions[i])
	}
	q.Relations = c.binder.scope.relations
	var bounds []Bound
	var outer uint64
	for _, j := range joins {
		if j.outer {
			outer |= 1 << j.relation
		} else {
			conditions = append(conditions, j.on...)
		}
	}
	// Conditions that take advisory locks go last, because PostgreSQL tests cheaper conditions first.
	var locking []*expr.Expr
	for _, n := range conditions {
		calls := c.build.Advisory.Calls()
		e, before := c.exprs.Condition(n), len(bounds)
		if c.build.Advisory.Calls() > calls {
			locking = append(locking, e)
		} else {
			q.Conditions = append(q.Conditions, e)
		}
		for _, b := range c.bounds(n) {
			if outer&(1<<b.Relation) == 0 {
				bounds = append(bounds, b)
			}
		}
		q.Residual = q.Residual || (e.Relations != 0 || e.Correlated) && (len(bounds) == before || !isComparison(n))
	}
	q.Conditions, q.Bounds = append(q.Conditions, locking...), bounds
	var known uint64
	left := slices.Clone(joins)
	for len(left) > 0 {
		next, best, bestScore := 0, (*Path)(nil), -1
		var bestBounds []Bound
		for i, j := range left {
			p := q.Relations[j.relation]
			if j.outer && i > 0 || slices.ContainsFunc(left[:i], func(j joinItem) bool { return j.outer }) {
				break // outer joins are not reordered
			}
			own := bounds
			if j.outer {
				own = nil
				for _, n := range j.on {
					own = append(own, c.bounds(n)...)
				}
			}
			w, score := (*Path)(nil), 60
			if p.Table != nil {
				w, score = BestPath(p, j.relation, own, known)
			}
			if score > bestScore {
				next, best, bestScore, bestBounds = i, w, score, own
			}
		}
		j := left[next]
		left = slices.Delete(left, next, next+1)
		s := Step{Relation: j.relation, Path: best, Bounds: bestBounds, Known: known, Outer: j.outer}
		known |= 1 << j.relation
		if best != nil && best.Score() == 0 {
			if !j.outer {
				s.Arms = c.armPaths(j.relation, conditions, s.Known)
			}
			if s.Arms == nil {
				c.checkTableScan(j.relation, conditions)
			}
		}
		if len(joins) == 1 && best != nil {
			s.Candidates = CandidatePaths(q.Relations[j.relation], j.relation, bounds, 0)
		}
		if j.outer {
			for _, n := range j.on {
				s.On = append(s.On, c.exprs.Condition(n))
			}
		}
		q.Steps = append(q.Steps, s)
	}
	for _, e := range q.Conditions {
		if e.Relations == 0 {
			q.ConstantConditions = append(q.ConstantConditions, e)
			continue
		}
		known = 0
		for i := range q.Steps {
			if known |= 1 << q.Steps[i].Relation; e.Relations&^known == 0 {
				q.Steps[i].Filters = append(q.Steps[i].Filters, e)
				break
			}
		}
	}
	q.noteUnions()
}

// isComparison reports whether n is a kind of condition that its bounds express exactly, if it has any bounds.
func isComparison(n nodes.Node) bool {
	e, ok := n.(*nodes.A_Expr)
	_, isNullTest := n.(*nodes.NullTest)
	return isNullTest || ok && e.Kind != nodes.AEXPR_LIKE
}

// armPaths looks for the first OR condition in which every operand can use an index of relation at. It returns one
// index search per operand, or nil if there is no such condition. See Rules.BitmapOr.
func (c *joinPlanner) armPaths(at int, conditions []nodes.Node, known uint64) []*Path {
	for _, n := range conditions {
		or, ok := n.(*nodes.BoolExpr)
		if !ok || or.Boolop != nodes.OR_EXPR || !c.db.Rules.BitmapOr {
			continue
		}
		var paths []*Path
		for _, bounds := range c.arms(or) {
			if p, score := BestPath(c.binder.scope.relations[at], at, bounds, known); score > 0 {
				paths = append(paths, p)
			}
		}
		if len(paths) == or.Args.Len() {
			return paths
		}
	}
	return nil
}
