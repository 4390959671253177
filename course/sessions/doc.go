// Package sessions runs interleaved SQL sessions statement by statement, and reports each
// statement's result, the lock waits, the final state and any anomalies.
//
// Parse reads labelled statements ("A: begin;" or "begin; -- T1"), the unlabelled statements of a
// single session, or a spec for PostgreSQL's isolation tester
// (src/test/isolation in its source). Script.Run executes one interleaving, called an order in
// this API, and Script.AllOrders enumerates them.
//
// Each session is a simulator client that pauses between statements. It runs against the same
// controller as a full simulation, on one node without replication. While one session is
// blocked, the others continue. The comments of the types run and session follow a statement through the code.
package sessions
