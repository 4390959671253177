// Package postgres implements frontend.Dialect for PostgreSQL.
//
// The dialect is the default for all protocols. Its engine runs only under the protocol postgres, whose row
// locks and predicate locks it drives through the flags of txnproto.Op. The engine reads
// rows at the statement's snapshot, and then locks those that match, in scan order.
//
// The server's planner is not modelled. Instead, the engine records where another plan could change a
// result, as exec.OtherPlan values: see lockorder.go, limitplans.go and tablescans.go.
package postgres
