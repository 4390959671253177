package sql

import (
	"cmp"

	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/frontend"
	"interleave/workloads/sql/internal/innodb"
	"interleave/workloads/sql/internal/postgres"
	"interleave/workloads/sql/internal/sqlite"
	"interleave/workloads/sql/internal/value"
)

// Dialect is a SQL system: Postgres, InnoDB or SQLite. It has that system's rules for syntax, types, plans and
// transaction control.
type Dialect struct {
	Name string
	exec.SessionOptions

	engine frontend.Dialect
}

var (
	// Postgres is the dialect of PostgreSQL.
	Postgres = &Dialect{Name: "postgres", engine: postgres.Dialect{}}

	// InnoDB is the dialect of MySQL and MariaDB. Errors have the servers' numbers.
	InnoDB = &Dialect{
		Name: "innodb", engine: innodb.Dialect{},
		SessionOptions: exec.SessionOptions{KeepsTransaction: true, LocksRanges: true, SetsNext: true, BeginCommits: true},
	}

	// SQLite is the dialect of SQLite. Errors have the names of its result codes.
	SQLite = &Dialect{
		Name: "sqlite", engine: sqlite.Dialect{},
		SessionOptions: exec.SessionOptions{KeepsTransaction: true, CommitsLock: true, Refuses: true, SaveBegins: true},
	}
)

// DialectOf returns the dialect of the system that a protocol models, or Postgres if it models none.
func DialectOf(protocol string) *Dialect { return cmp.Or(modelledBy(protocol), Postgres) }

// modelledBy returns the dialect of the system that a built-in protocol or its copy models, or nil.
func modelledBy(protocol string) *Dialect {
	for _, d := range []*Dialect{SQLite, InnoDB, Postgres} {
		if txnproto.OriginalOf(protocol) == d.Name {
			return d
		}
	}
	return nil
}

// implementation returns the engine's view of d. A nil dialect is Postgres.
func (d *Dialect) implementation() frontend.Dialect { return cmp.Or(d, Postgres).engine }

// serverOf returns the implementation of the system that p models. It returns nil if there is none, or if
// p is nil.
func serverOf(p *txnproto.Protocol) frontend.Dialect {
	if p == nil {
		return nil
	}
	if d := modelledBy(p.Name); d != nil {
		return d.engine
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
func (d *Dialect) Text(v Value) string {
	return value.Display(v, d.engine.Semantics().PrintsBooleansAsIntegers)
}

// Lacks returns the caveats of a statement and its schema. They name the features that the real system lacks,
// and those that the simulator accepts but does not model.
func (d *Dialect) Lacks(s *Statement) []message.Message {
	return frontend.StatementCaveats(d.implementation(), s)
}

// implementation returns the engine's view of d. A nil dialect is Postgres.
