package ddl

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// checkSchema refuses a schema name that differs from t's. All tables share one namespace.
func (c *Compiler) checkSchema(t *catalog.Table, schema string) {
	if cmp.Or(schema, "public") != cmp.Or(t.Schema, "public") {
		c.Unsupported(t.Name, "using the same table name in two schemas")
	}
}

// CreateTable runs CREATE TABLE.
func (c *Compiler) CreateTable(n *nodes.CreateStmt) {
	name, schema := n.Relation.Relname, cmp.Or(n.Relation.Schemaname, c.DB.Declared.Schema)
	if t := c.DB.Table(name); t != nil {
		c.checkSchema(t, schema)
		if n.IfNotExists {
			return
		}
		c.Fail(diag.DuplicateTable, name, "relation %q already exists", name)
	}
	if n.InhRelations != nil || n.OfTypename != nil {
		c.Log.StopIfRefused() // a partition has already been refused
		c.Unsupported("", "table inheritance")
	}
	t := &catalog.Table{Name: name, Schema: schema, Unlogged: sqltext.OutlineOf(c.Text).Has("^ create unlogged")}
	c.DB.Declared.SetCollation(t, ast.Option(n.Options, sqlgrammar.Collation))
	var elements []Element
	for _, e := range ast.Items(n.TableElts) {
		switch e := e.(type) {
		case *nodes.Constraint, *nodes.IndexStmt:
			elements = append(elements, Element{e, -1})
		case *nodes.ColumnDef:
			c.Try(func() { elements = append(elements, c.addColumn(t, e)...) })
		default:
			c.ReportIf(true, "", "this CREATE TABLE element")
		}
	}
	elements = c.dialect.OrderKeys(t, elements)
	c.Try(func() { c.DeclareKey(t, elements) }) // must precede AllocateRange, which derives the key layout from it
	c.DB.AllocateRange(t, &t.Key, true)
	c.DB.Tables = append(c.DB.Tables, t)
	defer func() {
		if r := recover(); r != nil { // an invalid definition must not leave a table behind
			c.DB.Tables = slices.DeleteFunc(c.DB.Tables, func(o *catalog.Table) bool { return o == t })
			panic(r)
		}
	}()
	c.declareRowid(t, n)
	c.dialect.DeclareCounters(c, t, n)
	c.addConstraints(t, elements)
	t.DeclaredIndexes = len(t.Indexes)
	for i := range t.Columns {
		c.ownSequence(t, i)
	}
	t.SetAutoIncrement(ast.Option(n.Options, sqlgrammar.AutoIncrement))
}

// Element is a constraint, an inline index or a column attribute.
type Element struct {
	Node   nodes.Node
	Column int // the column that it is declared with, or -1
}

// Is reports whether e is a constraint of the given kind.
func (e Element) Is(kind nodes.ConstrType) bool {
	k, ok := e.Node.(*nodes.Constraint)
	return ok && k.Contype == kind
}

// addColumn appends a column, and returns its constraints for the caller to add.
func (c *Compiler) addColumn(t *catalog.Table, def *nodes.ColumnDef) (elements []Element) {
	if t.Column(def.Colname) >= 0 {
		c.Fail(diag.DuplicateColumn, def.Colname, "column %q specified more than once", def.Colname)
	}
	if len(t.Columns) == rowstore.MaxColumns {
		c.Fail(diag.LimitExceeded, def.Colname, "more than the limit of %d columns", rowstore.MaxColumns)
	}
	t.Columns = append(t.Columns, c.newColumn(t, def))
	return elementsOf(def, len(t.Columns)-1)
}

func elementsOf(def *nodes.ColumnDef, at int) (elements []Element) {
	for _, k := range ast.Items(def.Constraints) {
		elements = append(elements, Element{k, at})
	}
	return elements
}

// DeclareKey sets the primary key of a new table from its PRIMARY KEY element, if it has one.
func (c *Compiler) DeclareKey(t *catalog.Table, elements []Element) {
	for _, e := range elements {
		if !e.Is(nodes.CONSTR_PRIMARY) {
			continue
		}
		if t.Key.Columns != nil {
			c.Fail("42P16", "primary", "multiple primary keys for table %q are not allowed", t.Name)
		}
		k := e.Node.(*nodes.Constraint)
		t.Key.Columns, t.Key.Name = c.keyColumns(t, k, e.Column), k.Conname
		for _, at := range t.Key.Columns {
			t.Columns[at].NotNull = true
		}
	}
	t.Key.Unique, t.Key.Name = true, cmp.Or(t.Key.Name, t.Name+"_pkey")
}

