package plan

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/sqltext"
)

// Checker finds the unsupported features in a syntax tree before it is compiled, so that a statement can
// report all of them. Compilation stops at the first unsupported feature that it finds itself.
type Checker struct {
	*diag.Reporter
	db     *Environment
	lookup *catalog.Resolver
	exprs  *expr.Compiler
}

// NewChecker returns the checker of the statement that c compiles.
func NewChecker(c *Compiler) *Checker {
	return &Checker{Reporter: c.Reporter, db: c.DB, lookup: c.Lookup, exprs: c.Exprs}
}

// CheckClauses refuses the clauses that the grammar accepts and the executor would ignore.
func (c *Checker) CheckClauses(root nodes.Node) {
	switch root.(type) {
	case *nodes.SelectStmt, *nodes.InsertStmt, *nodes.UpdateStmt, *nodes.DeleteStmt:
		ast.Walk(root, c.checkQueryNode)
		if p := c.db.Parsed; p != nil {
			ast.Walk(&nodes.List{Items: []nodes.Node{p.OnDuplicate, p.Sort, p.Limit}}, c.checkQueryNode)
		}
	case *nodes.CreateStmt, *nodes.IndexStmt, *nodes.AlterTableStmt, *nodes.TruncateStmt:
		// The parser omits some of these clauses from the tree.
		o := sqltext.OutlineOf(c.Text)
		c.ReportIf(OutOfScope(o) != "", "partition", OutOfScope(o))
		if name, at := o.Find("nulls not distinct", "^ create temp", "^ create temporary", "^ create local", "^ create global"); at >= 0 {
			c.Log.Refuse(diag.Refusal(at, name))
		}
		ast.Walk(root, func(n nodes.Node) { c.Try(func() { c.checkSchemaNode(n) }) })
	}
}

// CheckExpression checks an expression in a table definition. It raises an error for the first unsupported feature,
// and leaves the log's list of refusals unchanged.
func (c *Checker) CheckExpression(n nodes.Node) {
	d := c.Log
	earlier := d.Refused
	defer func() { d.Refused = earlier }()
	d.Refused = nil
	ast.Walk(n, c.checkQueryNode)
	d.StopIfRefused()
}

func (c *Checker) checkQueryNode(n nodes.Node) {
	c.checkExprNode(n)
	switch n := n.(type) {
	case *nodes.SelectStmt:
		c.checkSelectFeatures(n)
		c.checkSelect(n)
	case *nodes.SubLink:
		c.checkSubqueryLimit(n)
	case *nodes.WithClause:
		c.ReportIf(n.Recursive, "recursive", "WITH RECURSIVE")
	case *nodes.RangeSubselect:
		c.ReportIf(n.Lateral || n.Alias == nil, "lateral", "a LATERAL or unaliased subquery in FROM")
	case *nodes.InsertStmt:
		if s, ok := n.SelectStmt.(*nodes.SelectStmt); ok && n.Cols == nil && s.ValuesLists != nil {
			if t := c.db.Table(n.Relation.Relname); t != nil && s.ValuesLists.Items[0].(*nodes.List).Len() < len(t.Columns) {
				c.RefuseOn(diag.InnoDB|diag.SQLite, "values", "INSERT with fewer values than columns")
			}
		}
		c.ReportIf(n.Override == nodes.OVERRIDING_USER_VALUE, "overriding", "OVERRIDING USER VALUE")
	case *nodes.A_Expr:
		if n.Kind == nodes.AEXPR_OP_ANY {
			c.Try(func() { c.exprs.ExpandArray(n) })
		}
	case *nodes.InferClause:
		for _, e := range ast.Items(n.IndexElems) {
			c.ReportIf(e.(*nodes.IndexElem).Expr != nil, "conflict", "ON CONFLICT on an expression")
		}
	case *nodes.ResTarget:
		c.ReportIf(n.Indirection.Len() > 0, "set", "assignment to a qualified column, field or array element")
	case *nodes.ColumnRef:
		c.ReportIf(n.Fields.Len() > 2 && ast.IsStar(n), "*", "* with a schema name")
	case *nodes.SortBy:
		c.ReportIf(n.UseOp != nil, "using", "ORDER BY … USING")
	case *nodes.RangeFunction:
		c.ReportIf(n.Ordinality, "ordinality", "WITH ORDINALITY")
		c.ReportIf(n.Functions.Len() > 1, "rows", "ROWS FROM")
	case *nodes.JoinExpr:
		c.ReportIf(n.IsNatural || n.Alias != nil || n.Jointype != nodes.JOIN_INNER && n.Jointype != nodes.JOIN_LEFT, "join", "a join other than INNER or LEFT")
		c.ReportIf(n.JoinUsing != nil, "using", "an alias of JOIN … USING")
	case *nodes.RangeVar:
		c.CheckRelation(n)
	case *nodes.UpdateStmt:
		if n.FromClause != nil || n.ReturningList != nil {
			c.Caveat(diag.InnoDB, "UPDATE with FROM or RETURNING is accepted here, but is not valid in the innodb dialect")
		}
	}
}

