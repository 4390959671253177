package ddl

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
)

// Compiler runs one DDL statement against the catalog and the initial rows.
type Compiler struct {
	*diag.Reporter
	DB      *plan.Environment
	dialect Dialect
	rules   *Rules
	lookup  *catalog.Resolver
	exprs   *expr.Compiler
	Check   *plan.Checker
}

// NewCompiler returns a DDL compiler for the same statement as the query compiler c.
func NewCompiler(c *plan.Compiler, dialect Dialect) *Compiler {
	return &Compiler{
		Reporter: c.Reporter, DB: c.DB, dialect: dialect, rules: dialect.SchemaRules(), lookup: c.Lookup, exprs: c.Exprs, Check: plan.NewChecker(c),
	}
}

// Dialect is the part of a SQL dialect that affects table definitions.
type Dialect interface {
	// SchemaRules returns the same rules on every call.
	SchemaRules() *Rules
	// IgnoresCase reports whether a collation is case-insensitive. The name "" is the default collation.
	IgnoresCase(r *diag.Reporter, collation string) bool
	// OrderKeys returns the elements of CREATE TABLE in the order in which the server creates their indexes.
	OrderKeys(t *catalog.Table, elements []Element) []Element
	// DeclareCounters creates the catalog objects, other than sequences, that number the rows of a new table.
	DeclareCounters(c *Compiler, t *catalog.Table, n *nodes.CreateStmt)
}

// Rules describes how a server interprets table definitions.
type Rules struct {
	// AutoIncrement gives serial and identity columns the behaviour of AUTO_INCREMENT, and accepts that
	// attribute.
	AutoIncrement bool
	// InheritsCollation gives a column the default collation of its table or database.
	InheritsCollation bool
	// BindsForeignKeysLate resolves a foreign key when it is used, so that its parent may be created later.
	BindsForeignKeysLate bool
	// AllowsNonUniqueParents means that the server accepts a foreign key to columns that are not unique. The
	// simulator does not support such a key, so it reports a refusal instead of an SQL error.
	AllowsNonUniqueParents bool
	// TruncateEvent is the trigger event that TRUNCATE fires, or "" if it fires none.
	TruncateEvent string
}
