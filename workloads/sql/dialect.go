package sql

import (
	"cmp"

	"interleave/internal/base/registry"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/exec"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/frontend"
	"interleave/internal/sql/innodb"
	"interleave/internal/sql/postgres"
	"interleave/internal/sql/sqlite"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Dialect describes a SQL system. Its fields are the rules of transaction control. The built-in dialects Postgres,
// InnoDB and SQLite also have their own rules for syntax, types and plans; any other Dialect uses PostgreSQL's.
type Dialect struct {
	Name string
	// KeepsTransaction makes an error roll back only its statement. Otherwise all statements fail until
	// the transaction is rolled back, entirely or to a savepoint.
	KeepsTransaction bool
	// ReadsFirst makes an update test its condition before it locks a row. Otherwise a lookup by key
	// locks the row as it reads it.
	ReadsFirst bool
	// LocksRanges makes a locking statement lock every record that it reads, and the gaps between them.
	// Otherwise it locks only the rows that match.
	LocksRanges bool
	// SetsNext makes SET TRANSACTION outside a transaction apply to the next one, and SET SESSION
	// TRANSACTION to all later ones.
	SetsNext bool
	// CommitsLock makes a commit lock the whole database. If it cannot, the transaction stays open.
	CommitsLock bool
	// Refuses makes BEGIN inside a transaction an error, and likewise COMMIT and ROLLBACK outside one.
	// BeginCommits makes such a BEGIN commit the open transaction, and ignores SAVEPOINT outside one.
	// With neither, the session continues, as PostgreSQL does after a warning.
	Refuses, BeginCommits bool
	// SaveBegins makes SAVEPOINT outside a transaction begin one, which commits when it is released.
	SaveBegins bool
	// CountsTruth displays true as 1 and false as 0, as systems without a boolean type do.
	CountsTruth bool

	builtin frontend.Dialect // nil in a dialect that the caller has defined
}

var (
	// Postgres is the dialect of PostgreSQL.
	Postgres = &Dialect{Name: "postgres", builtin: postgres.Dialect{}}

	// InnoDB is the dialect of MySQL and MariaDB. Errors have the servers' numbers.
	InnoDB = &Dialect{
		Name: "innodb", KeepsTransaction: true, LocksRanges: true, SetsNext: true, BeginCommits: true, CountsTruth: true,
		builtin: innodb.Dialect{},
	}

	// SQLite is the dialect of SQLite. Errors have the names of its result codes.
	SQLite = &Dialect{
		Name: "sqlite", KeepsTransaction: true, CommitsLock: true, Refuses: true, SaveBegins: true, CountsTruth: true,
		builtin: sqlite.Dialect{},
	}
)

// DialectOf returns the dialect of the system that a protocol models, or Postgres if it models none.
func DialectOf(protocol string) *Dialect { return cmp.Or(modelledBy(protocol), Postgres) }

// modelledBy returns the dialect of the system that a built-in protocol models, or nil.
func modelledBy(protocol string) *Dialect {
	for _, d := range []*Dialect{SQLite, InnoDB, Postgres} {
		if registry.Is(registry.Protocol, protocol, d.Name) {
			return d
		}
	}
	return nil
}

// serverOf returns the implementation of the system that p models. It returns nil if there is none, or if
// p is nil.
func serverOf(p *txnproto.Protocol) frontend.Dialect {
	if p == nil {
		return nil
	}
	if d := modelledBy(p.Name); d != nil {
		return d.builtin
	}
	return nil
}

// Stricter returns the ways to begin a transaction above the default isolation level. It returns nil
// unless the protocol is named after the dialect's system.
func (d *Dialect) Stricter(protocol string) []Beginning {
	if protocol != d.Name {
		return nil
	}
	return d.implementation().StricterBeginnings()
}

// Text returns a value as the system's client displays it.
func (d *Dialect) Text(v Value) string { return value.Display(v, d.CountsTruth) }

// Lacks returns the caveats of a statement and its schema, one per line. They name the features that the real system
// lacks, and those that the simulator accepts but does not model. It returns "" if there are none.
func (d *Dialect) Lacks(s *Statement) string {
	return frontend.StatementCaveats(d.implementation(), s.compiled())
}

// implementation returns the engine's view of d. A nil dialect is Postgres.
func (d *Dialect) implementation() frontend.Dialect {
	switch d {
	case nil:
		return Postgres.builtin
	case Postgres, InnoDB, SQLite:
		return d.builtin
	}
	c := &customDialect{name: d.Name, semantics: *postgres.Dialect{}.Semantics()}
	c.semantics.PrintsBooleansAsIntegers = d.CountsTruth
	c.rules.Errors = exec.RulesOf(d.builtin).Errors // a copy of a built-in dialect keeps its error codes
	return c
}

func (d *Dialect) options() exec.SessionOptions {
	return exec.SessionOptions{
		KeepsTransaction: d.KeepsTransaction, ReadsFirst: d.ReadsFirst, LocksRanges: d.LocksRanges, SetsNext: d.SetsNext,
		CommitsLock: d.CommitsLock, Refuses: d.Refuses, BeginCommits: d.BeginCommits, SaveBegins: d.SaveBegins,
	}
}

// customDialect implements a Dialect that the caller has defined. It compiles statements as PostgreSQL does, but has
// none of PostgreSQL's execution rules.
type customDialect struct {
	postgres.Dialect
	name      string
	semantics expr.Semantics
	rules     exec.Rules
}

func (c *customDialect) Identity() diag.Target {
	return diag.Target{Name: c.name, System: diag.Postgres}
}

func (c *customDialect) Semantics() *expr.Semantics { return &c.semantics }

func (c *customDialect) ExecutionRules() *exec.Rules { return &c.rules }

// Engine returns InnoDB's engine if the dialect locks ranges.
func (c *customDialect) Engine(x *exec.Executor) exec.Engine {
	if x.Run.Session.Options.LocksRanges {
		return innodb.Dialect{}.Engine(x)
	}
	return c.Dialect.Engine(x)
}
