package plan

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/sqltext"
)

func (c *Checker) checkSelectFeatures(n *nodes.SelectStmt) {
	c.ReportIf(n.Op == nodes.SETOP_INTERSECT, "intersect", "INTERSECT")
	c.ReportIf(n.Op == nodes.SETOP_EXCEPT, "except", "EXCEPT")
	c.ReportIf(n.WindowClause != nil, "window", "a WINDOW clause")
	c.ReportIf(n.IntoClause != nil, "into", "SELECT INTO")
	c.ReportIf(n.DistinctClause.Len() > 0 && n.DistinctClause.Items[0] != nil, "distinct", "DISTINCT ON")
}

// checkExprNode reports an expression node that is unsupported in any context.
func (c *Checker) checkExprNode(n nodes.Node) {
	switch n := n.(type) {
	case *nodes.FuncCall:
		c.checkCall(n)
	case *nodes.A_Expr:
		op := ast.LastName(n.Name)
		c.ReportIf(n.Kind == nodes.AEXPR_OP && n.Lexpr != nil && !slices.Contains(expr.SupportedOperators, op), op, "operator "+op)
	case *nodes.TypeCast:
		if n.TypeName.ArrayBounds.Len() == 0 && ast.LastName(n.TypeName.Names) != "regclass" { // regclass is the type of the argument of nextval
			c.Try(func() { c.lookup.TypeOf(n.TypeName) })
		}
	case *nodes.ParamRef:
		c.ReportIf(true, "$", "a parameter placeholder")
	case *nodes.CollateClause:
		c.ReportIf(true, "collate", "COLLATE")
	case *nodes.GroupingSet:
		c.ReportIf(true, "group", "ROLLUP, CUBE or GROUPING SETS")
	case *nodes.CurrentOfExpr:
		c.ReportIf(true, "current", "WHERE CURRENT OF")
	}
}

func (c *Checker) checkCall(n *nodes.FuncCall) {
	name, stored := ast.LastName(n.Funcname), c.storedFunction(n)
	on, builtin := expr.FunctionSystems(name)
	switch {
	case n.Over != nil:
		c.ReportIf(true, "over", "a window function")
	case stored != "":
		c.ReportIf(true, ast.Names(n.Funcname)[0], "stored function "+stored)
	case n.FuncVariadic:
		c.ReportIf(true, "variadic", "VARIADIC")
	case expr.IsAggregate(name):
		c.ReportIf(n.AggFilter != nil || n.AggOrder != nil, name, name+" with FILTER or ORDER BY")
	case n.AggStar || n.AggDistinct || n.AggFilter != nil || n.AggOrder != nil:
		c.ReportIf(true, name, "aggregate function "+name)
	case name == "like_escape":
		c.ReportIf(true, "escape", "LIKE … ESCAPE")
	case name == "similar_to_escape":
		c.ReportIf(true, "similar", "SIMILAR TO")
	case name == "btrim" && c.Find(name) < 0: // the parser has renamed trim
		c.ReportIf(true, "trim", "function trim")
	case builtin:
		c.Try(func() { c.RefuseUnder(diag.AllSystems&^on, name, "function "+name) })
	default:
		c.ReportIf(true, name, "function "+name)
	}
}

// checkNonTable reports a view or system table in FROM.
func (c *Checker) checkNonTable(n *nodes.RangeVar) {
	name := strings.ToLower(n.Relname)
	if c.db.Table(n.Relname) != nil || c.db.DescribeNonTable(name) == "" || sqltext.OutlineOf(c.Text).Has(name+" as", name+" (", "with `", `with "`) {
		return // the name is a table, is unknown, or may be a WITH query
	}
	at := c.Find(n.Relname)
	if feature := c.db.DescribeNonTable(c.WordAt(at)); feature != "" && n.Schemaname != "pg_catalog" {
		c.Log.Refuse(diag.Refusal(at, feature))
	}
}

// storedFunction returns the name of the stored function that n calls, or "". A stored function may shadow a built-in
// function.
func (c *Checker) storedFunction(n *nodes.FuncCall) string {
	path := ast.Names(n.Funcname)
	switch {
	case len(path) > 1 && path[0] != "pg_catalog":
		return strings.Join(path, ".")
	case len(path) == 1 && c.db.Declared.Functions[path[0]]:
		return path[0]
	default:
		return ""
	}
}

// OutOfScope returns the name of a deliberately unmodelled feature that a CREATE or ALTER statement uses, such as
// table partitioning, or "". It recognizes the syntax of all dialects.
func OutOfScope(o sqltext.Outline) string {
	switch {
	case !o.Has("^ create", "^ alter"):
		return ""
	case o.Has("partition by", "partition of", "attach partition", "detach partition") && !o.Has("over"):
		return "table partitioning"
	case o.Has("^ create table", "^ alter", "^ create operator", "^ create cast", "^ create type"):
		// These statements can refer to a function, but cannot define one.
		return ""
	}
	if name, at := o.Find("create function", "replace function", "trigger", "function", "procedure"); at >= 0 {
		return "CREATE " + name[strings.LastIndexByte(name, ' ')+1:]
	}
	return ""
}
