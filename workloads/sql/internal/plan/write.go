package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// WriteCompiler compiles INSERT, UPDATE and DELETE.
type WriteCompiler struct {
	*diag.Reporter
	db      *Environment
	lookup  *catalog.Resolver
	build   *expr.Builder
	exprs   *expr.Compiler
	binder  *binder
	planner *joinPlanner
	queries *Compiler
}

// Write is the plan of an INSERT, UPDATE or DELETE.
type Write struct {
	Tag         string // the command tag: UPDATE, DELETE or INSERT 0
	Table       *catalog.Table
	Query       *Query // finds the rows to change, or yields the rows to insert
	ColumnNames []string
	Returning   *Query
	Columns     []int          // the columns that are assigned
	Values      []*expr.Expr   // UPDATE: the new value of each column, or nil for its default
	Rows        [][]*expr.Expr // INSERT … VALUES: the rows, with nil for a default
	Conflict    ConflictClause
	ReadsTarget bool                   // the query of an INSERT may read the target table
	Generated   *catalog.GeneratedRows // set if the rows of an INSERT can be generated instead of stored
}

// Compile compiles an INSERT, UPDATE or DELETE.
func (c *WriteCompiler) Compile(n nodes.Node) *Write {
	switch n := n.(type) {
	case *nodes.InsertStmt:
		return c.Insert(n)
	case *nodes.UpdateStmt:
		return c.update(n)
	case *nodes.DeleteStmt:
		return c.delete(n)
	}
	c.Unsupported("merge", "MERGE")
	return nil
}

func (c *WriteCompiler) returning(l *nodes.List) (*Query, []string) {
	if l == nil {
		return nil, nil
	}
	q := &Query{Relations: c.binder.scope.relations}
	columnNames := c.queries.targets(q, l, nil)
	q.RoundQuotients()
	return q, columnNames
}

// assignments compiles a SET clause.
func (c *WriteCompiler) assignments(t *catalog.Table, l *nodes.List) (columns []int, values []*expr.Expr) {
	for _, i := range l.Items {
		a := i.(*nodes.ResTarget)
		at := c.lookup.Columns(t, []string{a.Name})[0]
		if slices.Contains(columns, at) {
			c.Fail(diag.SyntaxError, a.Name, "multiple assignments to same column %q", a.Name)
		}
		columns = append(columns, at)
		v := a.Val
		if m, ok := v.(*nodes.MultiAssignRef); ok {
			row, ok := m.Source.(*nodes.RowExpr)
			if !ok || row.Args.Len() != m.Ncolumns {
				c.Unsupported("set", "a multiple-column SET without a matching list of values")
			}
			v = row.Args.Items[m.Colno-1]
		}
		if _, ok := v.(*nodes.SetToDefault); ok {
			values = append(values, nil)
		} else {
			values = append(values, c.exprs.Compile(v))
		}
	}
	return columns, values
}

func (c *WriteCompiler) update(n *nodes.UpdateStmt) *Write {
	c.queries.with(n.WithClause)
	m := &Write{Tag: "UPDATE", Table: c.lookup.Table(n.Relation), Query: &Query{IsWriteSearch: true}}
	c.queries.target = m.Table
	c.queries.noteTableLock(m.Table, txnproto.RowExclusive)
	c.queries.AddTable(n.Relation)
	joins := append([]joinItem{{relation: 0}}, c.queries.from(n.FromClause)...)
	c.planner.plan(m.Query, joins, n.WhereClause)
	m.Columns, m.Values = c.assignments(m.Table, n.TargetList)
	m.Query.Locks = map[int]*RowLock{0: {Strength: m.Table.UpdateLockMode(m.Columns)}}
	m.Query.UnorderedLocks = m.Query.locksUnordered()
	m.Returning, m.ColumnNames = c.returning(n.ReturningList)
	return m
}

func (c *WriteCompiler) delete(n *nodes.DeleteStmt) *Write {
	c.queries.with(n.WithClause)
	m := &Write{Tag: "DELETE", Table: c.lookup.Table(n.Relation), Query: &Query{IsWriteSearch: true}}
	c.queries.target = m.Table
	c.queries.noteTableLock(m.Table, txnproto.RowExclusive)
	c.queries.AddTable(n.Relation)
	joins := append([]joinItem{{relation: 0}}, c.queries.from(n.UsingClause)...)
	c.planner.plan(m.Query, joins, n.WhereClause)
	m.Query.Locks = map[int]*RowLock{0: {Strength: txnproto.ForUpdate}}
	m.Query.UnorderedLocks = m.Query.locksUnordered()
	m.Returning, m.ColumnNames = c.returning(n.ReturningList)
	return m
}

// ConflictClause describes how an INSERT handles a duplicate key.
type ConflictClause struct {
	Skip  bool
	Index *catalog.Index // the conflict target; nil means any unique index
	// AnyKey is set for ON DUPLICATE KEY UPDATE, which updates the row that conflicts on any unique key.
	AnyKey bool
	// Replace is set for REPLACE, which deletes the conflicting rows before it inserts.
	Replace bool
	// Ignore is set for INSERT IGNORE and OR IGNORE. It implies Skip, and also ignores some other errors.
	Ignore bool
	// These are the assignments and the condition of DO UPDATE. In them, relation 0 is the existing row, and
	// relation 1 the proposed row.
	Columns []int
	Values  []*expr.Expr
	Where   *expr.Expr
}

