package sql

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// visitTree calls visit for every node of a parse tree, parents first. The parser has no visitor.
func visitTree(n nodes.Node, visit func(nodes.Node)) {
	switch n := n.(type) {
	case nil, *nodes.A_Const, *nodes.String:
	case *nodes.List:
		for _, item := range items(n) {
			visitTree(item, visit)
		}
	default:
		v := reflect.Indirect(reflect.ValueOf(n))
		if v.Kind() != reflect.Struct {
			return
		}
		visit(n)
		for i := range v.NumField() {
			if f := v.Field(i); (f.Kind() == reflect.Pointer || f.Kind() == reflect.Interface) && !f.IsNil() {
				child, _ := f.Interface().(nodes.Node)
				visitTree(child, visit)
			}
		}
	}
}

func (c *reporter) refuseIf(found bool, word, feature string) {
	if found {
		c.beyond(word, feature)
	}
}

// checkClauses refuses the clauses that the grammar accepts and the executor would ignore.
func (c *checker) checkClauses(root nodes.Node) {
	switch root.(type) {
	case *nodes.SelectStmt, *nodes.InsertStmt, *nodes.UpdateStmt, *nodes.DeleteStmt:
		visitTree(root, c.checkQueryNode)
		if p := c.db.parsed; p != nil {
			visitTree(&nodes.List{Items: []nodes.Node{p.OnDuplicate, p.Sort, p.Limit}}, c.checkQueryNode)
		}
	case *nodes.CreateStmt, *nodes.IndexStmt, *nodes.AlterTableStmt, *nodes.TruncateStmt:
		// The parser drops some of these from the tree.
		o := sqltext.OutlineOf(c.Text)
		c.flagIf(outOfScope(o) != "", "partition", outOfScope(o))
		if name, at := o.Find("nulls not distinct", "^ create temp", "^ create temporary", "^ create local", "^ create global"); at >= 0 {
			c.log.refuse(refusal(at, name))
		}
		visitTree(root, func(n nodes.Node) { c.attempt(func() { c.checkSchemaNode(n) }) })
	}
}

// checkExpression is checkClauses for an expression in a definition. It stops at a refusal, which it
// does not record.
func (c *checker) checkExpression(n nodes.Node) {
	d := c.log
	earlier := d.refused
	defer func() { d.refused = earlier }()
	d.refused = nil
	visitTree(n, c.checkQueryNode)
	d.stopIfRefused()
}

func (c *checker) checkQueryNode(n nodes.Node) {
	c.flagExpression(n)
	switch n := n.(type) {
	case *nodes.SelectStmt:
		c.flagSelect(n)
		c.checkSelect(n)
	case *nodes.SubLink:
		c.checkSubqueryLimit(n)
	case *nodes.WithClause:
		c.flagIf(n.Recursive, "recursive", "WITH RECURSIVE")
	case *nodes.RangeSubselect:
		c.flagIf(n.Lateral || n.Alias == nil, "lateral", "a LATERAL or unaliased subquery in FROM")
	case *nodes.InsertStmt:
		if s, ok := n.SelectStmt.(*nodes.SelectStmt); ok && n.Cols == nil && s.ValuesLists != nil {
			if t := c.db.table(n.Relation.Relname); t != nil && s.ValuesLists.Items[0].(*nodes.List).Len() < len(t.columns) {
				c.refuseOn(onInnoDB|onSQLite, "values", "INSERT with fewer values than columns")
			}
		}
		c.flagIf(n.Override == nodes.OVERRIDING_USER_VALUE, "overriding", "OVERRIDING USER VALUE")
	case *nodes.A_Expr:
		if n.Kind == nodes.AEXPR_OP_ANY {
			c.attempt(func() { c.exprs.expandArray(n) })
		}
	case *nodes.InferClause:
		for _, e := range items(n.IndexElems) {
			c.flagIf(e.(*nodes.IndexElem).Expr != nil, "conflict", "ON CONFLICT on an expression")
		}
	case *nodes.ResTarget:
		c.flagIf(n.Indirection.Len() > 0, "set", "assignment to a qualified column, field or array element")
	case *nodes.ColumnRef:
		c.flagIf(n.Fields.Len() > 2 && isStar(n), "*", "* with a schema name")
	case *nodes.SortBy:
		c.flagIf(n.UseOp != nil, "using", "ORDER BY … USING")
	case *nodes.RangeFunction:
		c.flagIf(n.Ordinality, "ordinality", "WITH ORDINALITY")
		c.flagIf(n.Functions.Len() > 1, "rows", "ROWS FROM")
	case *nodes.JoinExpr:
		c.flagIf(n.IsNatural || n.Alias != nil || n.Jointype != nodes.JOIN_INNER && n.Jointype != nodes.JOIN_LEFT, "join", "a join other than INNER or LEFT")
		c.flagIf(n.JoinUsing != nil, "using", "an alias of JOIN … USING")
	case *nodes.RangeVar:
		c.checkRelation(n)
	case *nodes.UpdateStmt:
		if n.FromClause != nil || n.ReturningList != nil {
			c.caveat(onInnoDB, "UPDATE with FROM or RETURNING is accepted here, but is not valid in the innodb dialect")
		}
	}
}