// CheckRelation reports the unsupported forms of a table name, such as a system table.
func (c *Checker) CheckRelation(n *nodes.RangeVar) {
	c.ReportIf(n.Alias != nil && n.Alias.Colnames.Len() > 0, n.Relname, "a table alias with column names")
	switch t := c.db.Table(n.Relname); {
	case slices.Contains([]string{"pg_catalog", "information_schema", "performance_schema", "mysql", "sys"}, n.Schemaname):
		c.ReportIf(true, n.Schemaname, "system table "+n.Schemaname+"."+n.Relname)
	case t == nil, n.Schemaname == "":
	case t.Schema == "" && c.Dialect.System != diag.Postgres:
		t.Schema = n.Schemaname // The dumps of MySQL and SQLite need not name their database.
	case n.Schemaname != cmp.Or(t.Schema, "public"):
		feature := n.Schemaname + "." + t.Name + " beside " + cmp.Or(t.Schema, "public") + "." + t.Name
		c.Log.Refuse(diag.RefusalWanting(c.Find(n.Schemaname), feature, "the schema that the table was created in, or another name for a second table"))
	}
}

func (c *Checker) checkSelect(n *nodes.SelectStmt) {
	c.ReportIf(n.LimitOption == nodes.LIMIT_OPTION_WITH_TIES, "ties", "FETCH … WITH TIES")
	c.ReportIf(n.ValuesLists != nil && (n.SortClause != nil || n.LimitCount != nil || n.LimitOffset != nil),
		"values", "VALUES with ORDER BY, LIMIT or OFFSET")
	for _, bound := range []nodes.Node{n.LimitCount, n.LimitOffset} {
		if ref, ok := bound.(*nodes.ColumnRef); ok {
			name := ast.LastName(ref.Fields)
			c.ReportIf(name != "" && name[0] != ':', "limit", "a column in LIMIT or OFFSET")
		}
	}
	star := slices.IndexFunc(ast.Items(n.TargetList), func(t nodes.Node) bool { return ast.IsStar(t.(*nodes.ResTarget).Val) })
	for _, item := range ast.Items(n.SortClause) {
		by := item.(*nodes.SortBy)
		if k, ok := by.Node.(*nodes.A_Const); ok && star >= 0 {
			position, ok := k.Val.(*nodes.Integer)
			c.ReportIf(ok && position.Ival > int64(star), "order", "ORDER BY a position in or after *")
		}
		resolveOutputName(n, by)
	}
	for _, from := range ast.Items(n.FromClause) {
		c.checkFromItem(n, from, false)
	}
}

// resolveOutputName replaces a sort key that is the implicit name of an output column, as in
// SELECT t.id … ORDER BY id, with that column's expression.
func resolveOutputName(n *nodes.SelectStmt, by *nodes.SortBy) {
	key, ok := by.Node.(*nodes.ColumnRef)
	if !ok || key.Fields.Len() != 1 {
		return
	}
	var found []nodes.Node
	for _, item := range ast.Items(n.TargetList) {
		target, name := item.(*nodes.ResTarget), ""
		switch v := target.Val.(type) {
		case *nodes.ColumnRef:
			name = ast.LastName(v.Fields)
		case *nodes.FuncCall:
			name = ast.LastName(v.Funcname)
		}
		if target.Name == ast.LastName(key.Fields) {
			return
		}
		if target.Name == "" && name == ast.LastName(key.Fields) {
			found = append(found, target.Val)
		}
	}
	if len(found) == 1 {
		by.Node = found[0]
	}
}

