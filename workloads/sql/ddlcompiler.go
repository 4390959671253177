package sql

import "github.com/pgplex/pgparser/nodes"

// ddlCompiler runs one DDL statement against the catalog and the initial rows.
type ddlCompiler struct {
	*reporter
	db      *planEnv
	dialect ddlDialect
	rules   *ddlRules
	lookup  *resolver
	exprs   *exprCompiler
	check   *checker
}

// newDDLCompiler returns the DDL compiler of the statement that c compiles.
func newDDLCompiler(c *queryCompiler, dialect ddlDialect) *ddlCompiler {
	return &ddlCompiler{
		reporter: c.reporter, db: c.db, dialect: dialect, rules: dialect.SchemaRules(), lookup: c.lookup, exprs: c.exprs, check: newChecker(c),
	}
}

// ddlDialect is the role of a dialect in defining tables.
type ddlDialect interface {
	SchemaRules() *ddlRules
	// IgnoresCase reports whether a collation is case-insensitive. The name "" is the default collation.
	IgnoresCase(r *reporter, collation string) bool
	// OrderKeys returns the elements of CREATE TABLE in the order in which the server creates their indexes.
	OrderKeys(t *table, elements []element) []element
	// DeclareCounters creates the catalog objects, other than sequences, that number the rows of a new table.
	DeclareCounters(c *ddlCompiler, t *table, n *nodes.CreateStmt)
}

// ddlRules describes how a server interprets table definitions.
type ddlRules struct {
	// AutoIncrement gives serial and identity columns the behaviour of AUTO_INCREMENT, and accepts that
	// attribute.
	AutoIncrement bool
	// InheritsCollation gives a column the default collation of its table or database.
	InheritsCollation bool
	// BindsForeignKeysLate resolves a foreign key when it is used, so that its parent may be created later.
	BindsForeignKeysLate bool
	// AllowsNonUniqueParents means that the server accepts a foreign key to columns that are not unique.
	// The simulator does not, so it refuses the key instead of raising an error.
	AllowsNonUniqueParents bool
	// TruncateEvent is the trigger event that TRUNCATE fires, or "" if it fires none.
	TruncateEvent string
}
