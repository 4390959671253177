package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
)

// joinItem is an item of the FROM clause, with its join condition.
type joinItem struct {
	on       []nodes.Node
	outer    bool
	relation int // the position of its relation
}

// from compiles a FROM clause.
func (c *Compiler) from(l *nodes.List) []joinItem {
	var joins []joinItem
	if l != nil {
		for _, n := range l.Items {
			joins = append(joins, c.fromItem(n)...)
		}
	}
	return joins
}

func (c *Compiler) fromItem(n nodes.Node) []joinItem {
	if len(c.binder.scope.relations) >= rowstore.MaxFromItems {
		c.Unsupported("from", fmt.Sprintf("a FROM clause with more than %d tables", rowstore.MaxFromItems))
	}
	switch n := n.(type) {
	case *nodes.RangeVar:
		if e := c.cteNamed(n); e != nil {
			return []joinItem{{relation: c.addCTE(e, n)}}
		}
		return []joinItem{{relation: c.AddTable(n)}}
	case *nodes.JoinExpr:
		return c.joinExpr(n)
	case *nodes.RangeFunction:
		return []joinItem{{relation: c.addFunction(n)}}
	case *nodes.RangeSubselect:
		reads := c.subqueryReads()
		q, columnNames := c.nested(c.binder.scope.outer).Query(n.Subquery.(*nodes.SelectStmt))
		p := &Relation{Name: n.Alias.Aliasname, Query: q, Derived: c.derivedTable(n, q, reads)}
		p.Columns = c.derivedColumns(p.Name, q, columnNames, n.Alias.Colnames)
		c.binder.scope.relations = append(c.binder.scope.relations, p)
		return []joinItem{{relation: len(c.binder.scope.relations) - 1}}
	}
	c.Unsupported("from", "this kind of FROM clause")
	return nil
}

// derivedColumns describes the result of q as the columns of a FROM item.
func (c *Compiler) derivedColumns(item string, q *Query, columnNames []string, aliases *nodes.List) []relationColumn {
	if aliases.Len() > len(columnNames) {
		c.Fail(diag.InvalidConflict, item, "%q has %d columns available but %d columns specified", item, len(columnNames), aliases.Len())
	}
	if q != nil && (q.Grouped || q.Limit != nil || len(q.Relations) == 0) { // MySQL merges other queries into the outer one
		q.RoundQuotients()
	}
	columns := make([]relationColumn, len(columnNames))
	for i, name := range columnNames {
		if i < aliases.Len() {
			name = ast.Names(aliases)[i]
		}
		columns[i] = relationColumn{name, q.kind(i), q.Column(i)}
	}
	return columns
}

// AddTable adds a table to the FROM clause, and returns the position of its relation.
func (c *Compiler) AddTable(n *nodes.RangeVar) int {
	t := c.Lookup.Table(n)
	c.noteTableLock(t, txnproto.AccessShare)
	c.noteScan(t)
	c.noteSubqueryRead(t, n)
	t.TimesRead++
	p := &Relation{Name: t.Name, Table: t, Hint: c.indexHint(n, t)}
	if n.Alias != nil {
		p.Name = n.Alias.Aliasname
	}
	for i := range t.Columns {
		p.Columns = append(p.Columns, relationColumn{t.Columns[i].Name, t.Columns[i].Type.Kind, nil})
	}
	return c.addRelation(p)
}

func (c *Compiler) addRelation(p *Relation) int {
	if slices.ContainsFunc(c.binder.scope.relations, func(other *Relation) bool { return other.Name == p.Name }) {
		c.Fail("42712", p.Name, "table name %q specified more than once", p.Name)
	}
	c.binder.scope.relations = append(c.binder.scope.relations, p)
	return len(c.binder.scope.relations) - 1
}

