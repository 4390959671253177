package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

// planEnv is what statements are planned against. It lives as long as its database.
type planEnv struct {
	*catalogDB
	log     *diagLog
	clock   *clock
	dialect planDialect // of the schema
	rules   *planRules  // of that dialect
	// parsed holds the clauses of the current statement that PostgreSQL's syntax tree cannot express. It
	// is nil if PostgreSQL's grammar parsed the statement.
	parsed *sqlgrammar.Statement
}

// planDialect is the role of a dialect in planning.
type planDialect interface {
	typeDialect
	Identity() dialectID
	Semantics() *semantics
	PlanningRules() *planRules
}

// planRules describes what a server's analyzer accepts, and which plans its optimizer considers.
type planRules struct {
	// CaseInsensitiveNames makes the names of tables, columns and routines match in any case.
	CaseInsensitiveNames bool
	// LocksAggregates allows a locking clause together with aggregates, GROUP BY or DISTINCT.
	LocksAggregates bool
	// SubqueryLimitError, if set, is raised for LIMIT in the subquery of IN, ANY or ALL.
	SubqueryLimitError Code
	// HidesOwnWrites hides the writes of a statement from its own subqueries and WITH queries.
	HidesOwnWrites bool

	// BitmapOr answers a = 1 OR b = 2 by combining an index search for each operand.
	BitmapOr bool
	// LikePrefixRanges turns the literal prefix of a LIKE pattern into an index range.
	LikePrefixRanges bool
	// InequalityRanges means that the server can use an index for <>. The simulator cannot, and reports it.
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

	Union unionRules
}

// unionRules describes which forms of UNION a server accepts.
type unionRules struct {
	// ColumnCountError is raised if the arms have different numbers of columns.
	ColumnCountError Code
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

// setDialect selects the dialect of the schema.
func (d *planEnv) setDialect(dialect planDialect) {
	d.dialect, d.rules = dialect, dialect.PlanningRules()
	d.setSemantics(dialect.Semantics())
}

// newCompiler returns the compiler of a statement, which records its findings in info. For an expression
// in a table definition, info is nil.
func (d *planEnv) newCompiler(source *Source, info *statementInfo) *queryCompiler {
	report := &reporter{Source: source, log: d.log, dialect: d.dialect.Identity()}
	build := &builder{reporter: report, semantics: d.semantics, clock: d.clock, times: &d.times}
	if info != nil {
		build.advisory = &info.advisory
	}
	return newQueryCompiler(d, build, &resolver{reporter: report, db: d.catalogDB, dialect: d.dialect}, info, nil)
}

// queryCompiler compiles one query level: a statement, a subquery or a WITH query.
type queryCompiler struct {
	*reporter
	db       *planEnv
	prepared *statementInfo // nil in the expressions of a schema
	lookup   *resolver
	build    *builder
	exprs    *exprCompiler
	binder   *binder
	planner  *joinPlanner
	writes   *writeCompiler

	inner     bool       // it compiles a subquery
	owner     nodes.Node // the WITH query or subquery that it compiles, or nil for the main statement
	target    *table     // of the enclosing UPDATE or DELETE
	ctes      []*cte     // the visible WITH queries, innermost last
	lockingIn bool       // it has compiled IN with a subquery that locks rows
}

func newQueryCompiler(db *planEnv, build *builder, lookup *resolver, info *statementInfo, around *scope) *queryCompiler {
	report := build.reporter
	c := &queryCompiler{reporter: report, db: db, prepared: info, lookup: lookup, build: build}
	c.binder = &binder{reporter: report, db: db, lookup: lookup, build: build, queries: c, scope: &scope{around: around}}
	c.exprs = &exprCompiler{reporter: report, build: build, names: c.binder}
	c.binder.exprs = c.exprs
	c.planner = &joinPlanner{reporter: report, db: db, build: build, exprs: c.exprs, binder: c.binder, queries: c}
	c.writes = &writeCompiler{
		reporter: report, db: db, lookup: lookup, build: build, exprs: c.exprs, binder: c.binder, planner: c.planner, queries: c,
	}
	return c
}

// binder resolves the column references of one query level, and collects its aggregates.
type binder struct {
	*reporter
	db      *planEnv
	lookup  *resolver
	build   *builder
	exprs   *exprCompiler
	queries *queryCompiler

	scope        *scope
	aggregates   *[]*aggregate // of the select list being compiled, or nil where none are allowed
	inside       bool          // it is compiling the argument of an aggregate, or a grouping expression
	loose        bool          // a column has been used outside an aggregate
	looseName    string        // of the first such column
	unaggregated []*expression // all such columns
}

// Subquery implements nameResolver.
func (c *binder) Subquery(n *nodes.SubLink) *expression { return c.queries.subquery(n) }

// TypeOf implements nameResolver.
func (c *binder) TypeOf(n *nodes.TypeName) Type { return c.lookup.typeOf(n) }

// GeneratesInitialRows implements nameResolver.
func (c *binder) GeneratesInitialRows() bool {
	return c.db.declared.loading && slices.ContainsFunc(c.scope.parts, func(p *part) bool { return p.series != nil })
}

// joinPlanner chooses the join order and the access paths of one query level.
type joinPlanner struct {
	*reporter
	db      *planEnv
	build   *builder
	exprs   *exprCompiler
	binder  *binder
	queries *queryCompiler
}

// writeCompiler compiles INSERT, UPDATE and DELETE.
type writeCompiler struct {
	*reporter
	db      *planEnv
	lookup  *resolver
	build   *builder
	exprs   *exprCompiler
	binder  *binder
	planner *joinPlanner
	queries *queryCompiler
}

// checker finds the unsupported features in a syntax tree before it is compiled, so that a statement can
// report all of them. Compilation stops at the first unsupported feature that it finds itself.
type checker struct {
	*reporter
	db     *planEnv
	lookup *resolver
	exprs  *exprCompiler
}

// newChecker returns the checker of the statement that c compiles.
func newChecker(c *queryCompiler) *checker {
	return &checker{reporter: c.reporter, db: c.db, lookup: c.lookup, exprs: c.exprs}
}
