package sql

import "github.com/pgplex/pgparser/nodes"

// builder builds typed expressions from compiled operands. It resolves types and collations, and reports
// what the simulator would evaluate differently from a server. One builder serves a whole statement.
type builder struct {
	*reporter
	semantics *semantics
	clock     *clock
	times     *timeMode
	advisory  *advisoryCalls // nil in the expressions of a schema, which cannot take locks
}

// advisoryCalls records the calls of advisory lock functions that a statement contains.
type advisoryCalls struct {
	count    int
	function string // the last one compiled
}

// calls returns the number of calls compiled so far. a may be nil.
func (a *advisoryCalls) calls() int {
	if a == nil {
		return 0
	}
	return a.count
}

// exprCompiler translates the syntax trees of expressions. It belongs to one query level.
type exprCompiler struct {
	*reporter
	build *builder
	names nameResolver
}

// nameResolver compiles the nodes that depend on the enclosing query or on the catalog.
type nameResolver interface {
	ColumnRef(n *nodes.ColumnRef) *expression
	Aggregate(name string, n *nodes.FuncCall) *expression
	Subquery(n *nodes.SubLink) *expression
	// NextValue compiles a call of nextval.
	NextValue(n *nodes.FuncCall) *expression
	TypeOf(n *nodes.TypeName) Type
	// GeneratesInitialRows reports whether the query is part of the schema and reads generate_series.
	GeneratesInitialRows() bool
}
