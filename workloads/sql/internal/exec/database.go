package exec

import (
	"slices"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Database is the state that all sessions of a database share.
type Database struct {
	*catalog.Catalog
	Clock   expr.Clock
	Journal journal
	Locks   namedLocks

	defaultDialect Dialect // the dialect of new sessions
	SchemaDialect  Dialect

	// These fields describe the protocol. Connect sets them.
	Protocol        *txnproto.Protocol
	Params          txnproto.Params
	protocolDialect Dialect        // nil unless the protocol models a SQL system
	ProtocolRules   *Rules         // the rules of protocolDialect; never nil
	Server          ProtocolServer // may be nil

	Caveats   []string       // see RuntimeCaveats
	unchanged []txnproto.Key // see UpdatedWithoutChange
	accesses  accessLog
	Plans     planLog

	idle []*Executor // executors that can be reused
}

// NewDatabase returns an empty database whose sessions start in the given dialect.
func NewDatabase(dialect Dialect) *Database {
	d := &Database{Catalog: new(catalog.Catalog), defaultDialect: dialect, SchemaDialect: dialect, ProtocolRules: RulesOf(nil)}
	d.NewEnv = func() expr.Env { return d.constraintExecutor().Run.env }
	return d
}

// Connect sets the protocol that sessions run under. dialect belongs to the SQL system that the protocol models, and
// is nil if it models none.
func (d *Database) Connect(p *txnproto.Protocol, params txnproto.Params, dialect Dialect) {
	d.Protocol, d.Params, d.protocolDialect, d.ProtocolRules = p, params, dialect, RulesOf(dialect)
	if dialect == nil {
		d.Server = nil
	} else {
		d.Server = dialect.Connect(d)
	}
}

// PlanCaveat returns the caveat on tables that the server may scan sequentially, or "".
func (d *Database) PlanCaveat() message.Message {
	if d.Server == nil {
		return nil
	}
	return d.Server.ScanCaveat()
}

// journal is SQLite's journal mode, as set by PRAGMA journal_mode. It is a parameter of the protocol, so it
// cannot change once transactions have run.
type journal struct {
	Mode    string // "delete" or "wal", or "" if not set
	Applied bool   // the pragma has run
}

// SetStart sets the time at which the schema is loaded and the run starts. Call it before Exec. The
// zero time selects DefaultStart.
func (d *Database) SetStart(at time.Time) { d.Clock.Start = at }

// SetClock makes now() and the other clock functions follow the virtual time since the start.
func (d *Database) SetClock(elapsed func() time.Duration) { d.Clock.Elapsed = elapsed }

// KeyName returns the display name of a row, index entry or named lock, such as accounts(17).
func (d *Database) KeyName(k txnproto.Key) string {
	name, ok := d.Locks.name(k)
	if !ok {
		name = d.RowName(k)
	}
	return input.Printable(name)
}

// Audit runs a query outside the simulated transactions. Such a query runs only once, so it has a higher limit on the
// rows that it examines.
func (d *Database) Audit(state rowstore.Store, s *Statement, variable func(string) (value.Value, bool)) Answer {
	x := d.NewSession(nil)
	x.RowLimit = rowstore.MaxAudited
	return x.Run(state, s, variable)
}

// constraintExecutor returns an executor for evaluating constraints outside the simulated transactions.
func (d *Database) constraintExecutor() *Executor {
	s := d.NewSession(nil)
	s.RowLimit = rowstore.MaxAudited
	x := new(Executor)
	x.start(&s, &d.Rows, nil, nil)
	return x
}

// RuntimeCaveats returns the caveats that depend on the server or the isolation level, and so appear
// only when a statement runs.
func (d *Database) RuntimeCaveats() []string { return d.Caveats }

// maxUnchanged bounds the log of updates that changed nothing, which only session scripts read.
const maxUnchanged = 10_000

// UpdatedWithoutChange reports whether an update has assigned a row the values that it already had.
// InnoDB writes no version then, so the history shows only a read.
func (d *Database) UpdatedWithoutChange(k txnproto.Key) bool {
	return slices.Contains(d.unchanged, k)
}