// addConstraints adds the constraints and indexes among elements. Foreign keys come last, because a foreign key
// may reference a unique key of the same table.
func (c *Compiler) addConstraints(t *catalog.Table, elements []Element) {
	for _, references := range []bool{false, true} {
		for _, e := range elements {
			if e.Is(nodes.CONSTR_FOREIGN) != references {
				continue
			}
			switch n := e.Node.(type) {
			case *nodes.Constraint:
				c.Try(func() { c.addConstraint(t, n, e.Column) })
			case *nodes.IndexStmt:
				c.Try(func() { c.CreateIndex(n) })
			}
		}
	}
}

// ownSequence names the sequence of a serial or identity column, if it has one.
func (c *Compiler) ownSequence(t *catalog.Table, at int) {
	if col := &t.Columns[at]; col.Sequence != nil {
		col.Sequence.Owner = t
		col.AutoIncrement = c.rules.AutoIncrement
		c.DB.NameSequence(t.Name+"_"+col.Name+"_seq", col.Sequence)
	}
}

// columnDefault compiles a default. If it is unsupported, only a statement that uses it is refused.
func (c *Compiler) columnDefault(col *catalog.Column, n nodes.Node) *expr.Expr {
	if cast, ok := n.(*nodes.TypeCast); ok && col.Type.Opaque() && ast.ConstText(cast.Arg) != "" {
		n = cast.Arg
	}
	e, refused := unlessRefused(func() *expr.Expr {
		c.Check.CheckExpression(n)
		return c.DB.NewCompiler(c.Source, nil).Exprs.Compile(n)
	})
	if refused == nil {
		return e
	}
	text := "the default of column " + col.Name + ": " + refused.Text
	col.UnsupportedDefault = text
	return &expr.Expr{Eval: func(*expr.Frame) value.Value { panic(&diag.Error{Code: diag.NotSupported, Text: text, At: -1}) }}
}

// checkCondition compiles a check constraint. If it is unsupported, the initial rows are assumed to satisfy
// it, and any later insert or update is refused.
func (c *Compiler) checkCondition(t *catalog.Table, name string, n nodes.Node) *expr.Expr {
	e, refused := unlessRefused(func() *expr.Expr { return c.rowCondition(t, n) })
	if refused == nil {
		return e
	}
	c.SchemaCaveat(diag.AllSystems, "check constraint "+name+" is not supported, and not validated on the initial rows")
	t.Unsupported = append(t.Unsupported, "check constraint "+name+": "+refused.Text)
	return expr.LiteralValue(value.Value{})
}

// unlessRefused calls compile. If compile raises a refusal, unlessRefused catches and returns it. Any other error
// propagates.
func unlessRefused(compile func() *expr.Expr) (e *expr.Expr, refused *diag.Error) {
	defer func() {
		if refused != nil && refused.Code != diag.NotSupported {
			panic(refused)
		}
	}()
	defer diag.Catch(&refused)
	return compile(), nil
}

func (c *Compiler) keyColumns(t *catalog.Table, k *nodes.Constraint, column int) []int {
	if column >= 0 {
		return []int{column}
	}
	if k.Keys == nil {
		c.Unsupported("using", "a constraint using an existing index")
	}
	return c.lookup.Columns(t, ast.Names(k.Keys))
}

func (c *Compiler) addConstraint(t *catalog.Table, k *nodes.Constraint, at int) {
	infix := ""
	if at >= 0 {
		infix = "_" + t.Columns[at].Name
	}
	if (k.Deferrable || k.Initdeferred) && k.Contype != nodes.CONSTR_FOREIGN ||
		k.Contype == nodes.CONSTR_ATTR_DEFERRABLE || k.Contype == nodes.CONSTR_ATTR_DEFERRED {
		c.Unsupported("deferrable", "a deferrable constraint other than a foreign key")
	}
	if k.NullsNotDistinct {
		c.Unsupported("nulls", "NULLS NOT DISTINCT")
	}
	name := func(suffix string) string {
		if k.Conname != "" {
			return k.Conname
		}
		return t.Name + infix + suffix
	}
	switch k.Contype {
	case nodes.CONSTR_NULL, nodes.CONSTR_PRIMARY, nodes.CONSTR_ATTR_NOT_DEFERRABLE, nodes.CONSTR_ATTR_IMMEDIATE:
	case nodes.CONSTR_NOTNULL:
		t.Columns[at].NotNull = true
	case nodes.CONSTR_DEFAULT:
		t.Columns[at].DefaultExpr = c.columnDefault(&t.Columns[at], k.RawExpr)
	case nodes.CONSTR_IDENTITY:
		t.Columns[at].Sequence, t.Columns[at].NotNull = &catalog.Sequence{}, true
		t.Columns[at].GeneratedAlways = k.GeneratedWhen == 'a'
		if k.Options.Len() > 0 {
			t.Columns[at].Sequence = c.CreateSequence(t.Name+infix+"_seq", k.Options)
		}
	case nodes.CONSTR_GENERATED:
		c.Unsupported("generated", "a generated column")
	case nodes.CONSTR_CHECK:
		added := catalog.CheckConstraint{Name: name("_check"), Cond: c.checkCondition(t, name("_check"), k.RawExpr)}
		if !k.SkipValidation {
			c.validateCheck(t, added)
		}
		t.Checks = append(t.Checks, added)
	case nodes.CONSTR_UNIQUE:
		columns := c.keyColumns(t, k, at)
		if infix == "" {
			for _, i := range columns {
				infix += "_" + t.Columns[i].Name
			}
		}
		c.AddIndex(t, &catalog.Index{Name: name("_key"), Columns: columns, Unique: true})
	case nodes.CONSTR_FOREIGN:
		c.declareForeignKey(t, k, at, name)
	case nodes.CONSTR_EXCLUSION:
		c.Unsupported("exclude", "an exclusion constraint")
	default:
		c.Unsupported("", "this kind of constraint")
	}
}

