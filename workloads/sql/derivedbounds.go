package sql

import (
	"slices"
	"strings"
	"unicode"

	"github.com/pgplex/pgparser/nodes"
)

// isNull stands among a path's values for IS NULL, which finds the entries that = NULL does not.
var isNull = fixed(Value{})

// findsNulls reports whether the path has IS NULL for one of its columns.
func (p *path) findsNulls() bool {
	return slices.ContainsFunc(p.equal, func(values []*expression) bool { return slices.Contains(values, isNull) })
}

func (c *joinPlanner) nullBounds(n *nodes.NullTest) []bound {
	if n.Nulltesttype != nodes.IS_NULL {
		return nil
	}
	all := c.boundOn(n.Arg, "=")
	for i := range all {
		all[i].values = []*expression{isNull}
	}
	return all
}

// likePrefix returns the literal text that a LIKE condition requires at the start, or "".
func likePrefix(n *nodes.A_Expr) string {
	pattern := argument(n.Rexpr)
	if n.Kind != nodes.AEXPR_LIKE || lastName(n.Name) != "~~" {
		return ""
	}
	return pattern[:strings.IndexAny(pattern+"%", `%_\`)]
}

// likeBounds turns a prefix into a range, as InnoDB does. In PostgreSQL that depends on the collation.
func (c *joinPlanner) likeBounds(n *nodes.A_Expr) []bound {
	prefix, all := likePrefix(n), c.boundOn(n.Lexpr, ">=")
	if prefix == "" || all == nil || !c.db.rules.LikePrefixRanges || c.binder.scope.parts[all[0].part].table == nil {
		return nil
	}
	low, high := all[0], all[0]
	if t := &c.binder.scope.parts[low.part].table.columns[low.column].typ; t.kind != Text || t.time.kind != notTime || t.pads {
		return nil
	}
	low.values = []*expression{fixed(TextValue(prefix))}
	high.op, high.values = "<=", []*expression{fixed(TextValue(prefix + string(unicode.MaxRune)))}
	return []bound{low, high}
}

// disjunctionBounds turns a = 1 OR a = 2 into a IN (1, 2), for each column that every arm fixes.
func (c *joinPlanner) disjunctionBounds(n *nodes.BoolExpr) []bound {
	arms := c.arms(n)
	var all []bound
	for _, b := range arms[0] {
		b.values = nil
		same := func(other bound) bool { return other.op == "=" && other.part == b.part && other.column == b.column }
		if !slices.ContainsFunc(arms, func(arm []bound) bool { return !slices.ContainsFunc(arm, same) }) {
			for _, arm := range arms {
				b.values = append(b.values, arm[slices.IndexFunc(arm, same)].values...)
			}
			b.op = "="
			all = append(all, b)
		}
	}
	return all
}

// arms returns the bounds of each operand of an OR.
func (c *joinPlanner) arms(n *nodes.BoolExpr) [][]bound {
	all := make([][]bound, n.Args.Len())
	for i, arm := range n.Args.Items {
		for _, condition := range conjuncts(arm) {
			all[i] = append(all[i], c.comparisonBounds(condition)...)
		}
	}
	return all
}

// checkTableScan adds a caveat if a part is scanned although a server could use an index for one of
// the conditions. That changes what is locked.
func (c *joinPlanner) checkTableScan(at int, conditions []nodes.Node) {
	t := c.binder.scope.parts[at].table
	indexed := func(bounds []bound) bool {
		return slices.ContainsFunc(bounds, func(b bound) bool { return b.part == at && t.leadsIndex(b.column) })
	}
	for _, n := range conditions {
		what := ""
		switch n := n.(type) {
		case *nodes.BoolExpr:
			if n.Boolop == nodes.OR_EXPR && !slices.ContainsFunc(c.arms(n), func(arm []bound) bool { return !indexed(arm) }) {
				what = "OR"
			}
		case *nodes.A_Expr:
			if likePrefix(n) != "" && indexed(c.boundOn(n.Lexpr, "=")) {
				what = "LIKE"
			} else if lastName(n.Name) == "<>" && c.db.rules.InequalityRanges && indexed(c.boundOn(n.Lexpr, "=")) {
				what = "<>"
			}
		}
		if what != "" {
			c.caveat(onPostgres|onInnoDB, scanCaveat(what, t))
		}
	}
}

func scanCaveat(operator string, t *table) string {
	return "a condition with " + operator + " scans all of " + t.name + "; the server may use an index and lock less"
}

func (t *table) leadsIndex(column int) bool {
	for x := range t.allIndexes {
		if len(x.columns) > 0 && x.columns[0] == column {
			return true
		}
	}
	return false
}
