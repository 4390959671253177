package sql

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/innodbserver"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// frontDialect is everything in which SQL systems differ. Packages postgres, innodb and sqlite implement
// it. Each role is declared by the package that calls it.
type frontDialect interface {
	planDialect
	ddlDialect
	execDialect

	FrontendRules() *frontRules
	// DecodeDumpedRows rewrites the values that the system's dump tool writes as function calls.
	DecodeDumpedRows(n *nodes.InsertStmt)
	// FinishSchema applies the system's rules to a complete schema. It may raise an error.
	FinishSchema(d *frontDatabase)
	// StricterBeginnings lists the ways to begin a transaction above the default isolation level.
	StricterBeginnings() []Beginning
}

// frontRules describes a dialect's syntax and session commands.
type frontRules struct {
	// Syntax selects the grammar. PostgreSQL's grammar is the fallback in every dialect.
	Syntax sqltext.Syntax
	// ServerVariants means that several server products share the dialect. A statement is then evidence
	// for one of them, and whether its executable comments run depends on the product.
	ServerVariants bool
	// LacksLockingClause means that the server has no SELECT … FOR UPDATE.
	LacksLockingClause bool
	// ValuesReadColumns means that the server lets the VALUES of an INSERT refer to columns.
	ValuesReadColumns bool
	// IsolationIsSessionVariable makes SET transaction_isolation apply to the session, not the transaction.
	IsolationIsSessionVariable bool
}

// frontDatabase accepts SQL text. It adds the state of parsing and planning to the database that the
// executor sees.
type frontDatabase struct {
	*execDatabase
	dialect frontDialect // of the schema
	rules   *frontRules  // of that dialect
	env     planEnv
	log     diagLog

	execs      uint64 // calls of Exec, each of which has its own random stream
	writtenFor innodbserver.Evidence
	assumed    innodbserver.Assumed // the executable comments that the schema was loaded with
}

// newFrontDatabase returns an empty database. Its setup statements and its new sessions run in the given
// dialect, which is also that of the schema until SetDialect is called.
func newFrontDatabase(dialect frontDialect) *frontDatabase {
	d := &frontDatabase{execDatabase: newExecDatabase(dialect)}
	d.env = planEnv{catalogDB: d.catalogDB, log: &d.log, clock: &d.clock}
	d.SetDialect(dialect)
	return d
}

// SetDialect selects the dialect in which the schema and all statements are parsed and compiled.
func (d *frontDatabase) SetDialect(dialect frontDialect) {
	d.dialect, d.rules, d.schemaDialect = dialect, dialect.FrontendRules(), dialect
	d.env.setDialect(dialect)
}

// SetProtocol names the protocol that sessions run under. server is the dialect of the system that the
// protocol models, or nil if it models none.
func (d *frontDatabase) SetProtocol(p *txnproto.Protocol, params txnproto.Params, server frontDialect) {
	if caveat := d.writtenFor.Caveat(p, params); caveat != "" {
		d.caveats = []string{caveat}
	}
	if comment := d.assumed.IgnoredBy(p, params); comment != "" {
		d.caveats = append(d.caveats, "the schema was loaded with "+comment)
	}
	d.connect(p, params, server)
}

// statementCompiler compiles one statement, by passing it to the compiler for its kind.
type statementCompiler struct {
	*reporter
	db       *frontDatabase
	parser   *statementParser
	check    *checker
	queries  *queryCompiler
	writes   *writeCompiler
	ddl      *ddlCompiler
	commands *commandCompiler
	setup    *setupCompiler
}

// newCompiler starts the compilation of s.
func (d *frontDatabase) newCompiler(s *execStatement) *statementCompiler {
	d.log.beginStatement()
	q := d.env.newCompiler(&s.Source, &s.statementInfo)
	report, definitions := q.reporter, newDDLCompiler(q, d.dialect)
	return &statementCompiler{
		reporter: report, db: d, check: definitions.check, queries: q, writes: q.writes, ddl: definitions,
		parser:   &statementParser{reporter: report, db: d},
		commands: &commandCompiler{reporter: report, db: d, lookup: q.lookup, check: definitions.check},
		setup:    &setupCompiler{reporter: report, db: d, lookup: q.lookup, exprs: q.exprs, writes: q.writes},
	}
}

// statementParser parses one statement.
type statementParser struct {
	*reporter
	db *frontDatabase
}

// commandCompiler compiles transaction control, SET, LOCK TABLE and VACUUM.
type commandCompiler struct {
	*reporter
	db     *frontDatabase
	lookup *resolver
	check  *checker
}

// setupCompiler compiles the statements that are allowed only in a schema, such as those of dump tools.
type setupCompiler struct {
	*reporter
	db     *frontDatabase
	lookup *resolver
	exprs  *exprCompiler
	writes *writeCompiler
}

// newDDL returns a compiler for schema changes that no statement has requested.
func (d *frontDatabase) newDDL() *ddlCompiler { return d.newCompiler(&execStatement{}).ddl }