func (c *Compiler) addFunction(n *nodes.RangeFunction) int {
	function := ""
	call, ok := n.Functions.Items[0].(*nodes.List).Items[0].(*nodes.FuncCall)
	if ok {
		function = ast.LastName(call.Funcname)
	}
	unnest := function == "unnest"
	c.RefuseIf(!unnest && function != "generate_series", "from", "a function in FROM other than generate_series or unnest")
	if count := call.Args.Len(); count == 0 || !unnest && (count < 2 || count > 3) {
		c.Unsupported(function, fmt.Sprintf("function %s with %d arguments", function, count))
	}
	c.RefuseIf(n.Coldeflist != nil, function, "a column definition list")
	p := &Relation{Name: function}
	var aliases *nodes.List
	if n.Alias != nil {
		p.Name, aliases = n.Alias.Aliasname, n.Alias.Colnames
	}
	if unnest {
		return c.addUnnest(p, call.Args.Items, aliases)
	}
	for _, a := range c.Exprs.CompileList(call.Args) {
		if a.Relations != 0 {
			c.Unsupported("generate_series", "generate_series over another table's columns")
		}
		p.Series = append(p.Series, expr.CoerceLiterals(a, expr.LiteralValue(value.NewInt(0)))[0])
	}
	p.Columns = []relationColumn{{p.Name, value.Int, nil}}
	if aliases.Len() > 0 {
		p.Columns[0].name = ast.Names(aliases)[0]
	}
	return c.addRelation(p)
}

// addUnnest adds unnest(array, …) to the FROM clause. Each array is a column, and the shorter ones are padded with
// nulls.
func (c *Compiler) addUnnest(p *Relation, arrays []nodes.Node, aliases *nodes.List) int {
	c.Caveat(diag.InnoDB|diag.SQLite, "unnest is accepted here, but only PostgreSQL has it")
	p.Query = &Query{}
	null := c.Exprs.Constant(&nodes.A_Const{Isnull: true})
	for i, array := range arrays {
		list, ok := c.Exprs.ArrayElements(array)
		c.RefuseIf(!ok, "unnest", "unnest of a value other than ARRAY[…] or '{…}'::type[]")
		if _, untyped := array.(*nodes.A_Const); untyped {
			c.Fail("42725", "unnest", "function unnest(unknown) is not unique: cast the array, as in '{1,2}'::int[]")
		}
		if len(list) == 0 {
			continue
		}
		elements := &nodes.List{Items: list}
		lateral := func(e *expr.Expr) bool { return e.Relations != 0 }
		c.RefuseIf(slices.ContainsFunc(c.Exprs.CompileList(elements), lateral), "unnest", "unnest of another table's columns")
		for row, e := range expr.CoerceLiterals(c.nested(c.binder.scope.outer).Exprs.CompileList(elements)...) {
			if row == len(p.Query.Values) {
				p.Query.Values = append(p.Query.Values, slices.Repeat([]*expr.Expr{null}, len(arrays)))
			}
			p.Query.Values[row][i] = e
		}
	}
	c.RefuseIf(p.Query.Values == nil, "unnest", "unnest of only empty arrays")
	c.build.CheckValues(p.Query.Values)
	columnNames := []string{p.Name} // the table alias names the column only if there is just one
	if len(arrays) > 1 {
		columnNames = slices.Repeat([]string{"unnest"}, len(arrays))
	}
	p.Columns = c.derivedColumns(p.Name, p.Query, columnNames, aliases)
	return c.addRelation(p)
}

