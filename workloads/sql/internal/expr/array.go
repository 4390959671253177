package expr

import (
	"regexp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Arrays are not supported as values. An array in the text of a statement becomes a list of expressions.

// ArrayElements returns the elements of ARRAY[…] or '{…}', cast to the element type if one is given.
func (c *Compiler) ArrayElements(n nodes.Node) (elements []nodes.Node, ok bool) {
	switch n := n.(type) {
	case *nodes.A_ArrayExpr:
		return ast.Items(n.Elements), true
	case *nodes.A_Const:
		if text, ok := n.Val.(*nodes.String); ok {
			return c.arrayLiteral(text.Str), true
		}
	case *nodes.TypeCast:
		if elements, ok = c.ArrayElements(n.Arg); !ok || n.TypeName.ArrayBounds.Len() == 0 {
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

func (c *Compiler) arrayLiteral(text string) (elements []nodes.Node) {
	rest, opened := strings.CutPrefix(strings.TrimSpace(text), "{")
	for closed := opened && strings.TrimSpace(rest) == "}"; !closed; {
		m := arrayItem.FindStringSubmatch(rest)
		if m == nil || !opened {
			c.Unsupported("'", "the array "+sqltext.Excerpt(value.NewText(text).Literal())+" (want one dimension and no escapes, as in '{3,1,2}')")
		}
		elements = append(elements, &nodes.A_Const{Isnull: strings.EqualFold(m[2], "null"), Val: &nodes.String{Str: m[1] + m[2]}})
		rest, closed = rest[len(m[0]):], m[3] != ""
	}
	return elements
}

// ExpandArray rewrites the operand of ANY or ALL as ARRAY[…], for which the planner uses an index.
func (c *Compiler) ExpandArray(n *nodes.A_Expr) *nodes.List {
	elements, ok := c.ArrayElements(n.Rexpr)
	c.RefuseIf(!ok, "any", "ANY or ALL on a value other than ARRAY[…] or '{…}'")
	list := &nodes.List{Items: elements}
	n.Rexpr = &nodes.A_ArrayExpr{Elements: list}
	return list
}
