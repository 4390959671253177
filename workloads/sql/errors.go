package sql

import (
	"interleave/internal/sql/diag"
	"interleave/txnproto"
)

// Error is the error of a statement. It has the fields Code, Text and At, which is an offset in the
// statement's text, or -1. Its method Retry reports whether the transaction may succeed if it is retried.
type Error = diag.Error

// Code is an SQLSTATE, as listed in appendix A of the PostgreSQL manual, or another system's error code.
type Code = diag.Code

// The error codes.
const (
	DivisionByZero      = diag.DivisionByZero      // 22012
	OutOfRange          = diag.OutOfRange          // 22003
	InvalidText         = diag.InvalidText         // 22P02
	TooLong             = diag.TooLong             // 22001
	InvalidLimit        = diag.InvalidLimit        // 2201W
	CardinalityWrong    = diag.CardinalityWrong    // 21000
	NotNullViolation    = diag.NotNullViolation    // 23502
	ForeignKeyViolation = diag.ForeignKeyViolation // 23503
	UniqueViolation     = diag.UniqueViolation     // 23505
	CheckViolation      = diag.CheckViolation      // 23514
	ActiveTransaction   = diag.ActiveTransaction   // 25001
	ReadOnlyTransaction = diag.ReadOnlyTransaction // 25006
	NoTransaction       = diag.NoTransaction       // 25P01
	FailedTransaction   = diag.FailedTransaction   // 25P02
	NoSavepoint         = diag.NoSavepoint         // 3B001
	SerializationError  = diag.SerializationError  // 40001
	DeadlockDetected    = diag.DeadlockDetected    // 40P01
	StatementUnknown    = diag.StatementUnknown    // 40003
	SyntaxError         = diag.SyntaxError         // 42601
	UndefinedColumn     = diag.UndefinedColumn     // 42703
	AmbiguousColumn     = diag.AmbiguousColumn     // 42702
	UndefinedTable      = diag.UndefinedTable      // 42P01
	UndefinedFunction   = diag.UndefinedFunction   // 42883
	UndefinedParameter  = diag.UndefinedParameter  // 42P02
	DuplicateTable      = diag.DuplicateTable      // 42P07
	DuplicateColumn     = diag.DuplicateColumn     // 42701
	DatatypeMismatch    = diag.DatatypeMismatch    // 42804
	GroupingError       = diag.GroupingError       // 42803
	InvalidForeignKey   = diag.InvalidForeignKey   // 42830
	InvalidConflict     = diag.InvalidConflict     // 42P10
	InvalidParameter    = diag.InvalidParameter    // 22023
	LockNotAvailable    = diag.LockNotAvailable    // 55P03
	NotSupported        = diag.NotSupported        // 0A000
	TooLarge            = diag.TooLarge            // 54000
	LimitExceeded       = diag.LimitExceeded       // 53400; a resource limit of the simulator

	// SQLite's result codes.
	SQLiteBusy         = diag.SQLiteBusy         // SQLITE_BUSY
	SQLiteBusySnapshot = diag.SQLiteBusySnapshot // SQLITE_BUSY_SNAPSHOT

	// The error numbers of MySQL and MariaDB.
	RecordChanged   = diag.RecordChanged   // 1020; MariaDB only
	LockWaitTimeout = diag.LockWaitTimeout // 1205
	LockDeadlock    = diag.LockDeadlock    // 1213
)

// AbortError returns the error that a client gets when the protocol aborts its transaction.
func AbortError(r txnproto.AbortReason) *Error { return diag.AbortError(r) }
