package exec

import (
	"interleave/internal/sql/diag"
	"interleave/internal/sql/innodbserver"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// StatementHeader is what a client can see of a prepared statement.
type StatementHeader struct {
	diag.Source
	Verb Verb
	// Level is what begin or set transaction asks for; DefaultLevel: nothing.
	Level txnproto.Level
	// Mode is what MySQL or SQLite say in it and PostgreSQL does not know: immediate in begin
	// immediate.
	Mode string
}

// Statement is a prepared statement. It can run any number of times, in any session.
type Statement struct {
	StatementHeader
	// Columns are the names of the columns of its result; nil: it has none.
	Columns []string

	Tag        string // of the answer, "INSERT 0"
	Query      *plan.Query
	Write      *plan.Write
	Command    func(x *Executor) // of what concerns the session alone
	ReadOnly   *bool             // what begin or set transaction says of it
	Savepoint  string            // of a savepoint
	Row        []value.Value     // the result of a pragma
	Autocommit *bool             // what SET autocommit says
	Define     func()            // runs DDL
	NamedLock  string            // LOCK TABLE, or the advisory lock function that it calls

	plan.Info
	Deviations []diag.Deviation
	Assumed    innodbserver.Assumed
}

// Verb is what a statement does to its transaction.
type Verb uint8

// The verbs.
const (
	Works       Verb = iota // reads or writes
	Begins                  // begin, start transaction
	Commits                 // commit, end
	RollsBack               // rollback
	SetsLevel               // set transaction
	Saves                   // savepoint
	Releases                // release
	RollsBackTo             // rollback to
	Sets                    // set: it concerns the session alone
	Defines                 // create, alter, drop
)

// Answer is what a statement has come to.
type Answer struct {
	// Rows are those of its result, with a value for each of Statement.Columns.
	Rows [][]value.Value
	Tag  string // "UPDATE 1", as psql shows it
	Err  *diag.Error
	// Ends says that the transaction is over with the statement: the caller now commits it, or
	// rolls it back.
	Ends End
}

// End is how a transaction is to end.
type End uint8

// The ends.
const (
	GoesOn End = iota
	Commit
	Rollback
)

// OnlyReads reports whether the statement writes nothing and locks nothing.
func (s *Statement) OnlyReads() bool {
	return !s.writes() && s.Define == nil && !s.LocksRows
}

func (s *Statement) writes() bool { return s.Write != nil || s.Modifying != nil }

// ConcernsSession reports whether a statement does not look at the store.
func (v Verb) ConcernsSession() bool { return v == Begins || v == SetsLevel || v == Sets }

// databaseLocks are what begin immediate and begin exclusive lock, as SQLite has them.
var databaseLocks = map[string]txnproto.DatabaseLock{
	"immediate": txnproto.DatabaseToWrite, "exclusive": txnproto.DatabaseAlone,
}

// TakesSnapshot reports whether the statement begins a transaction with its snapshot. It wants to be
// run in a store, too.
func (s *Statement) TakesSnapshot() bool { return s.Mode == "snapshot" }

// LocksDatabase reports whether the statement begins a transaction with a lock. It wants to be run
// in a store, then.
func (s *Statement) LocksDatabase() bool {
	return databaseLocks[s.Mode] != txnproto.DatabaseAsNeeded
}

// LockOrder returns the ORDER BY keys that would make a query, UPDATE or DELETE lock its rows in the
// same order under every plan, and the lock mode of a write. It returns "" if the statement needs no
// such keys, or its table has none. quote writes an identifier as SQL.
func (s *Statement) LockOrder(quote func(name string) string) (keys string, mode txnproto.Strength) {
	switch m := s.Write; {
	case s.Query != nil && s.Query.UnorderedLocks:
		return s.Query.LockOrder(quote), 0
	case m != nil && m.Query != nil && m.Query.IsWriteSearch && m.Query.UnorderedLocks:
		return m.Query.LockOrder(quote), m.Query.Locks[0].Strength
	default:
		return "", 0
	}
}

func ConcurrentDDL(s *Statement) *diag.Error {
	return diag.Errorf(diag.NotSupported, "concurrent DDL (%s) is not supported: move it to the schema or setup statements", s.Tag)
}

// commentRefusal refuses a statement that was prepared with a comment that the server ignores.
func (d *Database) commentRefusal(s *Statement) *diag.Error {
	if comment := s.Assumed.IgnoredBy(d.Protocol, d.Params); comment != "" {
		return diag.Refusal(-1, "in a workload, "+comment+",")
	}
	return nil
}
