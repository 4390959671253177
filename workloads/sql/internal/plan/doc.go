// Package plan compiles the syntax tree of a query or a write to a plan: a Query or a Write.
//
//	Checker        refuses unsupported features, before compilation
//	Compiler       compiles one query level: FROM, the select list, ORDER BY, UNION, WITH
//	binder         resolves column references, and collects aggregates
//	joinPlanner    chooses the join order and the access paths
//	writeCompiler  compiles INSERT, UPDATE and DELETE
//
// The planner is rule-based. A join is a nested loop of Steps, and each Step reads its table by the Path that
// the conditions make most selective. A path may find more rows than match, so the executor tests all
// conditions on each row.
//
// A plan does not depend on the session, and planning performs no operation on a store. Decisions that
// depend on the rows or on the isolation level belong to the engine in package exec, which changes a copy of
// the plan.
//
// The differences between dialects are the fields of Rules.
package plan
