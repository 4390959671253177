package plan

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Union is a sequence of queries, called arms, joined by UNION or UNION ALL. It is wrapped in a Query, which reads
// only the union and applies the union's ORDER BY and LIMIT.
type Union struct {
	Arms     []*Query
	Distinct int // the number of leading arms from which duplicates are removed
	Columns  []UnionColumn
	Filtered bool // the union is in FROM, and the outer query has a condition on its rows
}

// union compiles a UNION, whose WITH clause is already visible.
func (c *Compiler) union(n *nodes.SelectStmt) (*Query, []string) {
	u := &Union{}
	var columnNames []string
	for i, tree := range c.unionArms(n, u) {
		arm, own := c.nested(c.binder.scope.outer).Query(tree)
		arm.RoundQuotients()
		if u.Arms = append(u.Arms, arm); i == 0 {
			columnNames = own
		} else if len(own) != len(columnNames) {
			c.Fail(c.DB.Rules.Union.ColumnCountError, "union", "each UNION query must have the same number of columns")
		}
	}
	rows := &Relation{Name: "union\x00"} // the NUL byte prevents a clash with any name in a statement
	for i, name := range columnNames {
		col := c.unionColumn(u.Arms, i)
		u.Columns, rows.Columns = append(u.Columns, col), append(rows.Columns, relationColumn{name, col.Result.Kind, col.Result})
	}
	q := &Query{Union: u, Relations: []*Relation{rows}, Steps: []Step{{Relation: c.addRelation(rows)}}}
	for i := range columnNames {
		q.Output = append(q.Output, c.binder.column(c.binder.scope, 0, 0, i))
	}
	for _, item := range ast.Items(n.SortClause) {
		by := item.(*nodes.SortBy)
		q.Sort = append(q.Sort, c.sortKey(by, c.unionSortKey(q, by.Node)))
	}
	if c.limitClause(q, n); u.Distinct > 0 && q.Sort == nil && (q.Limit != nil || q.Offset != nil) {
		c.Caveat(diag.Postgres|diag.SQLite, "which rows LIMIT or OFFSET takes from a UNION depends on the plan; add ORDER BY")
	}
	c.checkQuery(q)
	return q, columnNames
}

// unionArms returns the arms of n from left to right, and sets u.Distinct. It flattens a nested union on the left,
// unless that has clauses of its own, such as LIMIT. Any other nested union stays a single arm.
func (c *Compiler) unionArms(n *nodes.SelectStmt, u *Union) (arms []*nodes.SelectStmt) {
	left := n
	for ; left == n || left.Op == nodes.SETOP_UNION && !hasOwnClauses(left); left = left.Larg {
		if arms = append(arms, left.Rarg); u.Distinct > 0 {
			u.Distinct++
		} else if !left.All {
			u.Distinct = 2
		}
	}
	arms = append(arms, left)
	slices.Reverse(arms)
	for i, arm := range arms {
		own := *arm // a copy, because the tree may be compiled again
		if i == len(arms)-1 && n.LockingClause != nil {
			own.LockingClause = n.LockingClause // MySQL applies a trailing locking clause only to the last arm
		}
		if own.LockingClause != nil && c.DB.Rules.Union.RejectsLocking {
			c.Fail(diag.NotSupported, "for", sqltext.LockWithUnion)
		}
		if own.LockingClause != nil {
			c.RefuseUnder(diag.SQLite, "for", "a locking clause in a UNION")
		}
		if c.DB.Rules.Union.DropsArmOrder && own.LimitCount == nil && own.LimitOffset == nil {
			own.SortClause = nil
		}
		arms[i] = &own
	}
	if c.DB.Rules.Union.LacksParentheses && sqltext.OutlineOf(c.Text).Has("^ (", "( ( select", "union (", "union all (") {
		c.Caveat(diag.SQLite, "a UNION of queries in parentheses is accepted here, but is not valid in the sqlite dialect")
	}
	return arms
}

func hasOwnClauses(n *nodes.SelectStmt) bool {
	return n.WithClause != nil || n.SortClause != nil || n.LimitCount != nil || n.LimitOffset != nil || n.LockingClause != nil
}

