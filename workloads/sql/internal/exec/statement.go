package exec

import (
	"interleave/txnproto"
	"interleave/workloads/sql/innodbserver"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// Statement is a prepared statement. It can run any number of times, in any session.
type Statement struct {
	diag.Source
	Verb Verb
	// Level is the isolation level that BEGIN or SET TRANSACTION requests, or DefaultLevel.
	Level txnproto.Level
	// Mode is a MySQL or SQLite modifier that PostgreSQL lacks, such as "immediate" in BEGIN IMMEDIATE.
	Mode string
	// Columns are the names of the result columns, or nil if there is no result.
	Columns []string

	Tag        string // the command tag without its row count, such as "INSERT 0"
	Query      *plan.Query
	Write      *plan.Write
	Command    func(x *Executor) // runs a statement that has no plan, such as SET
	ReadOnly   *bool             // the access mode that BEGIN or SET TRANSACTION specifies, or nil
	Savepoint  string            // the name of a savepoint
	Row        []value.Value     // the result of a pragma
	Autocommit *bool             // the value of SET autocommit, or nil
	Define     func()            // runs DDL
	NamedLock  string            // "LOCK TABLE", or the advisory lock function that the statement calls
	// SkipsLog is set if the statement lets a commit finish without a log write. It is a refusal wherever time is measured.
	SkipsLog *diag.Error

	plan.Info
	Deviations []diag.Deviation
	Assumed    innodbserver.Assumed
}

// Verb classifies a statement by its effect on the transaction.
type Verb uint8

// The verbs.
const (
	Works       Verb = iota // a query, a write, LOCK TABLE or SET CONSTRAINTS
	Begins                  // BEGIN, START TRANSACTION
	Commits                 // COMMIT, END
	RollsBack               // ROLLBACK
	SetsLevel               // SET TRANSACTION
	Saves                   // SAVEPOINT
	Releases                // RELEASE
	RollsBackTo             // ROLLBACK TO
	Sets                    // SET, and other statements that affect only the session
	Defines                 // CREATE, ALTER, DROP
)

// Answer is the result of a statement.
type Answer struct {
	// Rows are the result rows, each with a value for each of Statement.Columns.
	Rows [][]value.Value
	Tag  string // the command tag, such as "UPDATE 1"
	Err  *diag.Error
	// Ends says whether the statement has ended the transaction. If so, the caller must now commit the store's
	// transaction or roll it back.
	Ends End
}

// End says whether a statement has ended its transaction, and how.
type End uint8

// The values of End.
const (
	GoesOn End = iota
	Commit
	Rollback
)

// OnlyReads reports whether the statement writes nothing and locks nothing.
func (s *Statement) OnlyReads() bool {
	return !s.writes() && s.Define == nil && !s.LocksRows
}

// KeysAreKnown reports whether the statement's parameters determine the keys that it accesses, whatever the rows contain.
func (s *Statement) KeysAreKnown() bool {
	switch {
	case len(s.Subqueries.Reads) > 0 || s.Modifying != nil:
		return false
	case s.Write != nil:
		return s.Write.KeysAreKnown()
	default:
		return s.Query != nil && s.Query.KeysAreKnown()
	}
}

func (s *Statement) writes() bool { return s.Write != nil || s.Modifying != nil }

// ConcernsSession reports whether a statement with this verb runs without a store.
func (v Verb) ConcernsSession() bool { return v == Begins || v == SetsLevel || v == Sets }

// databaseLocks maps the modes of SQLite's BEGIN to the locks that they take.
var databaseLocks = map[string]txnproto.DatabaseLock{
	"immediate": txnproto.DatabaseToWrite, "exclusive": txnproto.DatabaseAlone,
}

// TakesSnapshot reports whether the statement is START TRANSACTION WITH CONSISTENT SNAPSHOT.
func (s *Statement) TakesSnapshot() bool { return s.Mode == "snapshot" }

// LocksDatabase reports whether the statement is BEGIN IMMEDIATE or BEGIN EXCLUSIVE.
func (s *Statement) LocksDatabase() bool {
	return databaseLocks[s.Mode] != txnproto.DatabaseAsNeeded
}

// LockOrder returns the ORDER BY keys that would make a query, UPDATE or DELETE lock its rows in the same order under
// every plan. For a write, it also returns the lock mode. keys is "" if the order is already fixed, or if a table has
// no unique key to sort by. quote formats an identifier as SQL.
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

// ConcurrentDDL returns the error for DDL outside the schema and the setup statements, which is not supported.
func ConcurrentDDL(s *Statement) *diag.Error {
	return diag.Errorf(diag.NotSupported, "concurrent DDL (%s) is not supported: move it to the schema or setup statements", s.Tag)
}

// commentRefusal returns an error if s was prepared with the contents of an executable comment (/*! … */) that the
// simulated server would ignore.
func (d *Database) commentRefusal(s *Statement) *diag.Error {
	if comment := s.Assumed.IgnoredBy(d.Protocol, d.Params); comment != "" {
		return diag.Refusal(-1, "in a workload, "+comment+",")
	}
	return nil
}
