package exec

import (
	"cmp"
	"strings"

	"interleave/internal/base/message"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/sqltext"
)

// Dialect is what the executor needs from a SQL dialect.
type Dialect interface {
	// Identity, Semantics and ExecutionRules describe the dialect, and return the same on every call.
	Identity() diag.Target
	Semantics() *expr.Semantics
	ExecutionRules() *Rules
	// Connect is called if d's protocol models this dialect's database system. It returns the state that the engines
	// of all sessions share, or nil if they need none.
	Connect(d *Database) ProtocolServer
	// Engine returns the engine for the statement that x is about to run, or nil if the dialect has none
	// for it.
	Engine(x *Executor) Engine
}

// ProtocolServer is the state of a simulated server: its parameters, and what it has observed in a run.
type ProtocolServer interface {
	// Rules describes how the server evaluates expressions.
	Rules() expr.ServerRules
	// ScanCaveat names the tables for which a sequential scan could change the results, or returns nil.
	ScanCaveat() message.Message
}

// Rules describes how a dialect runs statements and reports errors.
type Rules struct {
	// Errors maps SQLSTATEs to the system's own errors. An entry with an empty Text keeps the original message.
	Errors map[diag.Code]diag.Error
	// ConvertsImplicitly means that the server accepts many statements that PostgreSQL's rules for types and names
	// reject. A statement that breaks those rules is therefore reported as unsupported, not as invalid.
	ConvertsImplicitly bool

	// BeginSetsLevel means that the server accepts BEGIN ISOLATION LEVEL.
	BeginSetsLevel bool
	// TransactionalSettings makes a rollback undo SET.
	TransactionalSettings bool
	// ReadOnlySharesLocks allows shared row locks in a read-only transaction.
	ReadOnlySharesLocks bool

	// ActsOnEachRow runs a referential action after each row, not at the end of the statement.
	ActsOnEachRow bool
	// RechecksOwnRows decides when an update checks the foreign keys whose columns it has not changed. If set, it
	// checks them when the same transaction wrote the old row version. If not, when the primary key changes.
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

var noRules Rules

// RulesOf returns the rules of a dialect, which may be nil.
func RulesOf(d Dialect) *Rules {
	if d == nil {
		return &noRules
	}
	return d.ExecutionRules()
}

// Translate converts an error to the code and text that the dialect's system reports. err may be nil.
func Translate(d Dialect, err *diag.Error) *diag.Error {
	if err == nil {
		return nil
	}
	rules := d.ExecutionRules()
	own, ok := rules.Errors[err.Code]
	if !ok && rules.ConvertsImplicitly && diag.DependsOnTyping(err.Code) {
		return d.Identity().RefuseConversion(err)
	}
	if !ok {
		return err
	}
	own.Text, own.At = cmp.Or(own.Text, err.Text), err.At
	return &own
}

// PrepareError adapts an error from statement preparation, which follows PostgreSQL's rules, to the dialect. If the
// dialect's server may accept the statement, the result reports it as unsupported instead of invalid.
func PrepareError(dialect Dialect, t diag.Source, err *diag.Error) *diag.Error {
	if !dialect.ExecutionRules().ConvertsImplicitly {
		return err
	}
	d := dialect.Identity()
	o, word := sqltext.OutlineOf(t.Text), diag.WordAt(t.Text, err.At)
	switch {
	case diag.CauseOf(err) == diag.LockWithAggregate:
		return diag.Refusal(err.At, "a locking read with aggregates, GROUP BY or DISTINCT")
	case diag.CauseOf(err) == diag.MissingFrom:
		return &diag.Error{Code: diag.UndefinedColumn, Text: err.Text, At: err.At}
	case err.Code == diag.SyntaxError && (err.At != 0 || word == "" || !diag.IsWordByte(word[0])):
		// An error at the first word is excluded: it is an unknown command, which the server rejects too.
		if diag.CauseOf(err) == diag.Unparsed {
			return d.RefuseSyntax(err)
		}
		return d.RefuseConversion(err)
	case err.Code == diag.UndefinedColumn && strings.HasPrefix(word, `"`):
		return diag.Refusal(err.At, "a string in double quotes")
	case err.Code == diag.UndefinedColumn && o.Has("select") && o.Count(word) > 1: // the name may be an output alias
		return d.RefuseConversion(err)
	}
	return err
}
