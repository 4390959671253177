package sql

import (
	"cmp"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/frontend"
)

// Database holds a schema and its initial rows, which are the rows before a run. The zero value is an empty
// PostgreSQL database.
type Database struct {
	state *frontend.Database // created on first use
}

func (d *Database) engine() *frontend.Database {
	if d.state == nil {
		d.state = frontend.NewDatabase(Postgres.engine)
	}
	return d.state
}

// SetDialect names the system that the schema and the statements are written for. It selects their syntax
// and column types, so it must precede Exec and Prepare. The default is Postgres.
func (d *Database) SetDialect(dialect *Dialect) { d.engine().SetDialect(dialect.implementation()) }

// SetStart sets the time at which the schema is loaded and the run starts. Call it before Exec. The
// zero time selects DefaultStart.
func (d *Database) SetStart(at time.Time) { d.engine().SetStart(at) }

// SetClock makes now() and the other clock functions follow the virtual time since the start.
func (d *Database) SetClock(elapsed func() time.Duration) { d.engine().SetClock(elapsed) }

// Exec runs the statements of a schema, such as CREATE TABLE and INSERT, on the initial rows, and returns their
// results. It stops at the first error, which includes its position in the file. After an unsupported feature it
// continues, so that it can report all such features; see Refusals. variable gives the value of :name.
func (d *Database) Exec(file string, t Source, variable func(string) (Value, bool)) ([]Answer, error) {
	var refused Refusals
	all, err := refused.Exec(d, file, t, variable)
	return all, cmp.Or(err, refused.Err())
}

// FinishSchema applies a dialect's rules to the complete schema: postponed foreign keys take effect,
// and InnoDB indexes every foreign key and cannot defer one.
// Statements prepared earlier do not use the new indexes.
func (d *Database) FinishSchema(dialect *Dialect) (err *Error) {
	return d.engine().FinishSchema(dialect.implementation())
}

// ReadDumpHeader records which server the comments at the start of a dump file name, so that Params can select that
// server. Call it if the file is passed to Exec in pieces instead of as a whole.
func (d *Database) ReadDumpHeader(text string) { d.engine().ReadDumpHeader(text) }

// Params returns params with the settings added that the SQL seen so far implies for protocol p: SQLite's journal
// mode, and whether InnoDB's server is MySQL or MariaDB.
func (d *Database) Params(p *txnproto.Protocol, params txnproto.Params) txnproto.Params {
	return d.engine().SelectParams(p, params, serverOf(p))
}

// SetProtocol names the protocol that the sessions will run under. Call it after the schema has been
// loaded. Under postgres, statements then read and lock as that system's executor does.
func (d *Database) SetProtocol(p *txnproto.Protocol, params txnproto.Params) {
	d.engine().SetProtocol(p, params, serverOf(p))
}

// Server returns a text that names the simulated server, such as MariaDB, and says how to select another. It returns
// nil if the protocol given to SetProtocol has no choice of servers.
func (d *Database) Server() message.Message { return d.engine().DescribeServer() }

// Prepare compiles one statement against the current schema. An error includes its position in the text.
func (d *Database) Prepare(t Source) (s *Statement, err *Error) {
	return d.engine().Prepare(t)
}

// NewSession returns a PostgreSQL session outside any transaction. rand, if not nil, is the stream that
// random() draws from.
func (d *Database) NewSession(rand *rng.Stream) Session {
	return Session{Dialect: Postgres, db: d.engine(), state: d.engine().NewSession(rand)}
}

// InitialKeys returns an upper bound on the keys of the initial rows.
func (d *Database) InitialKeys() uint64 { return d.engine().InitialKeys() }

// InitialRows counts the initial rows and index entries, without reading them.
func (d *Database) InitialRows() int64 { return d.engine().InitialRows() }

// Initial returns the value that represents an initial row in a store. REQUIRES: the row exists.
func (d *Database) Initial(k txnproto.Key) txnproto.Value { return d.engine().Initial(k) }

// From returns the first key at or after k that has an initial row, and false if there is none.
func (d *Database) From(k txnproto.Key) (txnproto.Key, bool) { return d.engine().From(k) }

// KeyName returns the display name of a row, index entry or named lock, such as accounts(17).
func (d *Database) KeyName(k txnproto.Key) string { return d.engine().KeyName(k) }

// AppendRow appends the contents of key k with value v, as one line of text: the columns of a row,
// separated by commas, or the number that an index entry holds.
func (d *Database) AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte {
	return d.engine().AppendRow(b, k, v)
}

// Final returns a read-only store of the final state of a run.
func (d *Database) Final(v txnproto.View) Store { return d.engine().Final(v) }

// Tables reads all tables from a store, in order of creation.
func (d *Database) Tables(store Store) []Table { return d.engine().ReadTables(store) }

// Start reads the initial rows of all tables.
func (d *Database) Start() []Table { return d.Tables(&d.engine().Rows) }

// AskStart runs a query on the initial rows, with the same higher row limit as Audit.
func (d *Database) AskStart(s *Statement, variable func(string) (Value, bool)) Answer {
	return d.Audit(&d.engine().Rows, s, variable)
}

// Audit runs a query outside the simulated transactions, with a higher limit on the rows that it examines.
func (d *Database) Audit(state Store, s *Statement, variable func(string) (Value, bool)) Answer {
	return d.engine().Audit(state, s, variable)
}

// CheckConstraints returns the first violation of a not-null, check, unique or foreign-key
// constraint that a run has introduced, or nil. It reads only the rows that the run wrote, and
// the child tables of removed parents.
func (d *Database) CheckConstraints(final txnproto.View) (err *Error) {
	return d.engine().CheckConstraints(final)
}

// UpdatedWithoutChange reports whether an update has assigned a row the values that it already had.
// InnoDB writes no version then, so the history shows only a read.
func (d *Database) UpdatedWithoutChange(k txnproto.Key) bool {
	return d.engine().UpdatedWithoutChange(k)
}

// AccessPaths returns the access paths used since SetProtocol, in order of first use.
func (d *Database) AccessPaths() []AccessPath { return d.engine().AccessPaths() }

// RuntimeCaveats returns the caveats that depend on the server or the isolation level, and so appear
// only when a statement runs.
func (d *Database) RuntimeCaveats() []string { return d.engine().RuntimeCaveats() }

// PlanCaveats returns the caveats of the OtherPlans that matter to a long run with the given number of clients.
func (d *Database) PlanCaveats(clients int) []message.Message { return d.engine().PlanCaveats(clients) }

// OtherPlans returns the alternative query plans that could have changed the results of the statements run so far.
func (d *Database) OtherPlans() []OtherPlan { return d.engine().OtherPlans() }

// UsePlan makes the statements follow one of the OtherPlans of an earlier simulation of the same
// script. Call it after SetProtocol.
func (d *Database) UsePlan(p OtherPlan) { d.engine().UsePlan(p) }

// NextPlan returns the next variant of the plan given to UsePlan, such as another lock order or index. It returns
// false if the simulation has found no further variant.
func (d *Database) NextPlan() (OtherPlan, bool) { return d.engine().NextPlan() }
