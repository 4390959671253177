package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
)

// DialectClauses adds to a compiled write the MySQL and SQLite clauses that PostgreSQL's syntax tree cannot express,
// such as ON DUPLICATE KEY UPDATE.
func (c *WriteCompiler) DialectClauses(m *Write) {
	if p := c.db.Parsed; p != nil {
		c.insertClauses(m, p)
		c.limitClauses(m, p)
	}
	c.checkBlobs(m)
	if m.Values != nil {
		m.Columns, m.Values = withOnUpdate(m.Table, m.Columns, m.Values)
	}
	if on := &m.Conflict; on.Values != nil {
		on.Columns, on.Values = withOnUpdate(m.Table, on.Columns, on.Values)
	}
}

func (c *WriteCompiler) insertClauses(m *Write, p *sqlgrammar.Statement) {
	m.Conflict.Skip = m.Conflict.Skip || p.Ignore
	m.Conflict.Ignore, m.Conflict.Replace = p.Ignore, p.Replace
	if p.OnDuplicate == nil {
		return
	}
	before, existing := c.binder.scope, c.binder.scope.relations[0]
	c.binder.scope = &scope{relations: []*Relation{existing, {Name: "excluded", Table: m.Table, Columns: existing.Columns}}}
	m.Conflict.AnyKey = true
	m.Conflict.Columns, m.Conflict.Values = c.assignments(m.Table, p.OnDuplicate)
	c.binder.scope = before
}

// limitClauses compiles ORDER BY and LIMIT of an UPDATE or DELETE.
func (c *WriteCompiler) limitClauses(m *Write, p *sqlgrammar.Statement) {
	if p.Sort == nil && p.Limit == nil {
		return
	}
	word := "limit"
	if p.Sort != nil {
		word = "order"
	}
	c.RefuseUnder(diag.SQLite, word, "UPDATE or DELETE with ORDER BY or LIMIT")
	if p.Limit != nil {
		m.Query.Limit = c.exprs.Compile(p.Limit)
		c.RefuseIf(m.Query.Limit.Relations != 0, "limit", "a column in LIMIT")
	}
	c.queries.orderBy(m.Query, &nodes.SelectStmt{TargetList: &nodes.List{}, SortClause: p.Sort, LimitCount: p.Limit}, nil, nil)
	c.queries.checkQuery(m.Query)
}

// withOnUpdate adds assignments for the ON UPDATE columns that are not assigned explicitly. The added assignments
// come first, so that they see the old row. An ON UPDATE column keeps its value if no other column changes.
func withOnUpdate(t *catalog.Table, columns []int, values []*expr.Expr) ([]int, []*expr.Expr) {
	changes := func(f *expr.Frame) bool {
		for i, at := range columns {
			var v value.Value
			if values[i] == nil {
				v = t.Columns[at].DefaultValue(f)
			} else {
				v = t.Columns[at].Type.Coerce(values[i].Eval(f))
			}
			if !value.Equal(v, f.Rows[0][at]) {
				return true
			}
		}
		return false
	}
	allColumns, allValues := columns, values
	for at := range t.Columns {
		col := &t.Columns[at]
		if col.OnUpdate == nil || slices.Contains(columns, at) {
			continue
		}
		e := &expr.Expr{Kind: col.Type.Kind, Origin: &col.Attribute, Eval: func(f *expr.Frame) value.Value {
			if changes(f) {
				return col.OnUpdate.Eval(f)
			}
			return f.Rows[0][at]
		}}
		allColumns, allValues = append([]int{at}, allColumns...), append([]*expr.Expr{e}, allValues...)
	}
	return allColumns, allValues
}
