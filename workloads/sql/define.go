package sql

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// types are the names that columns' types have in the grammar.
var types = map[string]Type{
	"int2": {kind: Int, bits: 16, name: "smallint"}, "int4": {kind: Int, bits: 32, name: "integer"}, "int8": {kind: Int, bits: 64, name: "bigint"},
	"smallserial": {kind: Int, bits: 16, name: "smallint"}, "serial": {kind: Int, bits: 32, name: "integer"}, "bigserial": {kind: Int, bits: 64, name: "bigint"},
	"numeric": {kind: Numeric, scale: -1, name: "numeric"}, "float4": {kind: Float, name: "real"}, "float8": {kind: Float, name: "double precision"},
	"bool": {kind: Bool, name: "boolean"}, "text": {kind: Text, name: "text"}, "varchar": {kind: Text, name: "character varying"},
	"bpchar": {kind: Text, name: "character", pads: true}, "char": {kind: Text, name: "character", pads: true}, "name": {kind: Text, name: "text"},
	"timestamp": {kind: Text, name: "timestamp without time zone"}, "timestamptz": {kind: Text, name: "timestamp with time zone"},
	"date": {kind: Text, name: "date"}, "time": {kind: Text, name: "time without time zone"}, "uuid": {kind: Text, name: "uuid"},
	"json": {kind: Text, name: "json"}, "jsonb": {kind: Text, name: "jsonb"},
}

func trimBlanks(s string) string { return strings.TrimRight(s, " ") }

func (c *compiler) typeOf(n *nodes.TypeName) Type {
	path := names(n.Names)
	name := path[len(path)-1]
	t, ok := types[name]
	if n.ArrayBounds.Len() > 0 {
		c.beyond("[", "an array type")
	}
	if !ok {
		c.beyond(name, "type "+name)
	}
	var limits []int
	if n.Typmods != nil {
		for _, m := range n.Typmods.Items {
			switch m := m.(type) {
			case *nodes.Integer:
				limits = append(limits, int(m.Ival))
			case *nodes.A_Const:
				if i, ok := m.Val.(*nodes.Integer); ok {
					limits = append(limits, int(i.Ival))
				}
			}
		}
	}
	if kind, ok := timeKinds[name]; ok {
		t.time = c.timeType(kind, limits)
	} else if len(limits) > 0 {
		t.most = limits[0]
		if t.kind == Numeric {
			if t.scale = 0; len(limits) > 1 {
				t.scale = limits[1]
			}
		}
	} else if t.pads {
		t.most = 1
	}
	return t
}

// checkSchema refuses a name that may denote another table than t. Tables share one namespace.
func (c *compiler) checkSchema(t *table, schema string) {
	if cmp.Or(schema, "public") != cmp.Or(t.schema, "public") {
		c.beyond(t.name, "using the same table name in two schemas")
	}
}

// create makes a table.
func (c *compiler) create(n *nodes.CreateStmt) {
	name := n.Relation.Relname
	if t := c.db.table(name); t != nil {
		c.checkSchema(t, n.Relation.Schemaname)
		if n.IfNotExists {
			return
		}
		c.fail(DuplicateTable, name, "relation %q already exists", name)
	}
	if n.InhRelations != nil || n.Partspec != nil || n.OfTypename != nil {
		c.beyond("", "table inheritance or partitioning")
	}
	t := &table{name: name, schema: n.Relation.Schemaname}
	type constraint struct {
		*nodes.Constraint
		column int // that it stands with; -1: none
	}
	var constraints []constraint
	for _, e := range items(n.TableElts) {
		switch e := e.(type) {
		case *nodes.Constraint:
			constraints = append(constraints, constraint{e, -1})
		case *nodes.ColumnDef:
			if t.column(e.Colname) >= 0 {
				c.fail(DuplicateColumn, e.Colname, "column %q specified more than once", e.Colname)
			}
			if len(t.columns) == maxColumns {
				c.fail(LimitExceeded, e.Colname, "more than the limit of %d columns", maxColumns)
			}
			col := column{name: e.Colname, typ: c.typeOf(e.TypeName)}
			if path := names(e.TypeName.Names); strings.HasSuffix(path[len(path)-1], "serial") {
				col.sequence, col.notNull = &sequence{}, true
			}
			t.columns = append(t.columns, col)
			if e.Constraints != nil {
				for _, k := range e.Constraints.Items {
					constraints = append(constraints, constraint{k.(*nodes.Constraint), len(t.columns) - 1})
				}
			}
		default:
			c.beyond("", "this CREATE TABLE element")
		}
	}
	// The primary key comes first: the rows' own range has to know its columns.
	for _, k := range constraints {
		if k.Contype == nodes.CONSTR_PRIMARY {
			if t.key.columns != nil {
				c.fail("42P16", "primary", "multiple primary keys for table %q are not allowed", name)
			}
			t.key.columns = c.keyColumns(t, k.Constraint, k.column)
			for _, at := range t.key.columns {
				t.columns[at].notNull = true
			}
			t.key.name = k.Conname
		}
	}
	t.key.unique = true
	t.rowid.aliased = len(t.key.columns) == 1 && c.declaredInteger(t.columns[t.key.columns[0]].name)
	if t.key.name == "" {
		t.key.name = name + "_pkey"
	}
	c.db.newIndex(t, &t.key, true)
	c.db.tables = append(c.db.tables, t)
	defer func() {
		if r := recover(); r != nil { // a table with a mistake is not there
			c.db.tables = c.db.tables[:len(c.db.tables)-1]
			panic(r)
		}
	}()
	for _, k := range constraints {
		c.constrain(t, k.Constraint, k.column)
	}
	for i := range t.columns {
		if q := t.columns[i].sequence; q != nil {
			q.owner = t
			c.db.nameSequence(name+"_"+t.columns[i].name+"_seq", q)
		}
	}
}

