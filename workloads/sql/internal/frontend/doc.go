// Package frontend accepts SQL text: it parses a statement, passes it to the planner or the DDL compiler,
// and returns an exec.Statement. It compiles session commands itself, and loads schemas, including the
// output of dump tools. Package workloads/sql is the public API over it.
//
// The engine's packages import only those above them in this list:
//
//	diag, ast                 errors and caveats; syntax trees
//	value, rowstore           values and types; the key-value interface
//	expr                      expressions and functions
//	catalog                   tables, indexes and their keys
//	plan                      queries and writes, with their access paths
//	ddl, exec                 schema changes; sessions and execution
//	frontend                  parsing and dispatch
//	postgres, innodb, sqlite  the implementations of Dialect
//
// None of the shared packages tests which dialect it serves. Where systems differ, a package declares a named
// rule, or a method in its own Dialect interface. The exception is data: a caveat, a refusal or a built-in
// function lists the diag.Systems to which it applies.
//
// Three dialects can apply to one statement. The schema's dialect (Database.SetDialect) governs parsing and
// compilation, the session's dialect governs execution, and the protocol's dialect (Database.SetProtocol) supplies
// the state of the server. In a simulation they are normally the same.
//
// A Database is not safe for concurrent use, and prepares one statement at a time.
package frontend