// Insert compiles an INSERT.
func (c *WriteCompiler) Insert(n *nodes.InsertStmt) *Write {
	c.queries.with(n.WithClause)
	t := c.lookup.Table(n.Relation)
	m := &Write{Tag: "INSERT 0", Table: t}
	c.queries.noteTableLock(m.Table, txnproto.RowExclusive)
	if n.Cols != nil {
		for _, i := range n.Cols.Items {
			m.Columns = append(m.Columns, c.lookup.Columns(t, []string{i.(*nodes.ResTarget).Name})...)
		}
	} else {
		for i := range t.Columns {
			m.Columns = append(m.Columns, i)
		}
	}
	width := len(m.Columns)
	s, _ := n.SelectStmt.(*nodes.SelectStmt)
	switch {
	case s == nil: // DEFAULT VALUES
		m.Rows, m.Columns, width = [][]*expr.Expr{{}}, nil, 0
	case s.ValuesLists != nil:
		c.RefuseIf(s.WithClause != nil, "with", "WITH between INSERT and VALUES")
		for _, l := range s.ValuesLists.Items {
			var row []*expr.Expr
			for _, v := range l.(*nodes.List).Items {
				if _, ok := v.(*nodes.SetToDefault); ok {
					row = append(row, nil)
				} else {
					row = append(row, c.exprs.Compile(v))
				}
			}
			if len(m.Rows) > 0 && len(row) != width {
				c.Fail(diag.SyntaxError, "values", "VALUES lists must all be the same length")
			}
			width = len(row)
			m.Rows = append(m.Rows, row)
		}
	default:
		references := t.TimesRead
		m.Query, _ = c.queries.nested(nil).Query(s)
		m.ReadsTarget = t.TimesRead > references || len(c.queries.ctes) > 0
		width = len(m.Query.Output)
		m.Generated = planGenerated(m)
	}
	switch {
	case width > len(m.Columns):
		c.Fail(diag.SyntaxError, t.Name, "INSERT has more expressions than target columns")
	case width < len(m.Columns) && n.Cols != nil:
		c.Fail(diag.SyntaxError, t.Name, "INSERT has more target columns than expressions")
	}
	m.Columns = m.Columns[:width]
	c.queries.AddTable(n.Relation)
	if n.OnConflictClause != nil {
		c.onConflict(m, n.OnConflictClause)
	}
	m.Returning, m.ColumnNames = c.returning(n.ReturningList)
	return m
}

func (c *WriteCompiler) onConflict(m *Write, n *nodes.OnConflictClause) {
	m.Conflict.Skip = true
	if n.Infer != nil {
		var columns []int
		if n.Infer.IndexElems != nil {
			for _, i := range n.Infer.IndexElems.Items {
				columns = append(columns, c.lookup.Columns(m.Table, []string{i.(*nodes.IndexElem).Name})...)
			}
		}
		slices.Sort(columns)
		for _, x := range append([]*catalog.Index{&m.Table.Key}, m.Table.Indexes...) {
			own := slices.Sorted(slices.Values(x.Columns))
			if x.Unique && len(own) > 0 && inferredWith(x, n.Infer.WhereClause) && (slices.Equal(own, columns) || n.Infer.Conname != "" && x.Name == n.Infer.Conname) {
				m.Conflict.Index = x
				break
			}
		}
		if m.Conflict.Index == nil {
			c.Fail(diag.InvalidConflict, "conflict", "there is no unique or exclusion constraint matching the ON CONFLICT specification")
		}
	}
	if n.Action == parser.ONCONFLICT_NOTHING {
		return
	}
	m.Conflict.Skip = false
	if m.Conflict.Index == nil {
		c.Fail(diag.SyntaxError, "conflict", "ON CONFLICT DO UPDATE requires inference specification or constraint name")
	}
	before := c.binder.scope
	existing := before.relations[0]
	c.binder.scope = &scope{relations: []*Relation{existing, {Name: "excluded", Table: existing.Table, Columns: existing.Columns}}}
	m.Conflict.Columns, m.Conflict.Values = c.assignments(m.Table, n.TargetList)
	if n.WhereClause != nil {
		m.Conflict.Where = c.exprs.Condition(n.WhereClause)
	}
	c.binder.scope = before
}

// AssignsKey reports whether an UPDATE assigns a column of a unique key.
func (m *Write) AssignsKey() bool { return m.Query.Locks[0].Strength == txnproto.ForUpdate }

// planGenerated describes the rows of an INSERT … SELECT from generate_series as rows that are computed on demand. It
// returns nil if the rows must be stored.
func planGenerated(m *Write) *catalog.GeneratedRows {
	t, q := m.Table, m.Query
	if !t.Key.Direct || len(t.Key.Columns) != 1 || len(t.Indexes)+len(t.Checks)+len(t.ForeignKeys) > 0 ||
		len(q.Relations) != 1 || q.Relations[0].Series == nil || len(q.Relations[0].Series) > 2 || len(q.Conditions)+len(q.Sort) > 0 ||
		q.Grouped || q.Distinct || q.Limit != nil || q.Offset != nil {
		return nil
	}
	g := &catalog.GeneratedRows{Table: t, Series: q.Relations[0].Series, Values: make([]*expr.Expr, len(t.Columns))}
	for i, at := range m.Columns {
		if i < len(q.Output) {
			g.Values[at] = q.Output[i]
		}
	}
	for at, e := range g.Values {
		col := &t.Columns[at]
		if e == nil {
			e = col.DefaultExpr
		}
		if e != nil && !e.Infallible || e == nil && col.NotNull || col.Sequence != nil && g.Values[at] == nil {
			return nil
		}
		if e != nil && e.Relations != 0 && col.Type.Time.Kind != value.NotTime { // the conversion may fail
			return nil
		}
		g.Values[at] = e
	}
	key := g.Values[t.Key.Columns[0]]
	if !key.FromSeries {
		return nil
	}
	g.KeyOffset = key.SeriesOffset
	return g
}
