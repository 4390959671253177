package plan

import (
	"math/bits"
	"slices"
	"strings"
	"unicode"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// Bound is a condition that an access path can use, of the form column op value.
type Bound struct {
	Relation, Column int
	Op               string // one of = < <= > >=
	Values           []*expr.Expr
	condition        nodes.Node // if set, the bound is instead a whole condition, for matching partial indexes

	// Untyped lists the operands, such as script variables, that may be numbers although the column holds strings. If
	// one is, no index can use the bound, and Unusable is the caveat that says so, or "".
	Untyped  []*expr.Expr
	Unusable string
}

// IsConstant reports whether the values of b depend on no row of its query or of an outer one.
func (b *Bound) IsConstant() bool {
	return !slices.ContainsFunc(b.Values, func(e *expr.Expr) bool { return e.Relations != 0 || e.Correlated })
}

// bounds returns the bounds that a condition implies.
func (c *joinPlanner) bounds(n nodes.Node) []Bound {
	all := c.comparisonBounds(n)
	partial := func(x *catalog.Index) bool { return x.Where != nil }
	for at, p := range c.binder.scope.relations {
		if p.Table != nil && slices.ContainsFunc(p.Table.Indexes, partial) {
			if e := c.exprs.Compile(n); e.Relations == 1<<at && !e.Correlated {
				all = append(all, Bound{Relation: at, condition: n})
			}
		}
	}
	return all
}

func (c *joinPlanner) comparisonBounds(n nodes.Node) []Bound {
	if test, ok := n.(*nodes.NullTest); ok {
		return c.nullBounds(test)
	}
	if or, ok := n.(*nodes.BoolExpr); ok && or.Boolop == nodes.OR_EXPR {
		return c.disjunctionBounds(or)
	}
	e, ok := n.(*nodes.A_Expr)
	if !ok {
		return nil
	}
	op := ast.Names(e.Name)[0]
	switch e.Kind {
	case nodes.AEXPR_OP:
		if l, ok := e.Lexpr.(*nodes.RowExpr); ok && op == "=" {
			var all []Bound
			for i, x := range l.Args.Items {
				all = append(all, c.comparisonBounds(&nodes.A_Expr{Name: e.Name, Lexpr: x, Rexpr: e.Rexpr.(*nodes.RowExpr).Args.Items[i]})...)
			}
			return all
		}
		if _, ok := value.Comparisons[op]; !ok || e.Lexpr == nil {
			return nil
		}
		mirrored := map[string]string{"=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<="}
		return append(c.columnBounds(e.Lexpr, op, e.Rexpr), c.columnBounds(e.Rexpr, mirrored[op], e.Lexpr)...)
	case nodes.AEXPR_IN:
		if op == "=" {
			return c.columnBounds(e.Lexpr, op, e.Rexpr.(*nodes.List).Items...)
		}
	case nodes.AEXPR_OP_ANY:
		if a, ok := e.Rexpr.(*nodes.A_ArrayExpr); ok && op == "=" && a.Elements.Len() > 0 {
			return c.columnBounds(e.Lexpr, op, a.Elements.Items...)
		}
	case nodes.AEXPR_LIKE:
		return c.likeBounds(e)
	case nodes.AEXPR_BETWEEN:
		ends := e.Rexpr.(*nodes.List).Items
		both := append(c.columnBounds(e.Lexpr, ">=", ends[0]), c.columnBounds(e.Lexpr, "<=", ends[1])...)
		if len(both) < 2 { // one end is a number, so a string is compared with both as a number
			return nil
		}
		untyped := slices.Concat(both[0].Untyped, both[1].Untyped)
		for i := range both {
			both[i].Values[0].Foldable, both[i].Untyped = false, untyped
		}
		return both
	}
	return nil
}

func (c *joinPlanner) columnBounds(column nodes.Node, op string, values ...nodes.Node) []Bound {
	ref, ok := column.(*nodes.ColumnRef)
	if !ok || op == "" || op == "<>" || op == "!=" {
		return nil
	}
	e := c.exprs.Compile(ref)
	if bits.OnesCount64(e.Relations) != 1 || e.Correlated {
		return nil
	}
	at := bits.TrailingZeros64(e.Relations)
	p := c.binder.scope.relations[at]
	if p.Table == nil && p.Derived == nil {
		return nil
	}
	b := Bound{Relation: at, Column: p.Column(e.Name), Op: op}
	if e.IsString() && p.Table != nil && p.Table.LeadsIndex(b.Column) {
		b.Unusable = "the string column " + p.Table.Name + "." + e.Name + " is compared with a number, so its index cannot be searched"
	}
	for _, v := range values {
		x := c.build.Comparands(c.exprs.Compile(v), e)[0]
		switch {
		case !c.build.ConvertsStrings(e, x):
		case e.IsNumber():
			x = c.build.NumericKey(x)
		case x.IsNumber():
			if b.Unusable != "" {
				c.Caveat(diag.InnoDB, b.Unusable)
			}
			return nil
		case e.IsString():
			b.Untyped = append(b.Untyped, x)
		}
		x.Foldable = x.Foldable && len(values) == 1
		b.Values = append(b.Values, x)
	}
	if len(values) == 1 {
		b.Values[0] = b.Values[0].AsComparand()
	}
	return []Bound{b}
}

// NullKey represents IS NULL among the values of a path. Unlike = NULL, it matches the entries with a null.
var NullKey = expr.LiteralValue(value.Value{})

// findsNulls reports whether the path has IS NULL for one of its columns.
func (p *Path) findsNulls() bool {
	return slices.ContainsFunc(p.Equal, func(values []*expr.Expr) bool { return slices.Contains(values, NullKey) })
}

func (c *joinPlanner) nullBounds(n *nodes.NullTest) []Bound {
	if n.Nulltesttype != nodes.IS_NULL {
		return nil
	}
	all := c.columnBounds(n.Arg, "=")
	for i := range all {
		all[i].Values = []*expr.Expr{NullKey}
	}
	return all
}

// likePrefix returns the literal text that a LIKE condition requires at the start, or "".
func likePrefix(n *nodes.A_Expr) string {
	pattern := ast.ConstText(n.Rexpr)
	if n.Kind != nodes.AEXPR_LIKE || ast.LastName(n.Name) != "~~" {
		return ""
	}
	return pattern[:strings.IndexAny(pattern+"%", `%_\`)]
}

// likeBounds turns the literal prefix of a LIKE pattern into an index range, as InnoDB does. Whether PostgreSQL can
// do the same depends on the collation.
func (c *joinPlanner) likeBounds(n *nodes.A_Expr) []Bound {
	prefix, all := likePrefix(n), c.columnBounds(n.Lexpr, ">=")
	if prefix == "" || all == nil || !c.db.Rules.LikePrefixRanges || c.binder.scope.relations[all[0].Relation].Table == nil {
		return nil
	}
	low, high := all[0], all[0]
	if t := &c.binder.scope.relations[low.Relation].Table.Columns[low.Column].Type; t.Kind != value.Text || t.Time.Kind != value.NotTime || t.BlankPadded {
		return nil
	}
	low.Values = []*expr.Expr{expr.LiteralValue(value.NewText(prefix))}
	high.Op, high.Values = "<=", []*expr.Expr{expr.LiteralValue(value.NewText(prefix + string(unicode.MaxRune)))}
	return []Bound{low, high}
}

// disjunctionBounds turns a = 1 OR a = 2 into a IN (1, 2), for each column that every operand compares for
// equality.
func (c *joinPlanner) disjunctionBounds(n *nodes.BoolExpr) []Bound {
	arms := c.arms(n)
	var all []Bound
	for _, b := range arms[0] {
		b.Values, b.Untyped = nil, nil
		same := func(other Bound) bool {
			return other.Op == "=" && other.Relation == b.Relation && other.Column == b.Column
		}
		if !slices.ContainsFunc(arms, func(arm []Bound) bool { return !slices.ContainsFunc(arm, same) }) {
			for _, arm := range arms {
				own := arm[slices.IndexFunc(arm, same)]
				b.Values, b.Untyped = append(b.Values, own.Values...), append(b.Untyped, own.Untyped...)
			}
			b.Op = "="
			all = append(all, b)
		}
	}
	return all
}

// arms returns the bounds of each operand of an OR.
func (c *joinPlanner) arms(n *nodes.BoolExpr) [][]Bound {
	all := make([][]Bound, n.Args.Len())
	for i, arm := range n.Args.Items {
		for _, condition := range ast.Conjuncts(arm) {
			all[i] = append(all[i], c.comparisonBounds(condition)...)
		}
	}
	return all
}

// checkTableScan adds a caveat if a table is scanned although a server could use an index for one of the
// conditions, and so lock less.
func (c *joinPlanner) checkTableScan(at int, conditions []nodes.Node) {
	t := c.binder.scope.relations[at].Table
	indexed := func(bounds []Bound) bool {
		return slices.ContainsFunc(bounds, func(b Bound) bool { return b.Relation == at && t.LeadsIndex(b.Column) })
	}
	for _, n := range conditions {
		what := ""
		switch n := n.(type) {
		case *nodes.BoolExpr:
			if n.Boolop == nodes.OR_EXPR && !slices.ContainsFunc(c.arms(n), func(arm []Bound) bool { return !indexed(arm) }) {
				what = "OR"
			}
		case *nodes.A_Expr:
			if likePrefix(n) != "" && indexed(c.columnBounds(n.Lexpr, "=")) {
				what = "LIKE"
			} else if ast.LastName(n.Name) == "<>" && c.db.Rules.InequalityRanges && indexed(c.columnBounds(n.Lexpr, "=")) {
				what = "<>"
			}
		}
		if what != "" {
			c.Caveat(diag.Postgres|diag.InnoDB, ScanCaveat(what, t))
		}
	}
}

// ScanCaveat returns the caveat that the simulator scans all of t for a condition with the given operator, whereas a
// server may use an index.
func ScanCaveat(operator string, t *catalog.Table) string {
	return "a condition with " + operator + " scans all of " + t.Name + "; the server may use an index and lock less"
}
