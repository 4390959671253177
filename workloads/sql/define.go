package sql

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

func trimBlanks(s string) string { return strings.TrimRight(s, " ") }

// checkSchema refuses a name that may denote another table than t. Tables share one namespace.
func (c *ddlCompiler) checkSchema(t *table, schema string) {
	if cmp.Or(schema, "public") != cmp.Or(t.schema, "public") {
		c.beyond(t.name, "using the same table name in two schemas")
	}
}

// create makes a table.
func (c *ddlCompiler) create(n *nodes.CreateStmt) {
	name := n.Relation.Relname
	if t := c.db.table(name); t != nil {
		c.checkSchema(t, n.Relation.Schemaname)
		if n.IfNotExists {
			return
		}
		c.fail(DuplicateTable, name, "relation %q already exists", name)
	}
	if n.InhRelations != nil || n.OfTypename != nil {
		c.log.stopIfRefused() // a partition
		c.beyond("", "table inheritance")
	}
	t := &table{name: name, schema: n.Relation.Schemaname}
	c.db.declared.setCollation(t, option(n.Options, sqlgrammar.Collation))
	var elements []element
	for _, e := range items(n.TableElts) {
		switch e := e.(type) {
		case *nodes.Constraint, *nodes.IndexStmt:
			elements = append(elements, element{e, -1})
		case *nodes.ColumnDef:
			c.attempt(func() { elements = append(elements, c.addColumn(t, e)...) })
		default:
			c.flagIf(true, "", "this CREATE TABLE element")
		}
	}
	elements = c.dialect.OrderKeys(t, elements)
	c.attempt(func() { c.declareKey(t, elements) }) // first, because the rows' own range depends on it
	c.db.newIndex(t, &t.key, true)
	c.db.tables = append(c.db.tables, t)
	defer func() {
		if r := recover(); r != nil { // a table with a mistake is not there
			c.db.tables = slices.DeleteFunc(c.db.tables, func(o *table) bool { return o == t })
			panic(r)
		}
	}()
	c.declareRowid(t, n)
	c.dialect.DeclareCounters(c, t, n)
	c.constrainAll(t, elements)
	t.declaredIndexes = len(t.indexes)
	for i := range t.columns {
		c.ownSequence(t, i)
	}
	t.setAutoIncrement(option(n.Options, sqlgrammar.AutoIncrement))
}

// element is a constraint, an inline index or a column attribute.
type element struct {
	node   nodes.Node
	column int // that it is declared with, or -1
}

func (e element) is(kind nodes.ConstrType) bool {
	k, ok := e.node.(*nodes.Constraint)
	return ok && k.Contype == kind
}

// addColumn appends a column, and returns its constraints for the caller to add.
func (c *ddlCompiler) addColumn(t *table, def *nodes.ColumnDef) (elements []element) {
	if t.column(def.Colname) >= 0 {
		c.fail(DuplicateColumn, def.Colname, "column %q specified more than once", def.Colname)
	}
	if len(t.columns) == maxColumns {
		c.fail(LimitExceeded, def.Colname, "more than the limit of %d columns", maxColumns)
	}
	t.columns = append(t.columns, c.newColumn(t, def))
	return elementsOf(def, len(t.columns)-1)
}

func elementsOf(def *nodes.ColumnDef, at int) (elements []element) {
	for _, k := range items(def.Constraints) {
		elements = append(elements, element{k, at})
	}
	return elements
}

func (c *ddlCompiler) declareKey(t *table, elements []element) {
	for _, e := range elements {
		if !e.is(nodes.CONSTR_PRIMARY) {
			continue
		}
		if t.key.columns != nil {
			c.fail("42P16", "primary", "multiple primary keys for table %q are not allowed", t.name)
		}
		k := e.node.(*nodes.Constraint)
		t.key.columns, t.key.name = c.keyColumns(t, k, e.column), k.Conname
		for _, at := range t.key.columns {
			t.columns[at].notNull = true
		}
	}
	t.key.unique, t.key.name = true, cmp.Or(t.key.name, t.name+"_pkey")
}

// constrainAll adds foreign keys last, because one may reference a unique key of its own table.
func (c *ddlCompiler) constrainAll(t *table, elements []element) {
	for _, references := range []bool{false, true} {
		for _, e := range elements {
			if e.is(nodes.CONSTR_FOREIGN) != references {
				continue
			}
			switch n := e.node.(type) {
			case *nodes.Constraint:
				c.attempt(func() { c.constrain(t, n, e.column) })
			case *nodes.IndexStmt:
				c.attempt(func() { c.index(n) })
			}
		}
	}
}

// ownSequence names the sequence of a serial or identity column, if it has one.
func (c *ddlCompiler) ownSequence(t *table, at int) {
	if col := &t.columns[at]; col.sequence != nil {
		col.sequence.owner = t
		col.autoIncrement = c.rules.AutoIncrement
		c.db.nameSequence(t.name+"_"+col.name+"_seq", col.sequence)
	}
}

// columnDefault compiles a default. If it is unsupported, only a statement that uses it is refused.
func (c *ddlCompiler) columnDefault(col *column, n nodes.Node) *expression {
	if cast, ok := n.(*nodes.TypeCast); ok && col.typ.opaque() && argument(cast.Arg) != "" {
		n = cast.Arg
	}
	e, refused := unlessRefused(func() *expression {
		c.check.checkExpression(n)
		return c.db.newCompiler(c.Source, nil).exprs.expression(n)
	})
	if refused == nil {
		return e
	}
	text := "the default of column " + col.name + ": " + refused.Text
	col.unsupportedDefault = text
	return &expression{eval: func(*frame) Value { panic(&Error{NotSupported, text, -1}) }}
}

