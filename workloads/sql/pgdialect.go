package sql

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// pgDialect implements frontDialect for PostgreSQL.
type pgDialect struct{}

var (
	pgSemantics = semantics{
		SizedIntegers: true, RoundsIntegersAsNumeric: true,
		Fold:             foldText,
		TransactionClock: true, ZonedClock: true,
	}
	pgPlanning = planRules{
		HidesOwnWrites: true, BitmapOr: true, SemiJoins: true, SemiJoinsUnions: true,
		Union: unionRules{ColumnCountError: SyntaxError, StrictTypes: true, RejectsLocking: true, RejectsSortExpressions: true},
	}
	pgSchema    = ddlRules{TruncateEvent: "truncate"}
	pgFrontend  = frontRules{Syntax: sqltext.PostgreSQL}
	pgExecution = execRules{
		BeginSetsLevel: true, TransactionalSettings: true,
		RechecksOwnRows: true, WeakensKeyLocks: true, UpsertsRowOnce: true,
		NamedLocks: true, TimeoutSettings: true,
	}
)

func (pgDialect) Identity() dialectID        { return dialectID{Name: "postgres", System: onPostgres} }
func (pgDialect) Semantics() *semantics      { return &pgSemantics }
func (pgDialect) PlanningRules() *planRules  { return &pgPlanning }
func (pgDialect) SchemaRules() *ddlRules     { return &pgSchema }
func (pgDialect) FrontendRules() *frontRules { return &pgFrontend }
func (pgDialect) ExecutionRules() *execRules { return &pgExecution }

// The shared packages follow PostgreSQL's rules for types and schemas, so these steps add nothing.

func (pgDialect) ResolveType(*resolver, typeSpec) (Type, bool)            { return Type{}, false }
func (pgDialect) IgnoresCase(*reporter, string) bool                      { return false }
func (pgDialect) OrderKeys(_ *table, elements []element) []element        { return elements }
func (pgDialect) DeclareCounters(*ddlCompiler, *table, *nodes.CreateStmt) {}
func (pgDialect) DecodeDumpedRows(*nodes.InsertStmt)                      {}
func (pgDialect) FinishSchema(*frontDatabase)                             {}

// StricterBeginnings returns repeatable read and serializable.
func (pgDialect) StricterBeginnings() []Beginning {
	return []Beginning{
		{Name: "repeatable read, with retry", Words: "begin isolation level repeatable read", Level: txnproto.RepeatableRead},
		{Name: "serializable, with retry", Words: "begin isolation level serializable", Level: txnproto.Serializable},
	}
}

// Connect reads the parameters of the protocol postgres. A second call keeps what has been observed.
func (pgDialect) Connect(d *execDatabase) protocolServer {
	s, ok := d.server.(*pgServer)
	if !ok {
		s = &pgServer{db: d}
	}
	s.serializable = d.protocol.Promised(d.params) == "serializable"
	s.sequential = d.params.Choice("enable_indexscan") == "off"
	d.plans.adverse = d.params.Choice("plan") == "adverse"
	return s
}

// Engine returns PostgreSQL's engine for the transactions of the protocol postgres. Other protocols
// use this dialect too, but with the generic engine.
func (pgDialect) Engine(x *executor) engine {
	s, ok := x.run.db.server.(*pgServer)
	if !ok || !x.run.simulated {
		return nil
	}
	en := reuseEngine[pgEngine](x)
	*en = pgEngine{genericEngine: &x.generic, server: s}
	return en
}

// pgServer implements protocolServer.
type pgServer struct {
	db           *execDatabase
	serializable bool // it is the default isolation level
	sequential   bool // enable_indexscan is off by default
	moves        moves
	requests     lockRequests
}

func (*pgServer) Rules() serverRules { return serverRules{} }
