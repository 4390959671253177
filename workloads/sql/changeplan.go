package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/txnproto"
)

// changing is an insert, update or delete that is ready to run.
type changing struct {
	tag         string // of its answer: UPDATE, DELETE or INSERT 0
	table       *table
	query       *query // the rows to change, or to insert
	heads       []string
	returning   *query
	columns     []int           // that are given
	values      []*expression   // update: their new values; nil: the default
	rows        [][]*expression // insert … values; nil: the default
	conflict    conflict
	readsTarget bool       // the source of an insert may read the table
	made        *generated // insert: rows that need no memory
}

// change compiles an INSERT, UPDATE or DELETE.
func (c *writeCompiler) change(n nodes.Node) *changing {
	switch n := n.(type) {
	case *nodes.InsertStmt:
		return c.insert(n)
	case *nodes.UpdateStmt:
		return c.update(n)
	case *nodes.DeleteStmt:
		return c.delete(n)
	}
	c.beyond("merge", "MERGE")
	return nil
}

func (c *writeCompiler) returning(l *nodes.List) (*query, []string) {
	if l == nil {
		return nil, nil
	}
	q := &query{parts: c.binder.scope.parts}
	heads := c.queries.targets(q, l, nil)
	q.roundQuotients()
	return q, heads
}

// assignments makes the set clause of an update ready.
func (c *writeCompiler) assignments(t *table, l *nodes.List) (columns []int, values []*expression) {
	for _, i := range l.Items {
		a := i.(*nodes.ResTarget)
		at := c.lookup.columnsNamed(t, []string{a.Name})[0]
		if slices.Contains(columns, at) {
			c.fail(SyntaxError, a.Name, "multiple assignments to same column %q", a.Name)
		}
		columns = append(columns, at)
		v := a.Val
		if m, ok := v.(*nodes.MultiAssignRef); ok {
			row, ok := m.Source.(*nodes.RowExpr)
			if !ok || row.Args.Len() != m.Ncolumns {
				c.beyond("set", "a multiple-column SET without a matching list of values")
			}
			v = row.Args.Items[m.Colno-1]
		}
		if _, ok := v.(*nodes.SetToDefault); ok {
			values = append(values, nil)
		} else {
			values = append(values, c.exprs.expression(v))
		}
	}
	return columns, values
}