func (c *compiler) keyColumns(t *table, k *nodes.Constraint, column int) []int {
	if column >= 0 {
		return []int{column}
	}
	if k.Keys == nil {
		c.beyond("using", "a constraint using an existing index")
	}
	return c.columnsNamed(t, names(k.Keys))
}

func (c *compiler) columnsNamed(t *table, list []string) []int {
	var all []int
	for _, name := range list {
		at := t.column(name)
		if at < 0 {
			c.fail(UndefinedColumn, name, "column %q of relation %q does not exist", name, t.name)
		}
		all = append(all, at)
	}
	return all
}

func (c *compiler) constrain(t *table, k *nodes.Constraint, at int) {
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
		t.columns[at].fallback = (&compiler{Source: c.Source, db: c.db, scope: &scope{}}).expression(k.RawExpr)
	case nodes.CONSTR_IDENTITY:
		t.columns[at].sequence, t.columns[at].notNull = &sequence{}, true
		t.columns[at].generatedAlways = k.GeneratedWhen == 'a'
		if k.Options.Len() > 0 {
			t.columns[at].sequence = c.createSequence(t.name+with+"_seq", k.Options)
		}
	case nodes.CONSTR_GENERATED:
		c.beyond("generated", "a generated column")
	case nodes.CONSTR_CHECK:
		s := &scope{}
		inner := &compiler{Source: c.Source, db: c.db, scope: s}
		inner.addTable(&nodes.RangeVar{Relname: t.name})
		added := check{name("_check"), inner.condition(k.RawExpr)}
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
	default:
		c.beyond("", "this kind of constraint")
	}
}

// addIndex adds an index, with entries for the rows that are there.
func (c *compiler) addIndex(t *table, x *index) {
	if len(x.columns) > 8 {
		c.beyond("", "an index on more than 8 columns")
	}
	c.db.newIndex(t, x, false)
	t.indexes = append(t.indexes, x)
	s := &c.db.rows
	c.db.takeOut(t)
	for k, ok := s.From(t.key.start()); ok && k < t.key.end(); k, ok = s.From(k + 1) {
		row := s.Get(k)
		if entry, ok := x.entry(c.db, c.db.columnsOf(t, &row), k); ok {
			if s.Get(entry).Exists {
				t.indexes = t.indexes[:len(t.indexes)-1]
				c.fail(UniqueViolation, x.name, "could not create unique index %q", x.name)
			}
			c.db.stored.add("stored rows", entryBytes, 0)
			s.set(entry, int64Word(k), true)
		}
	}
}

// index makes create index.
func (c *compiler) index(n *nodes.IndexStmt) {
	t := c.tableNamed(n.Relation)
	x := &index{name: n.Idxname, unique: n.Unique}
	if n.WhereClause != nil || n.IndexIncludingParams != nil {
		c.beyond("where", "a partial or covering (INCLUDE) index")
	}
	for _, p := range n.IndexParams.Items {
		e := p.(*nodes.IndexElem)
		if e.Expr != nil {
			c.beyond("", "an expression index")
		}
		x.columns = append(x.columns, c.columnsNamed(t, []string{e.Name})...)
	}
	if x.name == "" {
		x.name = fmt.Sprintf("%s_%s_idx", t.name, t.columns[x.columns[0]].name)
	}
	c.addIndex(t, x)
}

// drop makes drop table.
func (c *compiler) drop(n *nodes.DropStmt) {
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
			if f.from != t && c.db.table(f.from.name) == f.from {
				c.fail("2BP01", name, "cannot drop table %s because other objects depend on it", name)
			}
		}
		for _, f := range t.refers {
			f.to.referred = slices.DeleteFunc(f.to.referred, func(g *reference) bool { return g == f })
		}
		c.db.tables = slices.DeleteFunc(c.db.tables, func(o *table) bool { return o == t })
		c.db.empty(t)
	}
}
