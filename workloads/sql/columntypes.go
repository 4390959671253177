package sql

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

// types are PostgreSQL's types by their internal names.
var types = map[string]Type{
	"int2": {kind: Int, bits: 16, name: "smallint"}, "int4": {kind: Int, bits: 32, name: "integer"}, "int8": {kind: Int, bits: 64, name: "bigint"},
	"numeric": {kind: Numeric, scale: -1, name: "numeric"}, "float4": {kind: Float, name: "real"}, "float8": {kind: Float, name: "double precision"},
	"bool": {kind: Bool, name: "boolean"}, "text": {kind: Text, name: "text"}, "varchar": {kind: Text, name: "character varying"},
	"bpchar": {kind: Text, name: "character", pads: true}, "char": {kind: Text, name: "character", pads: true}, "name": {kind: Text, name: "text"},
	"timestamp": {kind: Text, name: "timestamp without time zone"}, "timestamptz": {kind: Text, name: "timestamp with time zone"},
	"date": {kind: Text, name: "date"}, "time": {kind: Text, name: "time without time zone"}, "uuid": {kind: Text, name: "uuid"},
}

var serialTypes = map[string]string{
	"smallserial": "int2", "serial2": "int2", "serial": "int4", "serial4": "int4", "bigserial": "int8", "serial8": "int8",
}

// typeSynonyms are the names in MySQL and SQLite of the types that PostgreSQL has too.
var typeSynonyms = map[string]string{
	"decimal": "numeric", "dec": "numeric", "fixed": "numeric", "boolean": "bool", "datetime": "timestamp",
	"float": "float4", "real": "float8", "double": "float8", "double precision": "float8",
	"character": "char", "nchar": "char", "character varying": "varchar", "nvarchar": "varchar",
	"tinytext": "text", "mediumtext": "text", "longtext": "text",
}

var mysqlIntegerBits = map[string]uint8{"tinyint": 8, "smallint": 16, "year": 16, "mediumint": 24, "int": 32, "integer": 32, "bigint": 64}

func (r *resolver) typeOf(n *nodes.TypeName) Type {
	if n.ArrayBounds.Len() > 0 {
		r.beyond("[", "an array type")
	}
	path := names(n.Names)
	name := path[len(path)-1]
	var limits []int
	var labels []string
	for _, m := range items(n.Typmods) {
		if k, ok := m.(*nodes.A_Const); ok {
			m = k.Val
		}
		switch m := m.(type) {
		case *nodes.Integer:
			limits = append(limits, int(m.Ival))
		case *nodes.String:
			labels = append(labels, m.Str)
		}
	}
	if len(path) > 1 {
		if t, ok := r.dialect.ResolveType(r, typeSpec{path[0], name, limits, labels}); ok {
			return t
		}
	}
	kind := r.skippedType(n)
	r.refuseIf(kind != "", name, kind+" "+name)
	return r.postgresType(name, limits)
}

func (r *resolver) postgresType(name string, limits []int) Type {
	t, ok := types[cmp.Or(serialTypes[name], name)]
	switch kind, isTime := timeKinds[name]; {
	case r.db.declared.enums[name] != nil:
		return Type{kind: Text, name: enumType, domain: r.db.declared.enums[name]}
	case slices.Contains(opaqueTypes, name):
		return Type{kind: Text, name: name}
	case r.db.declared.refusedTypes[name]: // already reported
		r.fail("42704", name, "type %q does not exist", name)
	case !ok:
		r.beyond(name, "type "+name)
	case isTime:
		t.time = r.db.times.typeOf(kind, limits)
	case len(limits) > 0:
		t.most = limits[0]
		if t.kind == Numeric {
			if t.scale = 0; len(limits) > 1 {
				t.scale = limits[1]
			}
			r.refuseIf(t.scale > 1000, name, "a scale above 1000")
		}
	case t.pads:
		t.most = 1
	}
	return t
}

