package catalog

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Resolver resolves the names of tables, columns, sequences and types in one statement. It raises an
// error if there is no such object.
type Resolver struct {
	*diag.Reporter
	DB      *Catalog
	Dialect Dialect
}

// Dialect is the part of a SQL dialect that resolves the dialect's own type names.
type Dialect interface {
	// ResolveType reports false if the type is not in the dialect's namespace.
	ResolveType(r *Resolver, spec TypeSpec) (value.Type, bool)
}

// TypeSpec is a qualified type name with its modifiers.
type TypeSpec struct {
	Namespace, Name string
	Limits          []int    // length, or precision and scale
	Labels          []string // the values of an enum
}

// Table returns the table that n names.
func (r *Resolver) Table(n *nodes.RangeVar) *Table {
	t := r.DB.Table(n.Relname)
	if t == nil {
		r.Fail(diag.UndefinedTable, n.Relname, "relation %q does not exist", n.Relname)
	}
	return t
}

// Columns returns the positions of the named columns of a table.
func (r *Resolver) Columns(t *Table, list []string) []int {
	var all []int
	for _, name := range list {
		at := t.Column(name)
		if at < 0 {
			r.FailBecause(diag.UnknownTableColumn, diag.UndefinedColumn, name, "column %q of relation %q does not exist", name, t.Name)
		}
		all = append(all, at)
	}
	return all
}

// Sequence returns the sequence with the given name.
func (r *Resolver) Sequence(name string) *Sequence {
	q := r.DB.Sequence(name)
	if q == nil {
		r.Fail(diag.UndefinedTable, name, "relation %q does not exist", name)
	}
	return q
}

// SequenceArgument resolves the first argument of nextval or setval: 'public.s'::regclass.
func (r *Resolver) SequenceArgument(call *nodes.FuncCall) *Sequence {
	n := call.Args.Items[0]
	if cast, ok := n.(*nodes.TypeCast); ok {
		n = cast.Arg
	}
	name := ""
	for _, t := range sqltext.Tokens(ast.ConstText(n)) {
		if name = strings.ToLower(t.Text); t.Kind == sqltext.Quoted && !t.Unclosed {
			name = strings.ReplaceAll(t.Text[1:len(t.Text)-1], `""`, `"`)
		}
	}
	if name == "" {
		r.Unsupported(ast.LastName(call.Funcname), "a sequence name that is not a string literal")
	}
	return r.Sequence(name)
}

// TypeOf returns the type that n names.
func (r *Resolver) TypeOf(n *nodes.TypeName) value.Type {
	if n.ArrayBounds.Len() > 0 {
		r.Unsupported("[", "an array type")
	}
	path := ast.Names(n.Names)
	name := path[len(path)-1]
	var limits []int
	var labels []string
	for _, m := range ast.Items(n.Typmods) {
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
		if t, ok := r.Dialect.ResolveType(r, TypeSpec{path[0], name, limits, labels}); ok {
			return t
		}
	}
	kind := r.SkippedType(n)
	r.RefuseIf(kind != "", name, kind+" "+name)
	return r.PostgresType(name, limits)
}

// PostgresType returns an enum, or a built-in type by its internal name. limits are its length, or its
// precision and scale.
func (r *Resolver) PostgresType(name string, limits []int) value.Type {
	t, ok := value.BuiltinTypes[cmp.Or(value.SerialTypes[name], name)]
	switch kind, isTime := value.TimeKinds[name]; {
	case r.DB.Declared.Enums[name] != nil:
		return value.Type{Kind: value.Text, Name: value.EnumType, Domain: r.DB.Declared.Enums[name]}
	case slices.Contains(value.OpaqueTypes, name):
		return value.Type{Kind: value.Text, Name: name}
	case r.DB.Declared.RefusedTypes[name]: // the type's definition has already been refused
		r.Fail("42704", name, "type %q does not exist", name)
	case !ok:
		r.Unsupported(name, "type "+name)
	case isTime:
		t.Time = r.DB.Times.TypeOf(kind, limits)
	case len(limits) > 0:
		t.Size = limits[0]
		if t.Kind == value.Numeric {
			if t.Scale = 0; len(limits) > 1 {
				t.Scale = limits[1]
			}
			r.RefuseIf(t.Scale > 1000, name, "a scale above 1000")
		}
	case t.BlankPadded:
		t.Size = 1
	}
	return t
}

// SkippedType returns "type" or "domain" if n names a type or domain whose definition was skipped when the schema
// was loaded. Otherwise it returns "".
func (r *Resolver) SkippedType(n *nodes.TypeName) string {
	path := ast.Names(n.Names)
	name := path[len(path)-1]
	if _, builtin := value.BuiltinTypes[name]; builtin && (len(path) == 1 || path[0] == "pg_catalog") {
		return ""
	}
	return r.DB.Declared.SkippedTypes[name]
}

// TypeSynonyms maps the type names of MySQL and SQLite to the equivalent ones of PostgreSQL.
var TypeSynonyms = map[string]string{
	"decimal": "numeric", "dec": "numeric", "fixed": "numeric", "boolean": "bool", "datetime": "timestamp",
	"float": "float4", "real": "float8", "double": "float8", "double precision": "float8",
	"character": "char", "nchar": "char", "character varying": "varchar", "nvarchar": "varchar",
	"tinytext": "text", "mediumtext": "text", "longtext": "text",
}
