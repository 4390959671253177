package plan

import (
	"reflect"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
)

// implies reports whether the conditions on a relation include the whole predicate of a partial index.
func implies(bounds []Bound, at int, x *catalog.Index) bool {
	for _, n := range ast.Conjuncts(x.WhereTree) {
		if !slices.ContainsFunc(bounds, func(b Bound) bool { return b.Relation == at && sameCondition(b.condition, n) }) {
			return false
		}
	}
	return true
}

// sameCondition compares two conditions on one table. It ignores qualifiers, and the casts to text
// that pg_dump adds.
func sameCondition(a, b nodes.Node) bool {
	a, b = withoutTextCast(a), withoutTextCast(b)
	switch x := a.(type) {
	case *nodes.ColumnRef:
		y, ok := b.(*nodes.ColumnRef)
		return ok && reflect.DeepEqual(x.Fields.Items[x.Fields.Len()-1], y.Fields.Items[y.Fields.Len()-1])
	case *nodes.NullTest:
		y, ok := b.(*nodes.NullTest)
		return ok && x.Nulltesttype == y.Nulltesttype && sameCondition(x.Arg, y.Arg)
	case *nodes.A_Expr:
		if y, ok := b.(*nodes.A_Expr); ok && x.Kind == nodes.AEXPR_OP && y.Kind == x.Kind && slices.Equal(ast.Names(x.Name), []string{"="}) {
			return reflect.DeepEqual(x.Name, y.Name) && sameCondition(x.Lexpr, y.Lexpr) && sameCondition(x.Rexpr, y.Rexpr)
		}
	}
	return reflect.DeepEqual(a, b)
}

func withoutTextCast(n nodes.Node) nodes.Node {
	if c, ok := n.(*nodes.TypeCast); ok && slices.Equal(ast.Names(c.TypeName.Names), []string{"text"}) {
		return c.Arg
	}
	return n
}

// inferredWith reports whether ON CONFLICT (columns) WHERE condition can infer the index.
func inferredWith(x *catalog.Index, condition nodes.Node) bool {
	var bounds []Bound
	for _, n := range ast.Conjuncts(condition) {
		bounds = append(bounds, Bound{condition: n})
	}
	return implies(bounds, 0, x)
}
