package plan

import (
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
)

// Dialect is what the planner needs from a SQL dialect.
type Dialect interface {
	catalog.Dialect
	// Identity, Semantics and PlanningRules describe the dialect, and return the same on every call.
	Identity() diag.Target
	Semantics() *expr.Semantics
	PlanningRules() *Rules
}

// Rules describes what a server's analyzer accepts, and which plans its optimizer considers.
type Rules struct {
	// CaseInsensitiveNames makes the names of tables, columns and routines match in any case.
	CaseInsensitiveNames bool
	// LocksAggregates allows a locking clause together with aggregates, GROUP BY or DISTINCT.
	LocksAggregates bool
	// SubqueryLimitError, if set, is raised for LIMIT in the subquery of IN, ANY or ALL.
	SubqueryLimitError diag.Code
	// HidesOwnWrites hides the writes of a statement from its own subqueries and WITH queries.
	HidesOwnWrites bool

	// BitmapOr answers a = 1 OR b = 2 by combining an index search for each operand.
	BitmapOr bool
	// LikePrefixRanges turns the literal prefix of a LIKE pattern into an index range.
	LikePrefixRanges bool
	// InequalityRanges means that the server can use an index for <>. The simulator cannot, and adds a caveat.
	InequalityRanges bool
	// SemiJoins turns IN (subquery) into a join that can use an index of the outer table.
	// SemiJoinsUnions also does so if the subquery is a UNION.
	SemiJoins, SemiJoinsUnions bool
	// MergesDerivedTables leaves it to the engine to merge or materialize each subquery in FROM.
	MergesDerivedTables bool

	// ReplaceSkipsTriggers means that REPLACE fires no delete trigger on its own table.
	ReplaceSkipsTriggers bool
	// CascadesSkipTriggers means that referential actions fire no triggers.
	CascadesSkipTriggers bool

	Union UnionRules
}

// UnionRules describes which forms of UNION a server accepts.
type UnionRules struct {
	// ColumnCountError is raised if the arms have different numbers of columns.
	ColumnCountError diag.Code
	// StrictTypes resolves column types as PostgreSQL does, and makes a mismatch an error.
	StrictTypes bool
	// RejectsLocking makes a locking clause an error.
	RejectsLocking bool
	// RejectsSortExpressions allows only the names and positions of result columns in ORDER BY.
	RejectsSortExpressions bool
	// DropsArmOrder ignores the ORDER BY of an arm that has no LIMIT or OFFSET.
	DropsArmOrder bool
	// LacksParentheses means that the server does not accept arms in parentheses.
	LacksParentheses bool
}
