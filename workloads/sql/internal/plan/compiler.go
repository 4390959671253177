package plan

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/sqlgrammar"
)

// Environment is what statements are planned against. It lives as long as its database.
type Environment struct {
	*catalog.Catalog
	Log     *diag.Log
	Clock   *expr.Clock
	dialect Dialect // the dialect of the schema
	Rules   *Rules  // the rules of that dialect
	// Parsed holds the clauses of the current statement that PostgreSQL's syntax tree cannot express. It
	// is nil if PostgreSQL's grammar parsed the statement.
	Parsed *sqlgrammar.Statement
}

// SetDialect selects the dialect of the schema.
func (d *Environment) SetDialect(dialect Dialect) {
	d.dialect, d.Rules = dialect, dialect.PlanningRules()
	d.SetSemantics(dialect.Semantics())
}

// NewCompiler returns the compiler of a statement, which records its findings in info. For an expression
// in a table definition, info is nil.
func (d *Environment) NewCompiler(source *diag.Source, info *Info) *Compiler {
	report := &diag.Reporter{Source: source, Log: d.Log, Dialect: d.dialect.Identity()}
	build := &expr.Builder{Reporter: report, Semantics: d.Semantics, Clock: d.Clock, Times: &d.Times}
	if info != nil {
		build.Advisory = &info.Advisory
	}
	return newQueryCompiler(d, build, &catalog.Resolver{Reporter: report, DB: d.Catalog, Dialect: d.dialect}, info, nil)
}

// Compiler compiles one query level: a statement, a subquery or a WITH query.
type Compiler struct {
	*diag.Reporter
	DB      *Environment
	info    *Info // nil in the expressions of a schema
	Lookup  *catalog.Resolver
	build   *expr.Builder
	Exprs   *expr.Compiler
	binder  *binder
	planner *joinPlanner
	Writes  *WriteCompiler

	inner     bool           // this compiler is for a subquery
	owner     nodes.Node     // the WITH query or subquery being compiled, or nil for the main statement
	target    *catalog.Table // the table that the enclosing UPDATE or DELETE changes
	ctes      []*CTE         // the visible WITH queries, innermost last
	lockingIn bool           // this level contains IN with a subquery that locks rows
}

func newQueryCompiler(db *Environment, build *expr.Builder, lookup *catalog.Resolver, info *Info, outer *scope) *Compiler {
	report := build.Reporter
	c := &Compiler{Reporter: report, DB: db, info: info, Lookup: lookup, build: build}
	c.binder = &binder{Reporter: report, db: db, lookup: lookup, build: build, queries: c, scope: &scope{outer: outer}}
	c.Exprs = &expr.Compiler{Reporter: report, Build: build, Names: c.binder}
	c.binder.exprs = c.Exprs
	c.planner = &joinPlanner{Reporter: report, db: db, build: build, exprs: c.Exprs, binder: c.binder, queries: c}
	c.Writes = &WriteCompiler{
		Reporter: report, db: db, lookup: lookup, build: build, exprs: c.Exprs, binder: c.binder, planner: c.planner, queries: c,
	}
	return c
}

// nested returns the compiler of a subquery. The subquery can refer to the columns of outer, which may be nil.
func (c *Compiler) nested(outer *scope) *Compiler {
	inner := newQueryCompiler(c.DB, c.build, c.Lookup, c.info, outer)
	inner.inner, inner.owner, inner.target, inner.ctes = true, c.owner, c.target, c.ctes
	return inner
}
