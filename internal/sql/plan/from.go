package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/ast"
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/sqlgrammar"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// join is one in the from clause.
type join struct {
	on    []nodes.Node
	outer bool
	at    int // the part that it adds
}

// from makes the from clause ready.
func (c *Compiler) from(l *nodes.List) []join {
	var joins []join
	if l != nil {
		for _, n := range l.Items {
			joins = append(joins, c.fromItem(n)...)
		}
	}
	return joins
}

func (c *Compiler) fromItem(n nodes.Node) []join {
	if len(c.binder.scope.parts) >= storage.MaxFromItems {
		c.Beyond("from", fmt.Sprintf("a FROM clause with more than %d tables", storage.MaxFromItems))
	}
	switch n := n.(type) {
	case *nodes.RangeVar:
		if e := c.cteNamed(n); e != nil {
			return []join{{at: c.addCTE(e, n)}}
		}
		return []join{{at: c.AddTable(n)}}
	case *nodes.JoinExpr:
		return c.joinOf(n)
	case *nodes.RangeFunction:
		return []join{{at: c.addFunction(n)}}
	case *nodes.RangeSubselect:
		reads := c.subqueryReads()
		q, heads := c.nested(c.binder.scope.around).Query(n.Subquery.(*nodes.SelectStmt))
		p := &Part{Name: n.Alias.Aliasname, Query: q, Derived: c.derive(n, q, reads)}
		p.Columns = c.derivedColumns(p.Name, q, heads, n.Alias.Colnames)
		c.binder.scope.parts = append(c.binder.scope.parts, p)
		return []join{{at: len(c.binder.scope.parts) - 1}}
	}
	c.Beyond("from", "this kind of FROM clause")
	return nil
}

// derivedColumns describes the result of q as the columns of a FROM item.
func (c *Compiler) derivedColumns(item string, q *Query, heads []string, aliases *nodes.List) []partColumn {
	if aliases.Len() > len(heads) {
		c.Fail(diag.InvalidConflict, item, "%q has %d columns available but %d columns specified", item, len(heads), aliases.Len())
	}
	if q != nil && (q.Grouped || q.Limit != nil || len(q.Parts) == 0) { // MySQL merges other queries into the outer one
		q.RoundQuotients()
	}
	columns := make([]partColumn, len(heads))
	for i, name := range heads {
		if i < aliases.Len() {
			name = ast.Names(aliases)[i]
		}
		columns[i] = partColumn{name, q.kind(i), q.Column(i)}
	}
	return columns
}

func (c *Compiler) AddTable(n *nodes.RangeVar) int {
	t := c.Lookup.TableNamed(n)
	c.uses(t, txnproto.AccessShare)
	c.noteScan(t)
	c.noteSubqueryRead(t, n)
	t.References++
	p := &Part{Name: t.Name, Table: t, Hint: c.indexHint(n, t)}
	if n.Alias != nil {
		p.Name = n.Alias.Aliasname
	}
	for i := range t.Columns {
		p.Columns = append(p.Columns, partColumn{t.Columns[i].Name, t.Columns[i].Type.Kind, nil})
	}
	return c.addPart(p)
}

func (c *Compiler) addPart(p *Part) int {
	if slices.ContainsFunc(c.binder.scope.parts, func(other *Part) bool { return other.Name == p.Name }) {
		c.Fail("42712", p.Name, "table name %q specified more than once", p.Name)
	}
	c.binder.scope.parts = append(c.binder.scope.parts, p)
	return len(c.binder.scope.parts) - 1
}

func (c *Compiler) addFunction(n *nodes.RangeFunction) int {
	column := ""
	call, ok := n.Functions.Items[0].(*nodes.List).Items[0].(*nodes.FuncCall)
	if ok {
		column = ast.LastName(call.Funcname)
	}
	unnest := column == "unnest" && call.Args.Len() == 1
	if !unnest && (column != "generate_series" || call.Args.Len() < 2 || call.Args.Len() > 3) {
		c.Beyond("from", "a function in FROM other than generate_series or unnest")
	}
	p := &Part{Name: column}
	if n.Alias != nil {
		p.Name, column = n.Alias.Aliasname, n.Alias.Aliasname
		if n.Alias.Colnames.Len() > 0 {
			column = ast.Names(n.Alias.Colnames)[0]
		}
	}
	if unnest {
		return c.addUnnest(p, column, call.Args.Items[0])
	}
	for _, a := range c.Exprs.List(call.Args) {
		if a.Parts != 0 {
			c.Beyond("generate_series", "generate_series over another table's columns")
		}
		p.Series = append(p.Series, expr.Typed(a, expr.Fixed(value.IntValue(0)))[0])
	}
	p.Columns = []partColumn{{column, value.Int, nil}}
	return c.addPart(p)
}

