package sql

import (
	"cmp"

	"interleave/txnproto"
)

// execDatabase is the state that all sessions of a database share.
type execDatabase struct {
	*catalogDB
	clock   clock
	journal journal
	locks   namedLocks

	defaultDialect execDialect // of new sessions
	schemaDialect  execDialect

	// These describe the protocol. See connect.
	protocol        *txnproto.Protocol
	params          txnproto.Params
	protocolDialect execDialect    // nil unless the protocol models a SQL system
	protocolRules   *execRules     // of that dialect; never nil
	server          protocolServer // may be nil

	caveats   []string       // see RuntimeCaveats
	unchanged []txnproto.Key // see UpdatedWithoutChange
	accesses  accessLog
	plans     planLog

	idle []*executor // for reuse
}

// newExecDatabase returns an empty database whose sessions start in the given dialect.
func newExecDatabase(dialect execDialect) *execDatabase {
	d := &execDatabase{catalogDB: new(catalogDB), defaultDialect: dialect, schemaDialect: dialect, protocolRules: rulesOf(nil)}
	d.newEnv = func() evalEnv { return d.auditor().run.env }
	return d
}

// connect names the protocol that sessions run under. dialect is that of the system that the protocol
// models, or nil.
func (d *execDatabase) connect(p *txnproto.Protocol, params txnproto.Params, dialect execDialect) {
	d.protocol, d.params, d.protocolDialect, d.protocolRules = p, params, dialect, rulesOf(dialect)
	if dialect == nil {
		d.server = nil
	} else {
		d.server = dialect.Connect(d)
	}
}

// PlanCaveat returns the caveat on tables that the server may scan sequentially, or "".
func (d *execDatabase) PlanCaveat() string {
	if d.server == nil {
		return ""
	}
	return d.server.ScanCaveat()
}

// execDialect is the role of a dialect in execution.
type execDialect interface {
	Identity() dialectID
	Semantics() *semantics
	ExecutionRules() *execRules
	// Connect is called when d's protocol is the model of the dialect's own system. It returns the state
	// that the engines of all sessions share, or nil if they need none.
	Connect(d *execDatabase) protocolServer
	// Engine returns the engine for the statement that x is about to run, or nil if the dialect has none
	// for it.
	Engine(x *executor) engine
}

// protocolServer is the state of a simulated server: its parameters, and what it has observed in a run.
type protocolServer interface {
	Rules() serverRules
	// ScanCaveat names the tables for which a sequential scan could change the results, or returns "".
	ScanCaveat() string
}

// execRules describes how a dialect runs statements and reports errors.
type execRules struct {
	// Errors maps SQLSTATEs to the system's own errors. An empty text keeps the original one.
	Errors map[Code]Error
	// ConvertsImplicitly means that the server accepts much that PostgreSQL's rules for types and names
	// reject. Such an error therefore becomes a refusal.
	ConvertsImplicitly bool

	// BeginSetsLevel means that the server accepts BEGIN ISOLATION LEVEL.
	BeginSetsLevel bool
	// TransactionalSettings makes a rollback undo SET.
	TransactionalSettings bool
	// ReadOnlySharesLocks allows shared row locks in a read-only transaction.
	ReadOnlySharesLocks bool

	// ActsOnEachRow runs a referential action after each row, not at the end of the statement.
	ActsOnEachRow bool
	// RechecksOwnRows checks an update's unchanged foreign keys if the transaction wrote the old row
	// version. Otherwise they are checked if the primary key changes.
	RechecksOwnRows bool
	// WeakensKeyLocks takes FOR NO KEY UPDATE if an update assigns a referenced key its current value.
	WeakensKeyLocks bool
	// UpsertsRowOnce makes it an error for ON CONFLICT DO UPDATE to affect a row twice.
	UpsertsRowOnce bool
	// UnionKeepsLast makes UNION return the last of several equal rows, not the first.
	UnionKeepsLast bool

	// JournalModes means that PRAGMA journal_mode selects the locking protocol.
	JournalModes bool
	// NamedLocks means that the system's protocol has table locks and advisory locks.
	NamedLocks bool
	// TimeoutSettings means that the system's protocol has the parameters lock_timeout and deadlock_timeout.
	TimeoutSettings bool
}

var noRules execRules

// rulesOf returns the rules of a dialect, which may be nil.
func rulesOf(d execDialect) *execRules {
	if d == nil {
		return &noRules
	}
	return d.ExecutionRules()
}

// translate returns an error, which may be nil, as the dialect's system reports it.
func translate(d execDialect, err *Error) *Error {
	if err == nil {
		return nil
	}
	rules := d.ExecutionRules()
	own, ok := rules.Errors[err.Code]
	if !ok && rules.ConvertsImplicitly && err.Code.dependsOnTyping() {
		return d.Identity().uncertain(err)
	}
	if !ok {
		return err
	}
	own.Text, own.At = cmp.Or(own.Text, err.Text), err.At
	return &own
}