func (c *writeCompiler) update(n *nodes.UpdateStmt) *changing {
	c.queries.with(n.WithClause)
	m := &changing{tag: "UPDATE", table: c.lookup.tableNamed(n.Relation), query: &query{changes: true}}
	c.queries.target = m.table
	c.queries.uses(m.table, txnproto.RowExclusive)
	c.queries.addTable(n.Relation)
	joins := append([]join{{at: 0}}, c.queries.from(n.FromClause)...)
	c.planner.plan(m.query, joins, n.WhereClause)
	m.columns, m.values = c.assignments(m.table, n.TargetList)
	m.query.locks = map[int]*locking{0: {strength: m.table.updateStrength(m.columns)}}
	m.query.unordered = m.query.locksUnordered()
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

func (c *writeCompiler) delete(n *nodes.DeleteStmt) *changing {
	c.queries.with(n.WithClause)
	m := &changing{tag: "DELETE", table: c.lookup.tableNamed(n.Relation), query: &query{changes: true}}
	c.queries.target = m.table
	c.queries.uses(m.table, txnproto.RowExclusive)
	c.queries.addTable(n.Relation)
	joins := append([]join{{at: 0}}, c.queries.from(n.UsingClause)...)
	c.planner.plan(m.query, joins, n.WhereClause)
	m.query.locks = map[int]*locking{0: {strength: txnproto.ForUpdate}}
	m.query.unordered = m.query.locksUnordered()
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

// conflict is what on conflict says.
type conflict struct {
	skip  bool
	index *index // the one that is meant; nil: any
	// anyKey: ON DUPLICATE KEY UPDATE, which updates the row that conflicts on any unique key.
	anyKey bool
	// replace: REPLACE, which deletes the conflicting rows before it inserts.
	replace bool
	// ignore: INSERT IGNORE or OR IGNORE, which implies skip and also covers some other errors.
	ignore bool
	// On conflict do update: the row that is there is part 0, the one that was to come part 1.
	columns []int
	values  []*expression
	where   *expression
}

func (c *writeCompiler) insert(n *nodes.InsertStmt) *changing {
	c.queries.with(n.WithClause)
	t := c.lookup.tableNamed(n.Relation)
	m := &changing{tag: "INSERT 0", table: t}
	c.queries.uses(m.table, txnproto.RowExclusive)
	if n.Cols != nil {
		for _, i := range n.Cols.Items {
			m.columns = append(m.columns, c.lookup.columnsNamed(t, []string{i.(*nodes.ResTarget).Name})...)
		}
	} else {
		for i := range t.columns {
			m.columns = append(m.columns, i)
		}
	}
	width := len(m.columns)
	s, _ := n.SelectStmt.(*nodes.SelectStmt)
	switch {
	case s == nil: // default values
		m.rows, m.columns, width = [][]*expression{{}}, nil, 0
	case s.ValuesLists != nil:
		c.refuseIf(s.WithClause != nil, "with", "WITH between INSERT and VALUES")
		for _, l := range s.ValuesLists.Items {
			var row []*expression
			for _, v := range l.(*nodes.List).Items {
				if _, ok := v.(*nodes.SetToDefault); ok {
					row = append(row, nil)
				} else {
					row = append(row, c.exprs.expression(v))
				}
			}
			if len(m.rows) > 0 && len(row) != width {
				c.fail(SyntaxError, "values", "VALUES lists must all be the same length")
			}
			width = len(row)
			m.rows = append(m.rows, row)
		}
	default:
		references := t.references
		m.query, _ = c.queries.nested(nil).query(s)
		m.readsTarget = t.references > references || len(c.queries.ctes) > 0
		width = len(m.query.output)
		m.made = generate(m)
	}
	switch {
	case width > len(m.columns):
		c.fail(SyntaxError, t.name, "INSERT has more expressions than target columns")
	case width < len(m.columns) && n.Cols != nil:
		c.fail(SyntaxError, t.name, "INSERT has more target columns than expressions")
	}
	m.columns = m.columns[:width]
	c.queries.addTable(n.Relation)
	if n.OnConflictClause != nil {
		c.onConflict(m, n.OnConflictClause)
	}
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

func (c *writeCompiler) onConflict(m *changing, n *nodes.OnConflictClause) {
	m.conflict.skip = true
	if n.Infer != nil {
		var columns []int
		if n.Infer.IndexElems != nil {
			for _, i := range n.Infer.IndexElems.Items {
				columns = append(columns, c.lookup.columnsNamed(m.table, []string{i.(*nodes.IndexElem).Name})...)
			}
		}
		slices.Sort(columns)
		for _, x := range append([]*index{&m.table.key}, m.table.indexes...) {
			own := slices.Sorted(slices.Values(x.columns))
			if x.unique && len(own) > 0 && x.inferredWith(n.Infer.WhereClause) && (slices.Equal(own, columns) || n.Infer.Conname != "" && x.name == n.Infer.Conname) {
				m.conflict.index = x
				break
			}
		}
		if m.conflict.index == nil {
			c.fail(InvalidConflict, "conflict", "there is no unique or exclusion constraint matching the ON CONFLICT specification")
		}
	}
	if n.Action == parser.ONCONFLICT_NOTHING {
		return
	}
	m.conflict.skip = false
	if m.conflict.index == nil {
		c.fail(SyntaxError, "conflict", "ON CONFLICT DO UPDATE requires inference specification or constraint name")
	}
	before := c.binder.scope
	there := before.parts[0]
	c.binder.scope = &scope{parts: []*part{there, {name: "excluded", table: there.table, columns: there.columns}}}
	m.conflict.columns, m.conflict.values = c.assignments(m.table, n.TargetList)
	if n.WhereClause != nil {
		m.conflict.where = c.exprs.condition(n.WhereClause)
	}
	c.binder.scope = before
}

// assignsKey reports whether an UPDATE assigns a column of a unique key.
func (m *changing) assignsKey() bool { return m.query.locks[0].strength == txnproto.ForUpdate }
