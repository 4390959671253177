package sql

import (
	"math/bits"
	"slices"
)

// These checks find where a compiled statement means something else on a real system.

// checkQuery records the deviations of a compiled query.
func (c *queryCompiler) checkQuery(q *query) {
	c.binder.checkGrouping(q)
	c.checkIndexEnd(q)
	q.unordered, q.rescannable = q.locksUnordered(), c.mayRescan(q)
	if c.lockingIn && q.limit != nil {
		c.caveat(onPostgres, "the subquery of IN may lock more rows than in PostgreSQL, which can stop at the outer LIMIT")
	}
	for _, s := range q.sort {
		c.build.checkOpaque("order", s.by)
		if q.distinct && s.by.origin != nil && !hasColumn(q.output, s.by.origin) && s.by.origin.name != "" {
			c.refuseOn(onPostgres, "order", "DISTINCT with a sort key outside the select list")
		}
	}
	for _, a := range q.aggregates {
		c.build.checkOpaque(a.name, a.args...)
		if a.name == "avg" {
			c.caveat(onSQLite, precisionCaveat)
		}
		for _, x := range a.args {
			if x.quotient && (a.name == "sum" || a.name == "avg") && len(q.groups) > 0 {
				c.caveat(onInnoDB, "a sum of quotients is rounded once for each group; with a temporary table, the server rounds after each row")
			}
			c.refuseIf(x.outside && x.parts == 0, a.name, "an aggregate over an outer query's columns")
			if x.kind == Bool && a.name != "count" {
				c.refuseOn(onPostgres, a.name, a.name+" of a boolean")
			}
		}
	}
	for _, p := range q.parts {
		for _, e := range p.series {
			c.refuseIf(e.kind != Int && e.kind != Null, "generate_series", "generate_series over non-integers")
		}
	}
}

func hasColumn(list []*expression, col *attribute) bool {
	return slices.ContainsFunc(list, func(e *expression) bool { return e.origin == col })
}

// checkGrouping refuses a column of * or HAVING that has no single value in its group.
func (c *binder) checkGrouping(q *query) {
	if len(q.groups) == 0 || hasColumn(q.groups, nil) {
		return
	}
	for _, e := range c.unaggregated {
		t := q.parts[bits.TrailingZeros64(e.parts)].table
		if t == nil || hasColumn(q.groups, e.origin) {
			continue
		}
		ungrouped := func(at int) bool { return !hasColumn(q.groups, &t.columns[at].attribute) }
		c.refuseIf(len(t.key.columns) == 0 || slices.ContainsFunc(t.key.columns, ungrouped), "group", "the ungrouped column "+e.name)
	}
}

const precisionCaveat = "fractions are computed and printed as in PostgreSQL, not as in MySQL or SQLite"

// checkChange records the deviations of a compiled INSERT or UPDATE.
func (c *writeCompiler) checkChange(m *changing) {
	t := m.table
	c.checkReach(m)
	for i, at := range m.columns {
		col := &t.columns[at]
		if slices.Contains(m.columns[:i], at) {
			c.fail(DuplicateColumn, col.name, "column %q specified more than once", col.name)
		}
		given := slices.ContainsFunc(m.rows, func(row []*expression) bool { return row[i] != nil }) ||
			m.rows == nil && (m.values == nil || m.values[i] != nil)
		if col.generatedAlways && given && c.find("overriding") < 0 {
			c.refuseOn(onAll, col.name, "a value for the GENERATED ALWAYS column "+col.name)
		}
		for _, row := range m.rows {
			c.build.checkAssignment(&col.attribute, row[i])
		}
		if m.values != nil {
			c.build.checkAssignment(&col.attribute, m.values[i])
		} else if m.query != nil {
			c.build.checkAssignment(&col.attribute, m.query.output[i])
		}
	}
	for i, at := range m.conflict.columns {
		c.build.checkAssignment(&t.columns[at].attribute, m.conflict.values[i])
	}
	if len(t.refers)+len(t.referred) > 0 {
		c.caveat(onSQLite, "SQLite enforces foreign keys here, as after PRAGMA foreign_keys = on")
	}
}

// refuseUnder refuses a feature in these dialects at once, before it can cause a misleading error.
func (c *reporter) refuseUnder(on systems, word, feature string) {
	if c.dialect.System&on != 0 {
		c.beyond(word, "under "+c.dialect.Name+", "+feature)
	}
}