func (c *Compiler) joinExpr(n *nodes.JoinExpr) []joinItem {
	joins := c.fromItem(n.Larg)
	before := len(c.binder.scope.relations)
	right := c.fromItem(n.Rarg)
	if len(right) > 1 {
		c.Unsupported("join", "a parenthesized join")
	}
	j := &right[0]
	j.outer = n.Jointype == nodes.JOIN_LEFT
	if n.Quals != nil {
		j.on = ast.Conjuncts(n.Quals)
	}
	if n.UsingClause != nil {
		for _, name := range ast.Names(n.UsingClause) {
			at := slices.IndexFunc(c.binder.scope.relations[:before], func(p *Relation) bool { return p.Column(name) >= 0 })
			if at < 0 || c.binder.scope.relations[before].Column(name) < 0 {
				c.Fail(diag.UndefinedColumn, name, "column %q specified in USING clause does not exist in both tables", name)
			}
			j.on = append(j.on, ast.Equality(ast.Qualified(c.binder.scope.relations[at].Name, name), ast.Qualified(c.binder.scope.relations[before].Name, name)))
		}
	}
	return append(joins, right...)
}

// indexHint returns a function that reports whether a table's hints allow an index, or nil if it has no hints.
func (c *Compiler) indexHint(n *nodes.RangeVar, t *catalog.Table) func(*catalog.Index) bool {
	if c.DB.Parsed == nil || c.DB.Parsed.Hints[n] == nil {
		return nil
	}
	var used, ignored []*catalog.Index
	restricted := false
	for _, hint := range c.DB.Parsed.Hints[n] {
		if hint.Ignore {
			ignored = append(ignored, c.hintedIndexes(t, hint)...)
		} else {
			used, restricted = append(used, c.hintedIndexes(t, hint)...), true
		}
	}
	return func(x *catalog.Index) bool {
		return !slices.Contains(ignored, x) && (!restricted || slices.Contains(used, x))
	}
}

// hintedIndexes resolves a hint's names. MySQL names an unnamed index after its first column.
func (c *Compiler) hintedIndexes(t *catalog.Table, hint sqlgrammar.IndexHint) (found []*catalog.Index) {
	all := append([]*catalog.Index{&t.Key}, t.Indexes...)
	for _, name := range hint.Indexes {
		at := slices.IndexFunc(all, func(x *catalog.Index) bool {
			return strings.EqualFold(x.Name, name) || name == "primary" && x.Primary()
		})
		if at < 0 {
			at = slices.IndexFunc(all, func(x *catalog.Index) bool {
				return !x.Primary() && strings.EqualFold(t.Columns[x.Columns[0]].Name, name)
			})
		}
		c.RefuseIf(at < 0, name, "a hint for the unknown index "+name)
		found = append(found, all[at])
	}
	return found
}

// DerivedTable is a subquery in FROM, or a WITH query, under InnoDB. The server either merges it
// into the outer query, whose conditions then select an index, or materializes it, which reads and
// locks all its rows once (MySQL 8.4 manual, sec. 10.2.2.4 and 10.2.2.5).
type DerivedTable struct {
	Node       nodes.Node
	Query      *Query
	Correlated bool
	CTE        *CTE // nil for a subquery
}

// derivedTable describes a subquery in FROM, or returns nil if the dialect does not merge derived tables. reads is
// the length that Info.Subqueries.Reads had before the subquery was compiled.
func (c *Compiler) derivedTable(n nodes.Node, q *Query, reads int) *DerivedTable {
	if !c.DB.Rules.MergesDerivedTables || c.info == nil {
		return nil
	}
	c.info.Subqueries.markDerived(reads, !q.Mergeable())
	return &DerivedTable{Node: n, Query: q, Correlated: isCorrelated(q)}
}

// deriveCTE describes a reference to a WITH query as a derived table. It returns nil if the WITH query modifies data,
// or if the dialect does not merge derived tables.
func (c *Compiler) deriveCTE(e *CTE) *DerivedTable {
	if e.Query == nil || !c.DB.Rules.MergesDerivedTables {
		return nil
	}
	return &DerivedTable{Node: e.Node, Query: e.Query, CTE: e}
}

// Mergeable reports whether q is simple enough to be merged into an outer query.
func (q *Query) Mergeable() bool {
	return len(q.Steps) > 0 && q.Source == nil && q.Union == nil && !q.Grouped && !q.Distinct && q.Limit == nil && q.Offset == nil
}