func (c *Checker) checkFromItem(n *nodes.SelectStmt, from nodes.Node, nullable bool) {
	switch from := from.(type) {
	case *nodes.JoinExpr:
		for _, t := range ast.Items(n.TargetList) {
			ref, ok := t.(*nodes.ResTarget).Val.(*nodes.ColumnRef)
			c.ReportIf(ok && from.UsingClause != nil && len(ast.Names(ref.Fields)) == 0, "*", "* with JOIN … USING")
		}
		c.checkFromItem(n, from.Larg, nullable)
		c.checkFromItem(n, from.Rarg, from.Jointype == nodes.JOIN_LEFT)
	case *nodes.RangeSubselect:
		c.ReportIf(from.Alias != nil && lockingClauses(n, from.Alias.Aliasname) > 0, "for", "a locking clause over a subquery in FROM")
	case *nodes.RangeVar:
		c.checkNonTable(from)
		name := from.Relname
		if from.Alias != nil {
			name = from.Alias.Aliasname
		}
		locks := lockingClauses(n, name)
		c.ReportIf(locks > 1, "for", "more than one locking clause for a table")
		if locks > 0 && nullable {
			c.RefuseOn(diag.Postgres, "for", "locking the nullable side of an outer join")
		}
	}
}

// lockingClauses counts the locking clauses that apply to an item of FROM.
func lockingClauses(n *nodes.SelectStmt, name string) int {
	count := 0
	for _, item := range ast.Items(n.LockingClause) {
		of := ast.Items(item.(*nodes.LockingClause).LockedRels)
		if len(of) == 0 || slices.ContainsFunc(of, func(r nodes.Node) bool { return r.(*nodes.RangeVar).Relname == name }) {
			count++
		}
	}
	return count
}

func (c *Checker) checkSchemaNode(n nodes.Node) {
	switch n := n.(type) {
	case *nodes.CollateClause:
		c.checkCollation(n.Collname)
	case *nodes.IndexElem:
		c.checkCollation(n.Collation)
		if n.Ordering == nodes.SORTBY_DESC {
			c.SchemaCaveat(diag.AllSystems, "a descending index is scanned and locked in ascending order")
		}
	case *nodes.IndexStmt:
		if n.AccessMethod != "" && n.AccessMethod != "btree" {
			c.SchemaCaveat(diag.AllSystems, "a "+n.AccessMethod+" index is simulated as a B-tree")
		}
		if t := c.db.Table(n.Relation.Relname); t != nil {
			c.ReportIf(slices.ContainsFunc(t.Indexes, func(x *catalog.Index) bool { return x.Name == n.Idxname && x.Unique != n.Unique }), n.Idxname, "a second index named "+n.Idxname)
		}
	case *nodes.Constraint:
		c.ReportIf(n.FkMatchtype == 'f' && n.FkAttrs.Len() > 1, "match", "MATCH FULL on several columns")
	case *nodes.TruncateStmt:
		for _, r := range ast.Items(n.Relations) {
			t := c.lookup.Table(r.(*nodes.RangeVar))
			k, ok := c.db.From(t.Key.Start())
			filled := ok && k < t.Key.End()
			c.ReportIf(filled && n.RestartSeqs, "restart", "TRUNCATE … RESTART IDENTITY")
			for _, f := range t.ReferencedBy {
				listed := slices.ContainsFunc(n.Relations.Items, func(r nodes.Node) bool { return r.(*nodes.RangeVar).Relname == f.Child.Name })
				c.ReportIf(filled && !listed, t.Name, "TRUNCATE without the referencing table "+f.Child.Name)
			}
		}
	}
}

// checkCollation refuses a collation that may change which strings are equal.
func (c *Checker) checkCollation(path *nodes.List) {
	switch name := ast.LastName(path); {
	case slices.Contains([]string{"", "C", "POSIX", "default", "ucs_basic", "binary"}, name):
	case localeName.MatchString(name):
		c.SchemaCaveat(diag.AllSystems, "collation "+name+" is ignored: text sorts by code point")
	default:
		c.Unsupported("collate", "collation "+name)
	}
}

var localeName = regexp.MustCompile(`^[a-z]{2}_[A-Z]{2}\b|^C\.|-x-icu$`)

// checkSubqueryLimit rejects LIMIT in the subquery of IN, ANY or ALL, if the server does.
func (c *Checker) checkSubqueryLimit(n *nodes.SubLink) {
	kind := nodes.SubLinkType(n.SubLinkType)
	if (kind == nodes.ANY_SUBLINK || kind == nodes.ALL_SUBLINK) && c.db.Rules.SubqueryLimitError != "" && hasLimit(n.Subselect.(*nodes.SelectStmt)) {
		c.Fail(c.db.Rules.SubqueryLimitError, "limit", "a subquery of IN, ANY or ALL cannot have LIMIT, except inside a derived table")
	}
}

// hasLimit reports whether a query, which may be nil, or an arm of its UNION has LIMIT.
func hasLimit(n *nodes.SelectStmt) bool {
	return n != nil && (n.LimitCount != nil || hasLimit(n.Larg) || hasLimit(n.Rarg))
}