// addUnnest adds unnest(array) to the FROM clause.
func (c *Compiler) addUnnest(p *Part, column string, array nodes.Node) int {
	elements, _ := c.Exprs.ArrayElements(array)
	c.RefuseIf(len(elements) == 0, "unnest", "unnest of a value other than a non-empty ARRAY[…] or '{…}'")
	c.Caveat(diag.OnInnoDB|diag.OnSQLite, "unnest is accepted here, but only PostgreSQL has it")
	p.Query = &Query{}
	for _, e := range expr.Typed(c.nested(c.binder.scope.around).Exprs.List(&nodes.List{Items: elements})...) {
		p.Query.Values = append(p.Query.Values, []*expr.Expression{e})
	}
	c.build.CheckValues(p.Query.Values)
	p.Columns = c.derivedColumns(p.Name, p.Query, []string{column}, nil)
	return c.addPart(p)
}

func (c *Compiler) joinOf(n *nodes.JoinExpr) []join {
	joins := c.fromItem(n.Larg)
	before := len(c.binder.scope.parts)
	right := c.fromItem(n.Rarg)
	if len(right) > 1 {
		c.Beyond("join", "a parenthesized join")
	}
	j := &right[0]
	j.outer = n.Jointype == nodes.JOIN_LEFT
	if n.Quals != nil {
		j.on = ast.Conjuncts(n.Quals)
	}
	if n.UsingClause != nil {
		for _, name := range ast.Names(n.UsingClause) {
			at := slices.IndexFunc(c.binder.scope.parts[:before], func(p *Part) bool { return p.Column(name) >= 0 })
			if at < 0 || c.binder.scope.parts[before].Column(name) < 0 {
				c.Fail(diag.UndefinedColumn, name, "column %q specified in USING clause does not exist in both tables", name)
			}
			j.on = append(j.on, ast.Equality(ast.Qualified(c.binder.scope.parts[at].Name, name), ast.Qualified(c.binder.scope.parts[before].Name, name)))
		}
	}
	return append(joins, right...)
}

// indexHint returns the test for the indexes that a table's hints allow, or nil if it has none.
func (c *Compiler) indexHint(n *nodes.RangeVar, t *catalog.Table) func(*catalog.Index) bool {
	if c.DB.Parsed == nil || c.DB.Parsed.Hints[n] == nil {
		return nil
	}
	var used, ignored []*catalog.Index
	restricted := false
	for _, hint := range c.DB.Parsed.Hints[n] {
		if hint.Ignore {
			ignored = append(ignored, c.hinted(t, hint)...)
		} else {
			used, restricted = append(used, c.hinted(t, hint)...), true
		}
	}
	return func(x *catalog.Index) bool {
		return !slices.Contains(ignored, x) && (!restricted || slices.Contains(used, x))
	}
}

// hinted resolves a hint's names. MySQL names an unnamed index after its first column.
func (c *Compiler) hinted(t *catalog.Table, hint sqlgrammar.IndexHint) (found []*catalog.Index) {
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

// derive describes a derived table, or returns nil in other dialects. reads is the number of the
// statement's subquery reads that precede it.
func (c *Compiler) derive(n nodes.Node, q *Query, reads int) *DerivedTable {
	if !c.DB.Rules.MergesDerivedTables || c.prepared == nil {
		return nil
	}
	c.prepared.Subqueries.markDerived(reads, !q.Mergeable())
	return &DerivedTable{Node: n, Query: q, Correlated: reachesOut(q)}
}

// deriveCTE is derive for a reference to a WITH query.
func (c *Compiler) deriveCTE(e *CTE) *DerivedTable {
	if e.Query == nil || !c.DB.Rules.MergesDerivedTables {
		return nil
	}
	return &DerivedTable{Node: e.Node, Query: e.Query, CTE: e}
}

func (q *Query) Mergeable() bool {
	return len(q.Steps) > 0 && q.Source == nil && q.Union == nil && !q.Grouped && !q.Distinct && q.Limit == nil && q.Offset == nil
}
