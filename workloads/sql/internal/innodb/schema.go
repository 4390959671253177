package innodb

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

var mysqlIntegerBits = map[string]uint8{"tinyint": 8, "smallint": 16, "year": 16, "mediumint": 24, "int": 32, "integer": 32, "bigint": 64}

func mysqlType(r *catalog.Resolver, declared string, limits []int, labels []string) value.Type {
	name, unsigned := strings.CutSuffix(declared, " unsigned")
	name = cmp.Or(catalog.TypeSynonyms[name], name)
	var t value.Type
	switch bits := mysqlIntegerBits[name]; {
	case bits > 0 && unsigned:
		t = value.Type{Kind: value.Int, Name: declared, Bits: min(bits+1, 64)}
	case bits > 0:
		t = value.Type{Kind: value.Int, Name: declared, Bits: bits}
	case name == "unsigned": // the target of a cast
		t = value.Type{Kind: value.Int, Name: name, Bits: 64, Domain: &value.Domain{Unsigned: true}}
	case name == "enum":
		t = value.Type{Kind: value.Text, Name: value.EnumType, Domain: &value.Domain{Labels: labels, IgnoresCase: true}}
	case name == "bit":
		t = value.Type{Kind: value.Int, Name: name, Bits: uint8(min(append(limits, 1)[0], 63) + 1), Domain: &value.Domain{BitString: true}}
	case name == "binary":
		t = value.Type{Kind: value.Text, Name: value.BlobType, Domain: &value.Domain{ZeroPadded: min(append(limits, 1)[0], 255)}}
	case name == "varbinary" || strings.HasSuffix(name, "blob"):
		t = value.Type{Kind: value.Text, Name: value.BlobType}
	case name == "numeric" && limits == nil:
		t = r.PostgresType(name, []int{10})
	case (name == "timestamp" || name == "time") && limits == nil:
		t = r.PostgresType(name, []int{0})
	default:
		if t = r.PostgresType(name, limits); t.Kind == value.Float && len(limits) > 1 {
			r.SchemaCaveat(diag.InnoDB, "the decimal places of FLOAT(m, d) and DOUBLE(m, d) are ignored")
		}
	}
	if unsigned {
		t.Domain = &value.Domain{Unsigned: true}
	}
	return t
}

// OrderKeys sorts a new table's indexes as MySQL does, which is the order in which a write locks them: unique keys on
// NOT NULL columns, other unique keys, then the rest. If there is no primary key, the first unique key on NOT NULL
// columns takes its place.
func (Dialect) OrderKeys(t *catalog.Table, elements []ddl.Element) []ddl.Element {
	notNull := func(name string) bool {
		at := t.Column(name)
		return at >= 0 && t.Columns[at].NotNull ||
			slices.ContainsFunc(elements, func(e ddl.Element) bool { return e.Column == at && e.Is(nodes.CONSTR_NOTNULL) })
	}
	rank := func(e ddl.Element) int {
		switch _, columns := uniqueKey(t, e); {
		case columns == nil:
			return 2
		case slices.ContainsFunc(columns, func(name string) bool { return !notNull(name) }):
			return 1
		}
		return 0
	}
	sorted := slices.SortedStableFunc(slices.Values(elements), func(a, b ddl.Element) int { return rank(a) - rank(b) })
	if len(sorted) > 0 && rank(sorted[0]) == 0 && !slices.ContainsFunc(sorted, func(e ddl.Element) bool { return e.Is(nodes.CONSTR_PRIMARY) }) {
		name, columns := uniqueKey(t, sorted[0])
		key := &nodes.Constraint{Contype: nodes.CONSTR_PRIMARY, Conname: name, Keys: &nodes.List{}}
		for _, column := range columns {
			key.Keys.Items = append(key.Keys.Items, &nodes.String{Str: column})
		}
		sorted[0] = ddl.Element{Node: key, Column: -1}
	}
	return sorted
}

// uniqueKey returns the name and columns of e if it is a unique key that is not deferrable and has no expressions or
// column prefixes. Otherwise columns is nil.
func uniqueKey(t *catalog.Table, e ddl.Element) (name string, columns []string) {
	switch n := e.Node.(type) {
	case *nodes.Constraint:
		switch {
		case n.Contype != nodes.CONSTR_UNIQUE || n.Deferrable:
		case e.Column >= 0:
			return n.Conname, []string{t.Columns[e.Column].Name}
		case n.Keys != nil:
			return n.Conname, ast.Names(n.Keys)
		}
	case *nodes.IndexStmt:
		for _, p := range n.IndexParams.Items {
			part := p.(*nodes.IndexElem)
			if !n.Unique || part.Expr != nil || ddl.PrefixLength(part) > 0 {
				return "", nil
			}
			columns = append(columns, part.Name)
		}
		return n.Idxname, columns
	}
	return "", nil
}
