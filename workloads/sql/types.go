package sql

import (
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/frontend"
	"interleave/workloads/sql/internal/rowstore"
)

// Store is a transaction in which statements run. workloads.Tx and Memory implement it:
//
//	Try(op txnproto.Op) *txnproto.Result  // runs an operation; a refusal does not end the transaction
//	Savepoint(name int)                   // sets a savepoint
//	RollbackTo(name int)                  // undoes the operations since that savepoint
type Store = rowstore.Store

// Memory is an in-memory Store for one transaction at a time. It refuses no operation except the insert of
// an existing key. The zero value is empty.
type Memory = rowstore.Memory

// Answer is the result of a statement. It has these fields:
//
//	Rows [][]Value  // each with a value for each of Statement.Columns
//	Tag  string     // the command tag, such as "UPDATE 1"
//	Err  *Error
//	Ends End        // unless this is GoesOn, the caller must now end the store's transaction
type Answer = exec.Answer

// End says whether a statement has ended its transaction, and how.
type End = exec.End

// The values of End.
const (
	GoesOn   = exec.GoesOn // the transaction continues
	Commit   = exec.Commit
	Rollback = exec.Rollback
)

// Verb classifies a statement by its effect on the transaction. Its method ConcernsSession reports whether
// such a statement runs without a store.
type Verb = exec.Verb

// The verbs.
const (
	Works       = exec.Works       // a query, a write or LOCK TABLE
	Begins      = exec.Begins      // BEGIN, START TRANSACTION
	Commits     = exec.Commits     // COMMIT, END
	RollsBack   = exec.RollsBack   // ROLLBACK
	SetsLevel   = exec.SetsLevel   // SET TRANSACTION
	Saves       = exec.Saves       // SAVEPOINT
	Releases    = exec.Releases    // RELEASE
	RollsBackTo = exec.RollsBackTo // ROLLBACK TO
	Sets        = exec.Sets        // SET, and other statements that affect only the session
	Defines     = exec.Defines     // CREATE, ALTER, DROP
)

// Table is the contents of a table. It has the fields Name, Columns (their names) and Rows.
type Table = frontend.Table

// Beginning is a way to begin a transaction. It has the fields Name, Words (the SQL) and Level, which is
// the isolation level that it requests, or DefaultLevel.
type Beginning = frontend.Beginning

// AccessPath says how a statement has read a table, either in its own query or to enforce a foreign key. It has the
// fields Statement (an excerpt), Table, Method ("index scan" or "sequential scan") and Index. Its method Scan
// describes it in the style of EXPLAIN.
type AccessPath = exec.AccessPath

// OtherPlan is a plan that the server may choose in place of the simulated one. Its field Change says how it differs,
// such as "with a sequential scan". Its field Caveat explains the cause, and how to rewrite the SQL so that all plans
// give the same result. Its method ScansTables reports whether it differs by its sequential scans.
type OtherPlan = exec.OtherPlan