// rowCondition compiles a condition on one row of t.
func (c *Compiler) rowCondition(t *catalog.Table, n nodes.Node) *expr.Expr {
	c.Check.CheckExpression(n)
	inner := c.DB.NewCompiler(c.Source, nil)
	inner.AddTable(&nodes.RangeVar{Relname: t.Name})
	return inner.Exprs.Condition(n)
}

// DropTable runs DROP TABLE.
func (c *Compiler) DropTable(n *nodes.DropStmt) {
	if nodes.ObjectType(n.RemoveType) != nodes.OBJECT_TABLE {
		c.Unsupported("drop", "DROP other than DROP TABLE")
	}
	for _, o := range n.Objects.Items {
		path := ast.Names(o.(*nodes.List))
		name := path[len(path)-1]
		t := c.DB.Table(name)
		if t == nil {
			if !n.Missing_ok {
				c.Fail(diag.UndefinedTable, name, "table %q does not exist", name)
			}
			continue
		}
		c.checkSchema(t, strings.Join(path[:len(path)-1], "."))
		for _, f := range t.ReferencedBy {
			if f.Child != t && c.DB.Table(f.Child.Name) == f.Child && nodes.DropBehavior(n.Behavior) != nodes.DROP_CASCADE {
				c.Fail("2BP01", name, "cannot drop table %s because other objects depend on it", name)
			}
			f.Child.ForeignKeys = slices.DeleteFunc(f.Child.ForeignKeys, func(g *catalog.ForeignKey) bool { return g == f })
		}
		for _, f := range t.ForeignKeys {
			f.Parent.ReferencedBy = slices.DeleteFunc(f.Parent.ReferencedBy, func(g *catalog.ForeignKey) bool { return g == f })
		}
		c.DB.Tables = slices.DeleteFunc(c.DB.Tables, func(o *catalog.Table) bool { return o == t })
		c.DB.Truncate(t)
		c.DB.DropCounter(t)
	}
}

// Truncate runs TRUNCATE TABLE.
func (c *Compiler) Truncate(n *nodes.TruncateStmt) {
	for _, r := range n.Relations.Items {
		t := c.lookup.Table(r.(*nodes.RangeVar))
		if event := c.rules.TruncateEvent; event != "" {
			plan.CheckEvent(c.Reporter, c.DB, t, event)
		}
		c.DB.Truncate(t)
		t.ResetAutoIncrement()
	}
}

// declareRowid records whether the primary key of a new table is an alias of SQLite's rowid. It does so
// in every dialect, because FinishSchema can still select SQLite.
func (c *Compiler) declareRowid(t *catalog.Table, n *nodes.CreateStmt) {
	if len(t.Key.Columns) != 1 || ast.Option(n.Options, sqlgrammar.WithoutRowid) != nil {
		return
	}
	for _, e := range ast.Items(n.TableElts) {
		if def, ok := e.(*nodes.ColumnDef); ok && t.Columns[t.Key.Columns[0]].Name == def.Colname {
			t.Rowid.Aliased = ast.LastName(def.TypeName.Names) == "integer" || c.DB.Parsed == nil && c.declaredInteger(def.Colname)
		}
	}
}

// declaredInteger reports whether CREATE TABLE spells a column's type INTEGER. PostgreSQL's tree
// does not distinguish that from INT.
func (c *Compiler) declaredInteger(column string) bool {
	previous := ""
	for _, t := range sqltext.Tokens(c.Text) {
		if t.Blank() {
			continue
		}
		if strings.EqualFold(t.Text, "integer") && strings.EqualFold(strings.Trim(previous, `"`), column) {
			return true
		}
		previous = t.Text
	}
	return false
}