// unionSortKey compiles an ORDER BY key of a union: the position or the name of a result column. MySQL also accepts
// expressions.
func (c *Compiler) unionSortKey(q *Query, key nodes.Node) *expr.Expr {
	if k, ok := key.(*nodes.A_Const); ok {
		if at, ok := k.Val.(*nodes.Integer); ok {
			if at.Ival < 1 || int(at.Ival) > len(q.Output) {
				c.Fail("42P10", strconv.FormatInt(at.Ival, 10), "position %d is not in select list", at.Ival)
			}
			return q.Output[at.Ival-1]
		}
	}
	ref, plain := key.(*nodes.ColumnRef)
	if plain && ref.Fields.Len() == 1 {
		name := ast.LastName(ref.Fields)
		named := func(e *expr.Expr) bool { return e.Name == name }
		if at := slices.IndexFunc(q.Output, named); at >= 0 {
			if slices.ContainsFunc(q.Output[at+1:], named) {
				c.Fail(diag.AmbiguousColumn, name, "ORDER BY %q is ambiguous", name)
			}
			return q.Output[at]
		}
	}
	c.RefuseUnder(diag.SQLite, "order", "ordering a UNION by other than a position or a column name of its first query")
	if plain && ref.Fields.Len() > 1 {
		c.RefuseUnder(diag.InnoDB, "order", "ordering a UNION by a qualified column")
	}
	e := c.Exprs.Compile(key)
	if c.DB.Rules.Union.RejectsSortExpressions {
		c.Fail(diag.NotSupported, "order", sqltext.UnionOrder)
	}
	return e
}

// UnionColumn describes how the values of the arms are converted to one result column.
type UnionColumn struct {
	Kind  value.Kind     // the kind to convert to, or Null for none
	Scale int            // the minimum scale; MySQL pads to the largest scale of any arm
	Time  value.TimeType // the date or time type to convert to, if any
	Fold  value.Folder

	Result *expr.Expr // describes the type and collation, and cannot be evaluated
}

// unionColumn resolves the type of column i.
func (c *Compiler) unionColumn(arms []*Query, i int) (col UnionColumn) {
	var result *expr.Expr
	var values []*expr.Expr
	for at, arm := range arms {
		e := c.build.AsNumber(arm.Column(i))
		if values = append(values, e); at == 0 {
			result = e
		} else {
			result = c.unionType(result, e)
		}
		if c.build.Semantics.PadsDecimals {
			col.Scale = max(col.Scale, e.DisplayScale())
		}
	}
	for _, e := range values {
		if e.Literal && result.Kind != value.Text {
			e.LiteralAs(result.Kind) // raises an error if the literal cannot be converted
		}
		if result.Collation = max(result.Collation, e.Collation); result.TextType() != "" && e.NeedsConversion(result.TextType()) {
			c.build.NoteKeptAsText(result.TextType())
		}
	}
	if col.Fold = c.build.Folder(values...); !c.build.Semantics.DynamicTyping {
		col.Kind, col.Time = result.Kind, result.TimeType().WithoutPrecision()
	}
	col.Result, result.Scale = result, col.Scale
	return col
}

// unionType returns a placeholder expression that carries the common type of two arms' columns. With
// UnionRules.StrictTypes, two untyped values resolve to text regardless of later arms, as in PostgreSQL.
func (c *Compiler) unionType(a, b *expr.Expr) *expr.Expr {
	strict := c.DB.Rules.Union.StrictTypes
	untyped := func(e *expr.Expr) bool { return e.Kind == value.Null || e.Literal && strict }
	e := &expr.Expr{Name: a.Name, Kind: max(a.Kind, b.Kind)}
	switch {
	case strict && (a.IsNullLiteral || a.Literal) && (b.IsNullLiteral || b.Literal):
		e.Kind = value.Text
	case untyped(a) && !untyped(b):
		e.Kind = b.Kind
		e.InheritType(b)
	case untyped(b):
		e.Kind = a.Kind
		e.InheritType(a)
	case a.TimeType().Kind != value.NotTime && b.TimeType().Kind != value.NotTime:
		e.InheritType(expr.WidestTime(a, b))
	case a.Kind == b.Kind && a.TextType() == b.TextType():
		e.InheritType(a)
	case value.IsNumber(a.Kind) && value.IsNumber(b.Kind):
	case strict && (a.Kind != b.Kind || a.TextType() == "" && a.Origin != nil || b.TextType() == "" && b.Origin != nil):
		c.Fail(diag.DatatypeMismatch, "union", "UNION types %s and %s cannot be matched", cmp.Or(a.TextType(), a.Kind.String()), cmp.Or(b.TextType(), b.Kind.String()))
	default: // the result is text
		c.RefuseIf(strict || e.Kind != value.Text || a.Kind != b.Kind && c.build.Semantics.DynamicTyping || a.TextType() == value.BlobType || b.TextType() == value.BlobType,
			"union", "a UNION column of mixed types")
	}
	return e
}

// noteUnions sets Union.Filtered for each union in q's FROM clause whose rows q filters by a condition.
func (q *Query) noteUnions() {
	for _, s := range q.Steps {
		if from := q.Relations[s.Relation].Query; from != nil && from.Union != nil {
			from.Union.Filtered = from.Union.Filtered || from.Limit == nil && len(s.Filters)+len(s.On) > 0
		}
	}
}