func (r *resolver) mysqlType(declared string, limits []int, labels []string) Type {
	name, unsigned := strings.CutSuffix(declared, " unsigned")
	name = cmp.Or(typeSynonyms[name], name)
	var t Type
	switch bits := mysqlIntegerBits[name]; {
	case bits > 0 && unsigned:
		t = Type{kind: Int, name: declared, bits: min(bits+1, 64)}
	case bits > 0:
		t = Type{kind: Int, name: declared, bits: bits}
	case name == "unsigned": // of a cast
		t = Type{kind: Int, name: name, bits: 64, domain: &domain{unsigned: true}}
	case name == "enum":
		t = Type{kind: Text, name: enumType, domain: &domain{labels: labels, mysql: true}}
	case name == "bit":
		t = Type{kind: Int, name: name, bits: uint8(min(append(limits, 1)[0], 63) + 1), domain: &domain{bitString: true}}
	case name == "binary":
		t = Type{kind: Text, name: blobType, domain: &domain{zeroPadded: min(append(limits, 1)[0], 255)}}
	case name == "varbinary" || strings.HasSuffix(name, "blob"):
		t = Type{kind: Text, name: blobType}
	case name == "numeric" && limits == nil:
		t = r.postgresType(name, []int{10})
	case (name == "timestamp" || name == "time") && limits == nil:
		t = r.postgresType(name, []int{0})
	default:
		if t = r.postgresType(name, limits); t.kind == Float && len(limits) > 1 {
			r.schemaCaveat(onInnoDB, "the decimal places of FLOAT(m, d) and DOUBLE(m, d) are ignored")
		}
	}
	if unsigned {
		t.domain = &domain{unsigned: true}
	}
	return t
}

// sqliteType applies the rules for column affinity. SQLite ignores lengths and scales.
func (r *resolver) sqliteType(name string) Type {
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
	}
	switch {
	case has("int"), serialTypes[name] != "":
		return Type{kind: Int, name: "integer", bits: 64}
	case has("char", "clob", "text"):
		return types["text"]
	case has("blob"):
		return Type{kind: Text, name: blobType}
	case name == "" || name == "any":
		return Type{name: "any", domain: &domain{untyped: true}}
	case has("real", "floa", "doub"):
		return types["float8"]
	case has("timestamp"):
		name = "timestamp"
	}
	// The rest have numeric affinity, which keeps text that is not a number.
	name = cmp.Or(typeSynonyms[name], name)
	if _, known := types[name]; known || slices.Contains(opaqueTypes, name) {
		return r.postgresType(name, nil)
	}
	return types["numeric"]
}

// newColumn applies the type and the attributes of a definition, but not its constraints.
func (c *ddlCompiler) newColumn(t *table, def *nodes.ColumnDef) column {
	col := column{attribute: attribute{name: def.Colname, typ: Type{kind: Text, name: "array"}}}
	if def.TypeName.ArrayBounds.Len() == 0 {
		col.typ = c.lookup.typeOf(def.TypeName)
	}
	autoIncrement := c.rules.AutoIncrement && option(def.Constraints, sqlgrammar.AutoIncrement) != nil
	if autoIncrement || serialTypes[lastName(def.TypeName.Names)] != "" {
		c.refuseIf(col.typ.kind != Int, def.Colname, "a generated key that is not an integer")
		col.sequence, col.notNull = &sequence{}, true
	}
	if o := option(def.Constraints, sqlgrammar.OnUpdate); o != nil {
		c.check.checkExpression(o.Arg)
		col.onUpdate = c.exprs.expression(o.Arg)
	}
	if name := col.typ.name; name == "text" || name == enumType || strings.HasPrefix(name, "character") {
		col.collation = optionText(option(def.Constraints, sqlgrammar.Collation))
		if c.rules.InheritsCollation {
			col.collation = cmp.Or(col.collation, c.db.declared.collations[t], c.db.declared.collations[nil])
		}
		col.foldCase = def.CollClause == nil && c.dialect.IgnoresCase(c.reporter, col.collation)
	}
	return col
}

// setAutoIncrement applies the table option AUTO_INCREMENT = n, if o is not nil.
func (t *table) setAutoIncrement(o *nodes.DefElem) {
	for i := range t.columns {
		if q := t.columns[i].sequence; o != nil && t.columns[i].autoIncrement {
			q.last = max(q.last, o.Arg.(*nodes.Integer).Ival-1)
		}
	}
}

func (t *table) resetAutoIncrement() {
	for i := range t.columns {
		if col := &t.columns[i]; col.autoIncrement {
			col.sequence.last = 0
		}
	}
}

// advanceAutoIncrement moves the counter past a row's value.
func (t *table) advanceAutoIncrement(row []Value) {
	for i := range t.columns {
		if col := &t.columns[i]; col.autoIncrement {
			col.sequence.last = max(col.sequence.last, row[i].n)
		}
	}
}

// resolver resolves the names of tables, columns, sequences and types in one statement. It raises an
// error if there is no such object.
type resolver struct {
	*reporter
	db      *catalogDB
	dialect typeDialect
}

// typeDialect is the role of a dialect that has its own type names.
type typeDialect interface {
	// ResolveType reports false if the type is not in the dialect's namespace.
	ResolveType(r *resolver, spec typeSpec) (Type, bool)
}

// typeSpec is a qualified type name with its modifiers.
type typeSpec struct {
	namespace, name string
	limits          []int    // length, or precision and scale
	labels          []string // of an enum
}
