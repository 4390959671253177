package diag

import (
	"fmt"
	"strings"

	"interleave/internal/base/input"
	"interleave/txnproto"
)

// Code is an SQLSTATE, as PostgreSQL's manual lists them in appendix A.
type Code string

// The error codes that a statement can return.
const (
	DivisionByZero      Code = "22012"
	OutOfRange          Code = "22003"
	InvalidText         Code = "22P02"
	TooLong             Code = "22001"
	InvalidLimit        Code = "2201W"
	CardinalityWrong    Code = "21000"
	NotNullViolation    Code = "23502"
	ForeignKeyViolation Code = "23503"
	UniqueViolation     Code = "23505"
	CheckViolation      Code = "23514"
	ActiveTransaction   Code = "25001"
	ReadOnlyTransaction Code = "25006"
	NoTransaction       Code = "25P01"
	FailedTransaction   Code = "25P02"
	NoSavepoint         Code = "3B001"
	SerializationError  Code = "40001"
	DeadlockDetected    Code = "40P01"
	StatementUnknown    Code = "40003"
	SyntaxError         Code = "42601"
	UndefinedColumn     Code = "42703"
	AmbiguousColumn     Code = "42702"
	UndefinedTable      Code = "42P01"
	UndefinedFunction   Code = "42883"
	UndefinedParameter  Code = "42P02"
	DuplicateTable      Code = "42P07"
	DuplicateColumn     Code = "42701"
	DatatypeMismatch    Code = "42804"
	GroupingError       Code = "42803"
	InvalidForeignKey   Code = "42830"
	InvalidConflict     Code = "42P10"
	InvalidParameter    Code = "22023"
	LockNotAvailable    Code = "55P03"
	NotSupported        Code = "0A000"
	TooLarge            Code = "54000"
	LimitExceeded       Code = "53400" // a resource limit of the simulator

	// SQLite's result codes.
	SQLiteBusy         Code = "SQLITE_BUSY"
	SQLiteBusySnapshot Code = "SQLITE_BUSY_SNAPSHOT"

	// The error numbers of MySQL and MariaDB.
	RecordChanged   Code = "1020" // MariaDB only
	LockWaitTimeout Code = "1205"
	LockDeadlock    Code = "1213"
)

// abortErrors maps the simulator's abort reasons to SQL errors. When a protocol aborts a transaction to enforce
// its isolation level, the client sees a serialization failure.
var abortErrors = [txnproto.NumReasons]struct {
	code Code
	text string
}{
	txnproto.Deadlock:          {DeadlockDetected, "deadlock detected"},
	txnproto.WaitDie:           {DeadlockDetected, "deadlock prevented (wait-die): lock conflict with an older transaction"},
	txnproto.Wounded:           {DeadlockDetected, "deadlock prevented (wound-wait): wounded by an older transaction"},
	txnproto.NoWait:            {LockNotAvailable, "could not obtain lock"},
	txnproto.LockTimeout:       {LockNotAvailable, "canceling statement due to lock timeout"},
	txnproto.TSOrder:           {SerializationError, "could not serialize access due to a timestamp-order violation"},
	txnproto.Validation:        {SerializationError, "could not serialize access due to concurrent update"},
	txnproto.WriteConflict:     {SerializationError, "could not serialize access due to concurrent update"},
	txnproto.SSIPivot:          {SerializationError, "could not serialize access due to read/write dependencies among transactions"},
	txnproto.Cascade:           {SerializationError, "could not serialize access due to a cascading abort"},
	txnproto.LeaderChange:      {StatementUnknown, "node failure or leader change"},
	txnproto.RPCTimeout:        {StatementUnknown, "timed out waiting for the server"},
	txnproto.CannotLock:        {LockNotAvailable, "could not obtain lock on row"},
	txnproto.Constraint:        {UniqueViolation, "duplicate key value violates unique constraint"},
	txnproto.Reconnaissance:    {SerializationError, "could not serialize access: the read/write set changed after reconnaissance"},
	txnproto.Pending:           {SerializationError, "could not serialize access due to concurrent update"},
	txnproto.ForwardValidation: {SerializationError, "could not serialize access due to read/write dependencies among transactions"},
}

// Error is the error of a statement.
type Error struct {
	Code Code
	Text string
	At   int // an offset in the statement's text, or -1 if the error has no position
	// OtherDialect is set in the refusal of a statement that only another dialect's grammar accepts.
	OtherDialect bool

	cause Cause
}

// Cause distinguishes errors that share an SQLSTATE. It is set where the engine needs the exact cause to decide
// whether another dialect's server would raise the error too.
type Cause uint8

// The causes.
const (
	Unspecified        Cause = iota
	Unparsed                 // no grammar accepts the statement
	MissingFrom              // a column's qualifier is not in the FROM clause
	UnknownTableColumn       // a column list names a column that its table does not have
	UngroupedColumn          // a column is neither aggregated nor grouped
	TextWithInterval         // a string is compared with an interval
	LockWithAggregate        // a query with aggregates, GROUP BY or DISTINCT has a locking clause
)

// CauseOf returns the cause of an error. It is not a method, because the methods of Error are part of the public
// API.
func CauseOf(e *Error) Cause { return e.cause }

// syntaxErrorPrefix starts the text of every error with the cause Unparsed.
const syntaxErrorPrefix = "syntax error"

// SyntaxErrorAt returns the syntax error for a text whose parsing failed at the given offset.
func SyntaxErrorAt(text string, at int) *Error {
	if at >= len(text) {
		return &Error{Code: SyntaxError, Text: syntaxErrorPrefix + " at end of input", At: len(text), cause: Unparsed}
	}
	word := text[at:]
	if n := strings.IndexAny(word, " \t\r\n;"); n > 0 {
		word = word[:n]
	}
	return &Error{Code: SyntaxError, Text: fmt.Sprintf("%s at or near %q", syntaxErrorPrefix, word), At: at, cause: Unparsed}
}

// Error formats the error with its code, as psql does.
func (e *Error) Error() string { return fmt.Sprintf("ERROR:  %s: %s", e.Code, input.Printable(e.Text)) }

// Retry reports whether the transaction may succeed if it is retried.
func (e *Error) Retry() bool {
	switch e.Code {
	case SerializationError, DeadlockDetected, SQLiteBusy, SQLiteBusySnapshot, RecordChanged, LockWaitTimeout, LockDeadlock:
		return true
	default:
		return false
	}
}

// AbortError returns the error that a client gets when the protocol aborts its transaction.
func AbortError(r txnproto.AbortReason) *Error {
	if r > txnproto.NumReasons {
		return Errorf(SerializationError, "could not serialize access (%v): %s", r, r.Help())
	}
	return &Error{Code: abortErrors[r].code, Text: abortErrors[r].text, At: -1}
}

// Errorf returns an error without a position.
func Errorf(c Code, format string, args ...any) *Error {
	return &Error{Code: c, Text: fmt.Sprintf(format, args...), At: -1}
}

// Raise ends the current statement with an error. It panics, so that the many small functions that evaluate
// expressions need not return errors. Catch recovers the error.
func Raise(c Code, format string, args ...any) { panic(Errorf(c, format, args...)) }

// Catch, when deferred, stores a raised error in *err. It propagates any other panic, because a workload uses
// its own panic to unwind a program that is aborted during an operation.
func Catch(err **Error) {
	switch r := recover().(type) {
	case nil:
	case *Error:
		*err = r
	default:
		panic(r)
	}
}
