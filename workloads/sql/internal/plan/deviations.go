package plan

import (
	"math/bits"
	"slices"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// This file finds the compiled statements that would behave differently on a real server.

// checkQuery records the deviations of a compiled query.
func (c *Compiler) checkQuery(q *Query) {
	c.binder.checkGrouping(q)
	c.checkIndexEnd(q)
	q.UnorderedLocks, q.Rescannable = q.locksUnordered(), c.mayRescan(q)
	if c.lockingIn && q.Limit != nil {
		c.Caveat(diag.Postgres, "the subquery of IN may lock more rows than in PostgreSQL, which can stop at the outer LIMIT")
	}
	for _, s := range q.Sort {
		c.build.CheckOpaque("order", s.By)
		if q.Distinct && s.By.Origin != nil && !HasColumn(q.Output, s.By.Origin) && s.By.Origin.Name != "" {
			c.RefuseOn(diag.Postgres, "order", "DISTINCT with a sort key outside the select list")
		}
	}
	for _, a := range q.Aggregates {
		c.build.CheckOpaque(a.Name, a.Args...)
		if a.Name == "avg" {
			c.Caveat(diag.SQLite, expr.PrecisionCaveat)
		}
		for _, x := range a.Args {
			if x.HasGuardDigits && (a.Name == "sum" || a.Name == "avg") && len(q.Groups) > 0 {
				c.Caveat(diag.InnoDB, "a sum of quotients is rounded once for each group; with a temporary table, the server rounds after each row")
			}
			c.RefuseIf(x.Correlated && x.Relations == 0, a.Name, "an aggregate over an outer query's columns")
			if x.Kind == value.Bool && a.Name != "count" {
				c.RefuseOn(diag.Postgres, a.Name, a.Name+" of a boolean")
			}
		}
	}
	for _, p := range q.Relations {
		for _, e := range p.Series {
			c.RefuseIf(e.Kind != value.Int && e.Kind != value.Null, "generate_series", "generate_series over non-integers")
		}
	}
}

// HasColumn reports whether one of the expressions reads the column.
func HasColumn(list []*expr.Expr, col *expr.Attribute) bool {
	return slices.ContainsFunc(list, func(e *expr.Expr) bool { return e.Origin == col })
}

// checkGrouping refuses a column of * or HAVING that has no single value in its group.
func (c *binder) checkGrouping(q *Query) {
	if len(q.Groups) == 0 || HasColumn(q.Groups, nil) {
		return
	}
	for _, e := range c.unaggregated {
		t := q.Relations[bits.TrailingZeros64(e.Relations)].Table
		if t == nil || HasColumn(q.Groups, e.Origin) {
			continue
		}
		ungrouped := func(at int) bool { return !HasColumn(q.Groups, &t.Columns[at].Attribute) }
		c.RefuseIf(len(t.Key.Columns) == 0 || slices.ContainsFunc(t.Key.Columns, ungrouped), "group", "the ungrouped column "+e.Name)
	}
}

// CheckWrite records the deviations of a compiled INSERT or UPDATE.
func (c *WriteCompiler) CheckWrite(m *Write) {
	t := m.Table
	c.checkTriggers(m)
	for i, at := range m.Columns {
		col := &t.Columns[at]
		if slices.Contains(m.Columns[:i], at) {
			c.Fail(diag.DuplicateColumn, col.Name, "column %q specified more than once", col.Name)
		}
		given := slices.ContainsFunc(m.Rows, func(row []*expr.Expr) bool { return row[i] != nil }) ||
			m.Rows == nil && (m.Values == nil || m.Values[i] != nil)
		if col.GeneratedAlways && given && c.Find("overriding") < 0 {
			c.RefuseOn(diag.AllSystems, col.Name, "a value for the GENERATED ALWAYS column "+col.Name)
		}
		for _, row := range m.Rows {
			c.build.CheckAssignment(&col.Attribute, row[i])
		}
		if m.Values != nil {
			c.build.CheckAssignment(&col.Attribute, m.Values[i])
		} else if m.Query != nil {
			c.build.CheckAssignment(&col.Attribute, m.Query.Output[i])
		}
	}
	for i, at := range m.Conflict.Columns {
		c.build.CheckAssignment(&t.Columns[at].Attribute, m.Conflict.Values[i])
	}
}

// checkBlobs refuses a hexadecimal literal for a numeric column, where MySQL reads it as a number.
func (c *WriteCompiler) checkBlobs(m *Write) {
	for _, row := range append([][]*expr.Expr{m.Values}, m.Rows...) {
		for i, e := range row {
			if col := &m.Table.Columns[m.Columns[i]]; e != nil && e.TextType() == value.BlobType && col.Type.Kind != value.Text {
				c.RefuseIf(col.Type.Domain == nil || col.Type.Domain.Unsigned, col.Name, "a binary value for the "+col.Type.Name+" column "+col.Name)
			}
		}
	}
}

// checkIndexEnd adds a caveat if the server could answer a locking query from the ends of an index's
// ranges, but the simulator cannot.
func (c *Compiler) checkIndexEnd(q *Query) {
	descends := q.Limit != nil && len(q.Sort) > 0 && q.Sort[0].Descending && q.indexes(q.Sort[0].By)
	extremes := slices.ContainsFunc(q.Aggregates, func(a *expr.Aggregate) bool { return a.IsExtreme() && q.indexes(a.Args[0]) })
	q.ReadsIndexEnd = descends || extremes && len(q.Groups) == 0
	if len(q.Locks) > 0 && ((descends || extremes) && len(q.Steps) > 1 || extremes && len(q.Groups) > 0) {
		c.Caveat(diag.InnoDB, "this locking read locks its whole range; InnoDB may read only one end of an index")
	}
}

// indexes reports whether e is an indexed column of one of q's tables. It ignores the tables that q looks up by a
// unique key.
func (q *Query) indexes(e *expr.Expr) bool {
	for _, s := range q.Steps {
		if s.Path == nil || s.Path.IsUniqueLookup() {
			continue
		}
		for x := range s.Path.Table.AllIndexes {
			if slices.ContainsFunc(x.Columns, func(at int) bool { return e.Origin == &x.Table.Columns[at].Attribute }) {
				return true
			}
		}
	}
	return false
}

// CheckSeries raises an error if the generate_series calls of q have constant arguments and alone exceed the limit on
// examined rows. The script then fails when it is loaded, not when it runs. q may be nil.
func (q *Query) CheckSeries() {
	if q == nil || q.Limit != nil || len(q.ConstantConditions) > 0 {
		return
	}
	rows := int64(1)
	for _, s := range q.Steps {
		args := q.Relations[s.Relation].Series
		if args == nil || slices.ContainsFunc(args, func(e *expr.Expr) bool { return !e.Infallible }) {
			return
		}
		v := append(expr.Evaluate(args, &expr.Frame{}), value.NewInt(1))
		if v[2].Int() == 0 {
			return
		}
		rows *= SeriesLength(v[0].Int(), v[1].Int(), v[2].Int())
		rowstore.CheckExamined(rows, rowstore.MaxExamined)
		if len(s.On)+len(s.Filters) > 0 {
			return
		}
	}
}

// SeriesLength counts the rows of generate_series, saturating far above any limit.
func SeriesLength(from, to, step int64) int64 {
	if step < 0 {
		from, to, step = to, from, -step
	}
	if from > to {
		return 0
	}
	return int64(min(uint64(to-from)/uint64(step), 1<<32)) + 1
}