func (c *checker) checkRelation(n *nodes.RangeVar) {
	c.flagIf(n.Alias != nil && n.Alias.Colnames.Len() > 0, n.Relname, "a table alias with column names")
	switch t := c.db.table(n.Relname); {
	case slices.Contains([]string{"pg_catalog", "information_schema", "performance_schema", "mysql", "sys"}, n.Schemaname):
		c.flagIf(true, n.Schemaname, "system table "+n.Schemaname+"."+n.Relname)
	case t != nil && n.Schemaname != "" && n.Schemaname != cmp.Or(t.schema, "public"):
		c.caveat(onAll, "schema names are ignored: "+n.Schemaname+"."+t.name+" is read as "+t.name)
	}
}

func isStar(n nodes.Node) bool {
	ref, ok := n.(*nodes.ColumnRef)
	return ok && len(names(ref.Fields)) < ref.Fields.Len()
}

func (c *checker) checkSelect(n *nodes.SelectStmt) {
	c.flagIf(n.LimitOption == nodes.LIMIT_OPTION_WITH_TIES, "ties", "FETCH … WITH TIES")
	c.flagIf(n.ValuesLists != nil && (n.SortClause != nil || n.LimitCount != nil || n.LimitOffset != nil),
		"values", "VALUES with ORDER BY, LIMIT or OFFSET")
	for _, bound := range []nodes.Node{n.LimitCount, n.LimitOffset} {
		if ref, ok := bound.(*nodes.ColumnRef); ok {
			name := lastName(ref.Fields)
			c.flagIf(name != "" && name[0] != ':', "limit", "a column in LIMIT or OFFSET")
		}
	}
	star := slices.IndexFunc(items(n.TargetList), func(t nodes.Node) bool { return isStar(t.(*nodes.ResTarget).Val) })
	for _, item := range items(n.SortClause) {
		by := item.(*nodes.SortBy)
		if k, ok := by.Node.(*nodes.A_Const); ok && star >= 0 {
			position, ok := k.Val.(*nodes.Integer)
			c.flagIf(ok && position.Ival > int64(star), "order", "ORDER BY a position in or after *")
		}
		resolveOutputName(n, by)
	}
	for _, from := range items(n.FromClause) {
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
	for _, item := range items(n.TargetList) {
		target, name := item.(*nodes.ResTarget), ""
		switch v := target.Val.(type) {
		case *nodes.ColumnRef:
			name = lastName(v.Fields)
		case *nodes.FuncCall:
			name = lastName(v.Funcname)
		}
		if target.Name == lastName(key.Fields) {
			return
		}
		if target.Name == "" && name == lastName(key.Fields) {
			found = append(found, target.Val)
		}
	}
	if len(found) == 1 {
		by.Node = found[0]
	}
}

func (c *checker) checkFromItem(n *nodes.SelectStmt, from nodes.Node, nullable bool) {
	switch from := from.(type) {
	case *nodes.JoinExpr:
		for _, t := range items(n.TargetList) {
			ref, ok := t.(*nodes.ResTarget).Val.(*nodes.ColumnRef)
			c.flagIf(ok && from.UsingClause != nil && len(names(ref.Fields)) == 0, "*", "* with JOIN … USING")
		}
		c.checkFromItem(n, from.Larg, nullable)
		c.checkFromItem(n, from.Rarg, from.Jointype == nodes.JOIN_LEFT)
	case *nodes.RangeSubselect:
		c.flagIf(from.Alias != nil && lockingClauses(n, from.Alias.Aliasname) > 0, "for", "a locking clause over a subquery in FROM")
	case *nodes.RangeVar:
		c.flagRelation(from)
		name := from.Relname
		if from.Alias != nil {
			name = from.Alias.Aliasname
		}
		locks := lockingClauses(n, name)
		c.flagIf(locks > 1, "for", "more than one locking clause for a table")
		if locks > 0 && nullable {
			c.refuseOn(onPostgres, "for", "locking the nullable side of an outer join")
		}
	}
}

// lockingClauses counts the locking clauses that apply to an item of FROM.
func lockingClauses(n *nodes.SelectStmt, name string) int {
	count := 0
	for _, item := range items(n.LockingClause) {
		of := items(item.(*nodes.LockingClause).LockedRels)
		if len(of) == 0 || slices.ContainsFunc(of, func(r nodes.Node) bool { return r.(*nodes.RangeVar).Relname == name }) {
			count++
		}
	}
	return count
}

func (c *checker) checkSchemaNode(n nodes.Node) {
	switch n := n.(type) {
	case *nodes.CollateClause:
		c.checkCollation(n.Collname)
	case *nodes.IndexElem:
		c.checkCollation(n.Collation)
		if n.Ordering == nodes.SORTBY_DESC {
			c.schemaCaveat(onAll, "a descending index is scanned and locked in ascending order")
		}
	case *nodes.IndexStmt:
		if n.AccessMethod != "" && n.AccessMethod != "btree" {
			c.schemaCaveat(onAll, "a "+n.AccessMethod+" index is simulated as a B-tree")
		}
		if t := c.db.table(n.Relation.Relname); t != nil {
			c.flagIf(slices.ContainsFunc(t.indexes, func(x *index) bool { return x.name == n.Idxname && x.unique != n.Unique }), n.Idxname, "a second index named "+n.Idxname)
		}
	case *nodes.Constraint:
		c.flagIf(n.FkMatchtype == 'f' && n.FkAttrs.Len() > 1, "match", "MATCH FULL on several columns")
	case *nodes.TruncateStmt:
		for _, r := range items(n.Relations) {
			t := c.lookup.tableNamed(r.(*nodes.RangeVar))
			k, ok := c.db.From(t.key.start())
			filled := ok && k < t.key.end()
			c.flagIf(filled && n.RestartSeqs, "restart", "TRUNCATE … RESTART IDENTITY")
			for _, f := range t.referred {
				listed := slices.ContainsFunc(n.Relations.Items, func(r nodes.Node) bool { return r.(*nodes.RangeVar).Relname == f.from.name })
				c.flagIf(filled && !listed, t.name, "TRUNCATE without the referencing table "+f.from.name)
			}
		}
	}
}

// checkCollation refuses a collation that may change which strings are equal.
func (c *checker) checkCollation(path *nodes.List) {
	switch name := lastName(path); {
	case slices.Contains([]string{"", "C", "POSIX", "default", "ucs_basic", "binary"}, name):
	case localeName.MatchString(name):
		c.schemaCaveat(onAll, "collation "+name+" is ignored: text sorts by code point")
	default:
		c.beyond("collate", "collation "+name)
	}
}

var localeName = regexp.MustCompile(`^[a-z]{2}_[A-Z]{2}\b|^C\.|-x-icu$`)
