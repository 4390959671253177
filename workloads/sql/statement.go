package sql

import (
	"interleave/internal/sql/exec"
	"interleave/txnproto"
)

// Statement is a prepared statement. It can run any number of times, in any session of its database.
type Statement struct {
	Source
	Verb Verb
	// Level is the isolation level that BEGIN or SET TRANSACTION requests, or DefaultLevel.
	Level txnproto.Level
	// Mode is a MySQL or SQLite modifier that PostgreSQL lacks, such as "immediate" in BEGIN IMMEDIATE.
	Mode string
	// Columns are the names of the result columns, or nil if there is no result.
	Columns []string

	prepared *exec.Statement // nil if the caller built the Statement without preparing it
}

// publish returns the public form of a statement, which may be nil.
func publish(st *exec.Statement) *Statement {
	if st == nil {
		return nil
	}
	return &Statement{Source: st.Source, Verb: st.Verb, Level: st.Level, Mode: st.Mode, Columns: st.Columns, prepared: st}
}

// compiled returns the engine's form of s, with any changes that the caller has made to the exported
// fields. s may be nil.
func (s *Statement) compiled() *exec.Statement {
	if s == nil {
		return nil
	}
	header := exec.StatementHeader{Source: s.Source, Verb: s.Verb, Level: s.Level, Mode: s.Mode}
	if s.prepared != nil && s.prepared.StatementHeader == header {
		return s.prepared
	}
	changed := new(exec.Statement)
	if s.prepared != nil {
		*changed = *s.prepared
	}
	changed.StatementHeader = header
	return changed
}

// OnlyReads reports whether the statement writes nothing and locks nothing.
func (s *Statement) OnlyReads() bool { return s.compiled().OnlyReads() }

// KeysAreKnown reports whether the statement's parameters determine the keys that it accesses, whatever the rows contain.
func (s *Statement) KeysAreKnown() bool { return s.compiled().KeysAreKnown() }

// TakesSnapshot reports whether the statement is START TRANSACTION WITH CONSISTENT SNAPSHOT. Unlike a
// plain BEGIN, it needs a store.
func (s *Statement) TakesSnapshot() bool { return s.compiled().TakesSnapshot() }

// LocksDatabase reports whether the statement is BEGIN IMMEDIATE or BEGIN EXCLUSIVE. Unlike a plain BEGIN,
// it needs a store.
func (s *Statement) LocksDatabase() bool { return s.compiled().LocksDatabase() }

// TakesNamedLock reports whether the statement is LOCK TABLE or takes an advisory lock. Only the
// protocol postgres runs these.
func (s *Statement) TakesNamedLock() bool { return s.compiled().TakesNamedLock() }

// LockOrder returns the ORDER BY keys that would make a query, UPDATE or DELETE lock its rows in the same order under
// every plan. For a write, it also returns the lock mode. keys is "" if the order is already fixed, or if a table has
// no unique key to sort by. quote formats an identifier as SQL.
func (s *Statement) LockOrder(quote func(name string) string) (keys string, mode txnproto.Strength) {
	return s.compiled().LockOrder(quote)
}
