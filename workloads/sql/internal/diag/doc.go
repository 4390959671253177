// Package diag defines how the SQL engine reports problems. It distinguishes three kinds:
//
//   - An error is one that a real server would raise too. The client gets it, with its SQLSTATE.
//   - A refusal says that the simulator does not support the statement. It ends the run without a verdict.
//     If a statement may be valid on the server, its error must be a refusal.
//   - A caveat says that the statement runs, but may behave differently on the server.
//
// Errors and refusals are raised as panics with an *Error. Each entry point of the engine defers Catch, so
// none reaches a caller of package workloads/sql.
//
// While a statement is compiled, its Reporter raises errors and adds refusals and caveats to the database's
// Log. The session that will run the statement is not known yet, so a caveat or a refusal names the Systems
// to which it applies, and is filtered when the statement runs.
package diag
