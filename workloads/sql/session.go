package sql

import (
	"cmp"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/frontend"
)

// Session is the state of one connection. It is a value: assigning an earlier copy returns the session to that state.
// This is how a transaction is retried, or run in advance to predict its keys.
type Session struct {
	Dialect *Dialect
	// LastInsertID is the value of last_insert_id() and last_insert_rowid().
	LastInsertID int64

	db    *frontend.Database
	state exec.Session
}

// current returns the state, with any changes that the caller has made to the exported fields.
func (s *Session) current() *exec.Session {
	d := cmp.Or(s.Dialect, Postgres)
	s.state.Dialect, s.state.Options, s.state.LastInsertID = d.implementation(), d.SessionOptions, s.LastInsertID
	return &s.state
}

// export copies LastInsertID from the internal state to the exported field. Callers defer it, because the store may
// unwind a statement with a panic.
func (s *Session) export() { s.LastInsertID = s.state.LastInsertID }

// Run runs one statement. store is the session's open transaction or, if it has none, a new transaction
// for this statement alone. It is not used if st.Verb.ConcernsSession(). variable gives the value of a
// script's :name, and may be nil.
//
// If the protocol aborts the store's transaction, as most do on a deadlock, Run does not return. The caller
// then reports the abort with Aborted.
func (s *Session) Run(store Store, st *Statement, variable func(string) (Value, bool)) Answer {
	defer s.export()
	return s.current().Run(store, st, variable)
}

// Ask prepares a statement and runs it, as a server does with a statement that it receives as text. The
// statement is nil if it could not be prepared.
func (s *Session) Ask(store Store, text Source, variable func(string) (Value, bool)) (*Statement, Answer) {
	defer s.export()
	return s.db.Ask(s.current(), store, text, variable)
}

// Aborted tells the session that the protocol has aborted its transaction during a statement. It returns
// the error that the client sees.
func (s *Session) Aborted(r txnproto.AbortReason) *Error { return s.current().Aborted(r) }

// Lost is like Aborted, but for an interactive client, which must end its transaction block itself. In a dialect
// where an error aborts the transaction, an open block stays open, in the failed state, until the client rolls it
// back.
func (s *Session) Lost(r txnproto.AbortReason) *Error { return s.current().Lost(r) }

// Level returns the isolation level that the session requests for its transaction. first is the transaction's first
// statement, or nil if the transaction begins with think time.
func (s *Session) Level(first *Statement) txnproto.Level { return s.current().Level(first) }

// Open reports whether the session is in a transaction block.
func (s *Session) Open() bool { return s.state.Open() }

// HoldsSnapshot reports whether the session, between two statements, keeps a server from removing dead rows.
func (s *Session) HoldsSnapshot() bool { return s.current().HoldsSnapshot() }

// Failed reports whether an error has aborted the transaction, and the client has not yet rolled it back.
func (s *Session) Failed() bool { return s.state.Failed() }

// Revivable reports whether a failed transaction can continue from a savepoint.
func (s *Session) Revivable() bool { return s.state.Revivable() }

// OnlyReads reports whether the open transaction was declared READ ONLY.
func (s *Session) OnlyReads() bool { return s.state.OnlyReads() }

// Autocommit reports whether a statement outside a transaction block commits by itself.
func (s *Session) Autocommit() bool { return s.state.Autocommit() }

// Seed sets the stream that random() draws from.
func (s *Session) Seed(rand rng.Stream) { s.state.Seed(rand) }

// FreezeClock fixes the time that the session reads. Some protocols run a transaction once in advance, to predict its
// keys, and both runs must read the same time.
func (s *Session) FreezeClock(elapsed time.Duration) { s.state.FreezeClock(elapsed) }
