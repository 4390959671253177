// Package expr compiles and evaluates scalar expressions and aggregates.
//
// A Compiler translates a syntax tree to an Expr, which holds a function that evaluates it in a Frame, and what is
// known about its type. It leaves column references and subqueries to the planner, through nameResolver. A Builder
// resolves the types and collations of operands. An Expr keeps no state of a session or a statement, so it can be
// evaluated any number of times, in any session.
//
// Evaluation reaches the session only through Frame.Env, which the executor implements. Only a constant
// expression may be evaluated with a nil Frame. Errors are reported with diag.Raise.
//
// The differences between dialects are the fields of Semantics and ServerRules.
//
// To add a SQL function, add an entry to the table in functions.go.
package expr
