package sql

import (
	"regexp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// Arrays are not values here. An array written in the statement becomes a list of expressions.

// arrayElements returns the elements of ARRAY[…] or '{…}', cast to the element type if one is given.
func (c *exprCompiler) arrayElements(n nodes.Node) (elements []nodes.Node, ok bool) {
	switch n := n.(type) {
	case *nodes.A_ArrayExpr:
		return items(n.Elements), true
	case *nodes.A_Const:
		if text, ok := n.Val.(*nodes.String); ok {
			return c.arrayLiteral(text.Str), true
		}
	case *nodes.TypeCast:
		if elements, ok = c.arrayElements(n.Arg); !ok || n.TypeName.ArrayBounds.Len() == 0 {
			return nil, false
		}
		typ := *n.TypeName
		typ.ArrayBounds = nil
		elements = slices.Clone(elements)
		for i, e := range elements {
			elements[i] = &nodes.TypeCast{Arg: e, TypeName: &typ}
		}
		return elements, true
	}
	return nil, false
}

// arrayItem matches a quoted or bare element with the delimiter after it.
var arrayItem = regexp.MustCompile(`^\s*(?:"([^"\\]*)"|([^"\\{},\s](?:[^"\\{},]*[^"\\{},\s])?))\s*(?:,|(\}$))`)

func (c *exprCompiler) arrayLiteral(text string) (elements []nodes.Node) {
	rest, opened := strings.CutPrefix(strings.TrimSpace(text), "{")
	for closed := opened && strings.TrimSpace(rest) == "}"; !closed; {
		m := arrayItem.FindStringSubmatch(rest)
		if m == nil || !opened {
			c.beyond("'", "the array "+sqltext.Excerpt(TextValue(text).Literal())+" (want one dimension and no escapes, as in '{3,1,2}')")
		}
		elements = append(elements, &nodes.A_Const{Isnull: strings.EqualFold(m[2], "null"), Val: &nodes.String{Str: m[1] + m[2]}})
		rest, closed = rest[len(m[0]):], m[3] != ""
	}
	return elements
}

// expandArray rewrites the operand of ANY or ALL as ARRAY[…], for which the planner uses an index.
func (c *exprCompiler) expandArray(n *nodes.A_Expr) *nodes.List {
	elements, ok := c.arrayElements(n.Rexpr)
	c.refuseIf(!ok, "any", "ANY or ALL on a value other than ARRAY[…] or '{…}'")
	list := &nodes.List{Items: elements}
	n.Rexpr = &nodes.A_ArrayExpr{Elements: list}
	return list
}

// addUnnest adds unnest(array) to the FROM clause.
func (c *queryCompiler) addUnnest(p *part, column string, array nodes.Node) int {
	elements, _ := c.exprs.arrayElements(array)
	c.refuseIf(len(elements) == 0, "unnest", "unnest of a value other than a non-empty ARRAY[…] or '{…}'")
	c.caveat(onInnoDB|onSQLite, "unnest is accepted here, but only PostgreSQL has it")
	p.query = &query{}
	for _, e := range typed(c.nested(c.binder.scope.around).exprs.list(&nodes.List{Items: elements})...) {
		p.query.values = append(p.query.values, []*expression{e})
	}
	c.build.checkValues(p.query.values)
	p.columns = c.derivedColumns(p.name, p.query, []string{column}, nil)
	return c.addPart(p)
}
