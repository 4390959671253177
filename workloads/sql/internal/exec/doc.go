// Package exec runs prepared statements in sessions, as operations on a rowstore.Store.
//
// A Session implements transaction control. It neither begins nor ends the store's transaction: the result of each
// statement, an Answer, tells the caller when to do so. For each statement the session uses an Executor, which
// consists of these components:
//
//	Run          the context that the others share
//	Reader       queries: joins, grouping, sorting, subqueries
//	Writer       INSERT, UPDATE and DELETE, with index maintenance
//	KeyEnforcer  foreign keys
//	Accessor     single operations and batched scans of the store
//	Engine       the steps in which servers differ
//
// The order of the operations determines which locks are taken and which transactions abort, so it is part of the
// simulated behaviour: changing it changes the digests of runs. Generic is the Engine for any protocol. Packages
// postgres, innodb and sqlite override its steps. Differences that need no code are the fields of Rules.
//
// A store may block in an operation while other sessions run, and may unwind the statement with a panic of
// its own. State that belongs to one statement must therefore be in its Executor, never in the Database.
// Errors are raised with diag.Raise, and returned in the Answer.
//
// otherplans.go explains how to add a caveat on query plans.
package exec
