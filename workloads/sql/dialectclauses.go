package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

// utilityStatement compiles DDL and the other statements that neither read nor write rows. It reports
// whether n is one of them.
func (c *statementCompiler) utilityStatement(s *execStatement, n nodes.Node) bool {
	switch n := n.(type) {
	case *nodes.CreateStmt:
		c.defines(s, "CREATE TABLE", func() { c.ddl.create(n) })
	case *nodes.IndexStmt:
		c.defines(s, "CREATE INDEX", func() { c.ddl.index(n) })
	case *nodes.AlterTableStmt:
		c.defines(s, "ALTER TABLE", func() { c.ddl.alter(n) })
	case *nodes.CreateSeqStmt:
		c.defines(s, "CREATE SEQUENCE", func() {
			if name := n.Sequence.Relname; !n.IfNotExists || c.db.sequence(name) == nil {
				c.ddl.createSequence(name, n.Options)
			}
		})
	case *nodes.AlterSeqStmt:
		c.defines(s, "ALTER SEQUENCE", func() { c.ddl.alterSequence(n) })
	case *nodes.DropStmt:
		c.defines(s, "DROP TABLE", func() { c.ddl.drop(n) })
	case *nodes.TruncateStmt:
		c.defines(s, "TRUNCATE TABLE", func() { c.ddl.truncate(n) })
	case *nodes.CreateEnumStmt:
		c.defines(s, "CREATE TYPE", func() { c.ddl.createEnum(n) })
	case *nodes.AlterEnumStmt:
		c.defines(s, "ALTER TYPE", func() { c.ddl.alterEnum(n) })
	case *sqlgrammar.Administrative:
		panic(refusal(0, n.Command+" outside the schema or setup"))
	case *sqlgrammar.Settings:
		c.beyond("set", "SET with a user variable, a global variable or several variables")
	case *nodes.VariableSetStmt:
		if n.Name != "names" || !utf8Names[settingValue(n)] {
			return false
		}
		s.Verb, s.tag, s.do = Sets, "SET", func(*executor) {}
	case *nodes.VacuumStmt:
		c.commands.vacuum(s, n)
	case *nodes.CreateTableAsStmt:
		c.beyond("as", "CREATE TABLE AS or a materialized view")
	default:
		return false
	}
	return true
}

// dialectClauses applies to a compiled statement the clauses that PostgreSQL's syntax tree cannot
// express.
func (c *writeCompiler) dialectClauses(m *changing) {
	if p := c.db.parsed; p != nil {
		c.insertClauses(m, p)
		c.limitClauses(m, p)
	}
	c.checkBlobs(m)
	if m.values != nil {
		m.columns, m.values = m.table.withOnUpdate(m.columns, m.values)
	}
	if on := &m.conflict; on.values != nil {
		on.columns, on.values = m.table.withOnUpdate(on.columns, on.values)
	}
}

func (c *writeCompiler) insertClauses(m *changing, p *sqlgrammar.Statement) {
	m.conflict.skip = m.conflict.skip || p.Ignore
	m.conflict.ignore, m.conflict.replace = p.Ignore, p.Replace
	if p.OnDuplicate == nil {
		return
	}
	before, existing := c.binder.scope, c.binder.scope.parts[0]
	c.binder.scope = &scope{parts: []*part{existing, {name: "excluded", table: m.table, columns: existing.columns}}}
	m.conflict.anyKey = true
	m.conflict.columns, m.conflict.values = c.assignments(m.table, p.OnDuplicate)
	c.binder.scope = before
}

// limitClauses compiles ORDER BY and LIMIT of an UPDATE or DELETE.
func (c *writeCompiler) limitClauses(m *changing, p *sqlgrammar.Statement) {
	if p.Sort == nil && p.Limit == nil {
		return
	}
	word := "limit"
	if p.Sort != nil {
		word = "order"
	}
	c.refuseUnder(onSQLite, word, "UPDATE or DELETE with ORDER BY or LIMIT")
	if p.Limit != nil {
		m.query.limit = c.exprs.expression(p.Limit)
		c.refuseIf(m.query.limit.parts != 0, "limit", "a column in LIMIT")
	}
	c.queries.order(m.query, &nodes.SelectStmt{TargetList: &nodes.List{}, SortClause: p.Sort, LimitCount: p.Limit}, nil, nil)
	c.queries.checkQuery(m.query)
}

// withOnUpdate adds assignments for the ON UPDATE columns that are not assigned. They come first, to
// see the old row, and keep their value if no other assignment changes it.
func (t *table) withOnUpdate(columns []int, values []*expression) ([]int, []*expression) {
	changes := func(f *frame) bool {
		for i, at := range columns {
			var v Value
			if values[i] == nil {
				v = t.columns[at].defaultValue(f)
			} else {
				v = t.columns[at].typ.take(values[i].eval(f))
			}
			if !equal(v, f.rows[0][at]) {
				return true
			}
		}
		return false
	}
	allColumns, allValues := columns, values
	for at := range t.columns {
		col := &t.columns[at]
		if col.onUpdate == nil || slices.Contains(columns, at) {
			continue
		}
		e := &expression{kind: col.typ.kind, origin: &col.attribute, eval: func(f *frame) Value {
			if changes(f) {
				return col.onUpdate.eval(f)
			}
			return f.rows[0][at]
		}}
		allColumns, allValues = append([]int{at}, allColumns...), append([]*expression{e}, allValues...)
	}
	return allColumns, allValues
}

// defines makes s a DDL statement. It fails if do has recorded a refusal.
func (c *statementCompiler) defines(s *execStatement, tag string, do func()) {
	s.Verb, s.tag = Defines, tag
	s.define = func() {
		do()
		c.log.stopIfRefused()
	}
}

// truncate runs TRUNCATE TABLE.
func (c *ddlCompiler) truncate(n *nodes.TruncateStmt) {
	for _, r := range n.Relations.Items {
		t := c.lookup.tableNamed(r.(*nodes.RangeVar))
		if event := c.rules.TruncateEvent; event != "" {
			checkEvent(c.reporter, c.db, t, event)
		}
		c.db.empty(t)
		t.resetAutoIncrement()
	}
}
