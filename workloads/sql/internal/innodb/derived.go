package innodb

import (
	"slices"

	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// merges reports whether the server merges derived table d into the outer query. MySQL never does so in an UPDATE or
// DELETE. MariaDB does not if d reads the target table of an UPDATE.
func (en *engine) merges(d *plan.DerivedTable) bool {
	readsTarget := en.joinsTarget && slices.ContainsFunc(d.Query.Relations, func(p *plan.Relation) bool { return p.Table == en.target })
	return d.Query.Mergeable() && !readsTarget && !(en.target != nil && en.server.mysql) && (d.CTE == nil || d.CTE.Readers == 1)
}

// ScanDerived merges a derived table into its query or materializes it, as the server does.
func (en *engine) ScanDerived(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	d, more := q.Relations[s.Relation].Derived, true
	yield := func(inner *expr.Frame, row []value.Value) bool {
		f.Rows[s.Relation] = row
		more = next(max(inner.MinRows, 1))
		return more
	}
	if !en.merges(d) {
		en.materialize(q, s, f).Each(en.Run, yield)
		return more
	}
	reordered := len(q.Sort) > 0 && q.Limit != nil || slices.ContainsFunc(q.Aggregates, (*expr.Aggregate).IsExtreme)
	en.Run.CaveatIf((reordered || len(d.Query.Steps) > 1) && en.lockFor(d.Query, 0) != nil,
		"derived table "+q.Relations[s.Relation].Name+" is read before the outer query; the server merges them and may lock less")
	var known uint64
	for i := 0; q.Steps[i].Relation != s.Relation; i++ {
		known |= 1 << q.Steps[i].Relation
	}
	merged := pushDown(q, s, f, func(b *plan.Bound) bool {
		return !slices.ContainsFunc(b.Values, func(e *expr.Expr) bool { return e.Relations&^known != 0 })
	})
	// Test the outer conditions during the inner scan, so that it unlocks the rows that fail them.
	if len(merged.Steps) == 1 && len(s.Filters) > 0 && !s.Outer && !en.locksGaps() {
		merged = withFilter(merged, func(inner *expr.Frame) bool {
			f.Rows[s.Relation] = expr.Evaluate(d.Query.Output, inner)
			return expr.AllTrue(s.Filters, f)
		})
	}
	en.Reader.Query(merged, f.Outer, wanted, yield)
	return more
}

// withFilter returns a copy of q, which has one step, with test as an additional filter on its rows.
func withFilter(q *plan.Query, test func(*expr.Frame) bool) *plan.Query {
	filtered, s := *q, q.Steps[0]
	s.Filters = append(slices.Clip(s.Filters), &expr.Expr{Kind: value.Bool, Eval: func(f *expr.Frame) value.Value { return value.NewBool(test(f)) }})
	filtered.Steps = []plan.Step{s}
	return &filtered
}

// materialize returns the rows of the derived table of a step. Unless it is correlated, they are
// computed once per statement.
func (en *engine) materialize(q *plan.Query, s *plan.Step, f *expr.Frame) *exec.CachedRows {
	d := q.Relations[s.Relation].Derived
	if d.CTE != nil && d.CTE.Readers > 1 {
		return en.Reader.EvaluateCTE(d.CTE)
	}
	result := en.Reader.Cached(d.Node)
	if result.Complete {
		return result
	}
	if d.Correlated {
		result = &exec.CachedRows{}
	}
	en.Reader.Query(pushDown(q, s, f, (*plan.Bound).IsConstant), f.Outer, 0, func(inner *expr.Frame, row []value.Value) bool {
		result.Add(inner, row)
		return true
	})
	result.Complete = true
	return result
}

// pushDown returns the query of step s's derived table, with q's bounds on that table pushed down into its access
// path. It pushes down only the bounds that satisfy usable. q still tests its own conditions.
func pushDown(q *plan.Query, s *plan.Step, f *expr.Frame, usable func(*plan.Bound) bool) *plan.Query {
	return narrowQuery(q.Relations[s.Relation].Derived.Query, slices.DeleteFunc(slices.Clone(q.Bounds), func(b plan.Bound) bool {
		return b.Relation != s.Relation || !usable(&b)
	}), f)
}

// narrowQuery returns a copy of q whose access path also uses the given bounds, which refer to q's result columns.
// The values of the bounds are evaluated in f.
func narrowQuery(q *plan.Query, bounds []plan.Bound, f *expr.Frame) *plan.Query {
	inner := *q
	if len(inner.Steps) != 1 || inner.Source != nil || inner.Limit != nil || inner.Offset != nil {
		return q
	}
	if q.Union != nil {
		inner.Union = narrowUnion(q.Union, bounds, f)
		return &inner
	}
	for _, b := range bounds {
		from := q.Column(b.Column)
		b.Relation, b.Column, b.Values = 0, columnOf(inner.Relations[0], from), slices.Clone(b.Values)
		if b.Column < 0 || comparesWithNumber(b, f, ^uint64(0)) || inner.Grouped && (inner.Relations[0].Table == nil || !plan.HasColumn(inner.Groups, from.Origin)) {
			continue
		}
		for i, e := range b.Values {
			if e != plan.NullKey {
				b.Values[i] = expr.LiteralValue(e.Eval(f))
			}
		}
		b.Untyped = nil
		inner.Bounds = append(slices.Clip(inner.Bounds), b)
	}
	if len(inner.Bounds) == len(q.Bounds) || inner.Relations[0].Table == nil {
		return &inner
	}
	inner.Steps, inner.TopN = []plan.Step{stepWith(&inner, inner.Bounds, inner.Steps[0].Filters)}, nil
	inner.Sorted = inner.PlainSort && inner.Steps[0].Path.SortedBy(inner.Sort, 0)
	return &inner
}

// stepWith returns a step that reads q's first relation, using the bounds that depend on no other relation.
func stepWith(q *plan.Query, bounds []plan.Bound, filters []*expr.Expr) plan.Step {
	best, _ := plan.BestPath(q.Relations[0], 0, bounds, 0)
	return plan.Step{Path: best, Candidates: plan.CandidatePaths(q.Relations[0], 0, bounds, 0), Filters: filters}
}

// columnOf returns the position of e among the columns of p, or -1 if e is not one of them. p must be the only
// relation of its query.
func columnOf(p *plan.Relation, e *expr.Expr) int {
	at := p.Column(e.Name)
	switch {
	case at < 0 || e.Relations != 1 || e.Correlated:
		return -1
	case p.Table != nil && e.Origin == &p.Table.Columns[at].Attribute:
		return at
	case p.Derived != nil && e.Infallible && e.Kind == value.Int && p.Columns[at].Kind == value.Int:
		// The name alone does not identify a column, because a cast of the column has the same name.
		return at
	default:
		return -1
	}
}

// narrowUnion returns a copy of u with the bounds pushed down into its arms. An arm gets a bound only if its column
// has the same type and collation as the union's.
func narrowUnion(u *plan.Union, bounds []plan.Bound, f *expr.Frame) *plan.Union {
	narrow := *u
	narrow.Arms = nil
	for _, arm := range u.Arms {
		narrow.Arms = append(narrow.Arms, narrowQuery(arm, slices.DeleteFunc(slices.Clone(bounds), func(b plan.Bound) bool {
			own, all := arm.Column(b.Column), u.Columns[b.Column].Result
			return own.Kind != all.Kind || own.Collation != all.Collation || own.TextType() != all.TextType()
		}), f))
	}
	return &narrow
}