// checkCondition compiles a check constraint. If it is unsupported, the initial rows are taken to
// satisfy it, and a statement that writes another is refused.
func (c *ddlCompiler) checkCondition(t *table, name string, n nodes.Node) *expression {
	e, refused := unlessRefused(func() *expression { return c.rowCondition(t, n) })
	if refused == nil {
		return e
	}
	c.schemaCaveat(onAll, "check constraint "+name+" is not supported, and not validated on the initial rows")
	t.unsupported = append(t.unsupported, "check constraint "+name+": "+refused.Text)
	return fixed(Value{})
}

// unlessRefused returns a refusal, and lets any other error pass.
func unlessRefused(compile func() *expression) (e *expression, refused *Error) {
	defer func() {
		if refused != nil && refused.Code != NotSupported {
			panic(refused)
		}
	}()
	defer catch(&refused)
	return compile(), nil
}

func (c *ddlCompiler) keyColumns(t *table, k *nodes.Constraint, column int) []int {
	if column >= 0 {
		return []int{column}
	}
	if k.Keys == nil {
		c.beyond("using", "a constraint using an existing index")
	}
	return c.lookup.columnsNamed(t, names(k.Keys))
}

func (r *resolver) columnsNamed(t *table, list []string) []int {
	var all []int
	for _, name := range list {
		at := t.column(name)
		if at < 0 {
			r.fail(UndefinedColumn, name, "column %q of relation %q does not exist", name, t.name)
		}
		all = append(all, at)
	}
	return all
}

func (c *ddlCompiler) constrain(t *table, k *nodes.Constraint, at int) {
	with := ""
	if at >= 0 {
		with = "_" + t.columns[at].name
	}
	if (k.Deferrable || k.Initdeferred) && k.Contype != nodes.CONSTR_FOREIGN ||
		k.Contype == nodes.CONSTR_ATTR_DEFERRABLE || k.Contype == nodes.CONSTR_ATTR_DEFERRED {
		c.beyond("deferrable", "a deferrable constraint other than a foreign key")
	}
	if k.NullsNotDistinct {
		c.beyond("nulls", "NULLS NOT DISTINCT")
	}
	name := func(suffix string) string {
		if k.Conname != "" {
			return k.Conname
		}
		return t.name + with + suffix
	}
	switch k.Contype {
	case nodes.CONSTR_NULL, nodes.CONSTR_PRIMARY, nodes.CONSTR_ATTR_NOT_DEFERRABLE, nodes.CONSTR_ATTR_IMMEDIATE:
	case nodes.CONSTR_NOTNULL:
		t.columns[at].notNull = true
	case nodes.CONSTR_DEFAULT:
		t.columns[at].fallback = c.columnDefault(&t.columns[at], k.RawExpr)
	case nodes.CONSTR_IDENTITY:
		t.columns[at].sequence, t.columns[at].notNull = &sequence{}, true
		t.columns[at].generatedAlways = k.GeneratedWhen == 'a'
		if k.Options.Len() > 0 {
			t.columns[at].sequence = c.createSequence(t.name+with+"_seq", k.Options)
		}
	case nodes.CONSTR_GENERATED:
		c.beyond("generated", "a generated column")
	case nodes.CONSTR_CHECK:
		added := check{name("_check"), c.checkCondition(t, name("_check"), k.RawExpr)}
		if !k.SkipValidation {
			c.validateCheck(t, added)
		}
		t.checks = append(t.checks, added)
	case nodes.CONSTR_UNIQUE:
		columns := c.keyColumns(t, k, at)
		if with == "" {
			for _, i := range columns {
				with += "_" + t.columns[i].name
			}
		}
		c.addIndex(t, &index{name: name("_key"), columns: columns, unique: true})
	case nodes.CONSTR_FOREIGN:
		c.refer(t, k, at, name)
	case nodes.CONSTR_EXCLUSION:
		c.beyond("exclude", "an exclusion constraint")
	default:
		c.beyond("", "this kind of constraint")
	}
}

// rowCondition compiles a condition on one row of t.
func (c *ddlCompiler) rowCondition(t *table, n nodes.Node) *expression {
	c.check.checkExpression(n)
	inner := c.db.newCompiler(c.Source, nil)
	inner.addTable(&nodes.RangeVar{Relname: t.name})
	return inner.exprs.condition(n)
}

// drop makes drop table.
func (c *ddlCompiler) drop(n *nodes.DropStmt) {
	if nodes.ObjectType(n.RemoveType) != nodes.OBJECT_TABLE {
		c.beyond("drop", "DROP other than DROP TABLE")
	}
	for _, o := range n.Objects.Items {
		path := names(o.(*nodes.List))
		name := path[len(path)-1]
		t := c.db.table(name)
		if t == nil {
			if !n.Missing_ok {
				c.fail(UndefinedTable, name, "table %q does not exist", name)
			}
			continue
		}
		c.checkSchema(t, strings.Join(path[:len(path)-1], "."))
		for _, f := range t.referred {
			if f.from != t && c.db.table(f.from.name) == f.from && nodes.DropBehavior(n.Behavior) != nodes.DROP_CASCADE {
				c.fail("2BP01", name, "cannot drop table %s because other objects depend on it", name)
			}
			f.from.refers = slices.DeleteFunc(f.from.refers, func(g *reference) bool { return g == f })
		}
		for _, f := range t.refers {
			f.to.referred = slices.DeleteFunc(f.to.referred, func(g *reference) bool { return g == f })
		}
		c.db.tables = slices.DeleteFunc(c.db.tables, func(o *table) bool { return o == t })
		c.db.empty(t)
		c.db.dropCounter(t)
	}
}
