package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

// dialectStatement compiles DDL and the statements that only one dialect has. It reports whether n
// is one of them.
func (c *compiler) dialectStatement(s *Statement, n nodes.Node) bool {
	switch n := n.(type) {
	case *nodes.CreateStmt:
		s.defines("CREATE TABLE", func() { c.create(n) })
	case *nodes.IndexStmt:
		s.defines("CREATE INDEX", func() { c.index(n) })
	case *nodes.AlterTableStmt:
		s.defines("ALTER TABLE", func() { c.alter(n) })
	case *nodes.CreateSeqStmt:
		s.defines("CREATE SEQUENCE", func() {
			if name := n.Sequence.Relname; !n.IfNotExists || c.db.sequence(name) == nil {
				c.createSequence(name, n.Options)
			}
		})
	case *nodes.AlterSeqStmt:
		s.defines("ALTER SEQUENCE", func() { c.alterSequence(n) })
	case *nodes.DropStmt:
		s.defines("DROP TABLE", func() { c.drop(n) })
	case *nodes.TruncateStmt:
		s.defines("TRUNCATE TABLE", func() {
			for _, r := range n.Relations.Items {
				t := c.tableNamed(r.(*nodes.RangeVar))
				if c.targetsSystem(onPostgres) { // MySQL's fires no trigger
					c.checkEvent(t, "truncate")
				} else if c.targetsSystem(onSQLite) { // where it stands for DELETE
					c.checkEvent(t, "delete")
				}
				c.db.empty(t)
				t.resetAutoIncrement()
			}
		})
	case *nodes.CreateEnumStmt:
		s.defines("CREATE TYPE", func() { c.createEnum(n) })
	case *nodes.AlterEnumStmt:
		s.defines("ALTER TYPE", func() { c.alterEnum(n) })
	case *sqlgrammar.Administrative:
		panic(refusal(0, n.Command+" outside the schema or setup"))
	case *sqlgrammar.Settings:
		c.beyond("set", "SET with a user variable, a global variable or several variables")
	case *nodes.VariableSetStmt:
		if n.Name != "names" || !utf8Names[settingValue(n)] {
			return false
		}
		s.Verb, s.tag, s.do = Sets, "SET", func(*running) {}
	case *nodes.VacuumStmt:
		c.vacuum(s, n)
	case *nodes.CreateTableAsStmt:
		c.beyond("as", "CREATE TABLE AS or a materialized view")
	default:
		return false
	}
	return true
}

// dialectClauses applies to a compiled statement the clauses that PostgreSQL's syntax tree cannot
// express.
func (c *compiler) dialectClauses(s *Statement) {
	m, p := s.change, c.db.declared.parsed
	if m == nil {
		return
	}
	if p != nil {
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

func (c *compiler) insertClauses(m *changing, p *sqlgrammar.Statement) {
	m.conflict.skip = m.conflict.skip || p.Ignore
	m.conflict.ignore, m.conflict.replace = p.Ignore, p.Replace
	if p.OnDuplicate == nil {
		return
	}
	before, existing := c.scope, c.scope.parts[0]
	c.scope = &scope{parts: []*part{existing, {name: "excluded", table: m.table, columns: existing.columns}}}
	m.conflict.anyKey = true
	m.conflict.columns, m.conflict.values = c.assignments(m.table, p.OnDuplicate)
	c.scope = before
}

// limitClauses compiles ORDER BY and LIMIT of an UPDATE or DELETE.
func (c *compiler) limitClauses(m *changing, p *sqlgrammar.Statement) {
	if p.Sort == nil && p.Limit == nil {
		return
	}
	word := "limit"
	if p.Sort != nil {
		word = "order"
	}
	c.refuseIf(c.db.dialect == SQLite, word, "under sqlite, UPDATE or DELETE with ORDER BY or LIMIT")
	if p.Limit != nil {
		m.query.limit = c.expression(p.Limit)
		c.refuseIf(m.query.limit.parts != 0, "limit", "a column in LIMIT")
	}
	c.order(m.query, &nodes.SelectStmt{TargetList: &nodes.List{}, SortClause: p.Sort, LimitCount: p.Limit}, nil, nil)
	c.checkQuery(m.query)
}

// withOnUpdate adds assignments for the ON UPDATE columns that are not assigned. They come first, to
// see the old row, and keep their value if no other assignment changes it.
func (t *table) withOnUpdate(columns []int, values []*expression) ([]int, []*expression) {
	changes := func(f *frame) bool {
		for i, at := range columns {
			var v Value
			if values[i] == nil {
				v = f.run.fallback(t, at, f)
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
		e := &expression{kind: col.typ.kind, origin: col, eval: func(f *frame) Value {
			if changes(f) {
				return col.onUpdate.eval(f)
			}
			return f.rows[0][at]
		}}
		allColumns, allValues = append([]int{at}, allColumns...), append([]*expression{e}, allValues...)
	}
	return allColumns, allValues
}

func (s *Statement) defines(tag string, do func()) {
	s.Verb, s.tag, s.define = Defines, tag, func(*Database) { do() }
}
