package postgres

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/frontend"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Dialect implements frontend.Dialect for PostgreSQL.
type Dialect struct{}

var (
	semantics = expr.Semantics{
		SizedIntegers: true, RoundsIntegersAsNumeric: true,
		Fold:             value.FoldText,
		TransactionClock: true, ZonedClock: true,
	}
	planningRules = plan.Rules{
		HidesOwnWrites: true, BitmapOr: true, SemiJoins: true, SemiJoinsUnions: true,
		Union: plan.UnionRules{ColumnCountError: diag.SyntaxError, StrictTypes: true, RejectsLocking: true, RejectsSortExpressions: true},
	}
	schemaRules    = ddl.Rules{TruncateEvent: "truncate"}
	frontendRules  = frontend.Rules{Syntax: sqltext.PostgreSQL}
	executionRules = exec.Rules{
		BeginSetsLevel: true, TransactionalSettings: true,
		RechecksOwnRows: true, WeakensKeyLocks: true, UpsertsRowOnce: true,
		NamedLocks: true, TimeoutSettings: true,
	}
)

// Identity implements plan.Dialect.
func (Dialect) Identity() diag.Target { return diag.Target{Name: "postgres", System: diag.Postgres} }

// Semantics implements plan.Dialect.
func (Dialect) Semantics() *expr.Semantics { return &semantics }

// PlanningRules implements plan.Dialect.
func (Dialect) PlanningRules() *plan.Rules { return &planningRules }

// SchemaRules implements ddl.Dialect.
func (Dialect) SchemaRules() *ddl.Rules { return &schemaRules }

// FrontendRules implements frontend.Dialect.
func (Dialect) FrontendRules() *frontend.Rules { return &frontendRules }

// ExecutionRules implements exec.Dialect.
func (Dialect) ExecutionRules() *exec.Rules { return &executionRules }

// ResolveType reports false, because package catalog resolves PostgreSQL's types.
func (Dialect) ResolveType(*catalog.Resolver, catalog.TypeSpec) (value.Type, bool) {
	return value.Type{}, false
}

// IgnoresCase returns false, because no supported collation is case-insensitive.
func (Dialect) IgnoresCase(*diag.Reporter, string) bool { return false }

// OrderKeys keeps the indexes in the order in which they are declared.
func (Dialect) OrderKeys(_ *catalog.Table, elements []ddl.Element) []ddl.Element { return elements }

// DeclareCounters does nothing, because rows are numbered by sequences.
func (Dialect) DeclareCounters(*ddl.Compiler, *catalog.Table, *nodes.CreateStmt) {}

// DecodeDumpedRows does nothing, because pg_dump writes only literals.
func (Dialect) DecodeDumpedRows(*nodes.InsertStmt) {}

// FinishSchema does nothing.
func (Dialect) FinishSchema(*frontend.Database) {}

// StricterBeginnings returns the statements that begin a repeatable read and a serializable transaction.
func (Dialect) StricterBeginnings() []frontend.Beginning {
	return []frontend.Beginning{
		{Name: "repeatable read, with retry", Words: "begin isolation level repeatable read", Level: txnproto.RepeatableRead},
		{Name: "serializable, with retry", Words: "begin isolation level serializable", Level: txnproto.Serializable},
	}
}

// Connect reads the parameters of the protocol postgres. A second call keeps the row moves and lock requests that the
// server has recorded.
func (Dialect) Connect(d *exec.Database) exec.ProtocolServer {
	s, ok := d.Server.(*server)
	if !ok {
		s = &server{db: d}
	}
	s.serializable = d.Protocol.Promised(d.Params) == "serializable"
	s.sequential = d.Params.Choice("enable_indexscan") == "off"
	d.Plans.Adverse = d.Params.Choice("plan") == "adverse"
	return s
}

// Engine returns PostgreSQL's engine for the transactions of the protocol postgres. Other protocols
// use this dialect too, but with the generic engine.
func (Dialect) Engine(x *exec.Executor) exec.Engine {
	s, ok := x.Run.DB.Server.(*server)
	if !ok || !x.Run.Simulated {
		return nil
	}
	en := exec.ReuseEngine[engine](x)
	*en = engine{Generic: &x.Generic, server: s}
	return en
}

// server implements exec.ProtocolServer.
type server struct {
	db           *exec.Database
	serializable bool // serializable is the default isolation level
	sequential   bool // enable_indexscan is off by default
	moves        moves
	requests     lockRequests
}

func (*server) Rules() expr.ServerRules { return expr.ServerRules{} }
