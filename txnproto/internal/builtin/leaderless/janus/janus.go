// Package janus implements Janus (Mu, Nelson, Lloyd and Li, "Consolidating Concurrency Control and Consensus for Commits
// under Conflicts", OSDI 2016), without its recovery protocol.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A transaction is a stored procedure whose keys are known. Its client coordinates it at all replicas of its shards:
//
//	pre-accept ─► dependencies   each replica names the conflicting transactions that it has seen
//	accept ─► accepted           unless all replicas of each shard agree, a majority must record their union
//	commit ─► result             each replica orders and executes it; the first result of each shard counts
//
// If the program has commit.Procedure.Rounds, the client first dispatches each round to its shards, as the authors' testbed does
// to collect the inputs of the pieces.
//
// Any two majorities intersect, so of two conflicting transactions at least one depends on the other. All replicas get the
// same dependencies, and derive the same order from them. Nothing aborts for a conflict.
//
//	coordinator.go  the client
//	conflicts.go    which transactions a replica has seen on each row
//	graph.go        their order
//	inquiries.go    the dependencies of ancestors that belong to other shards
//	task.go         execution
//
// # Departures
//
//   - A replica forgets a transaction once all replicas have ordered it, and learns that without a message. The authors'
//     implementation collects garbage in epochs.
//   - Unless its program is txnproto.Separable, each shard that writes gets the rows of all others, from their nearest
//     replicas. The paper's pieces exchange only the values that they need.
//   - A dispatch goes to all replicas, which only answer it, and the first answer counts. The testbed sends it to the nearest
//     replica, which runs the pieces ahead.
//   - If the network may fail, rows and inquiries go to all replicas instead of the nearest. A replica then also names all
//     conflicting transactions, and not only each row's last writer and its later readers. The authors' server names only the
//     last, which can lose a dependency if a coordinator goes on without that server's answer.
//   - A replica executes transactions without conflicts on several CPUs. The authors' server has one thread.
package janus

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/quorum"
)

var (
	cycles = txnproto.RegisterCounter(txnproto.Counter{
		Name: "cyclic-transactions", Help: "transactions that were ordered within a cycle of dependencies", Diagnostic: true,
	})
	exchanges = txnproto.RegisterCounter(txnproto.Counter{
		Name: "row-exchanges", Help: "executions that waited for the rows of other shards", Diagnostic: true,
	})
)

// Each request of a client is followed by its answer.
const (
	preAccept = commit.FirstKind + iota
	preAccepted
	accept
	accepted
	commitTxn
	executed
	inquire // between replicas, as are the next two
	ancestors
	rowsRead
	dispatch
	dispatched
)

var messages = []commit.MessageType{
	{Name: "pre-accept", CPU: true},
	{Name: "dependencies"},
	{Name: "accept", CPU: true},
	{Name: "accepted"},
	{Name: "commit-order", CPU: true},
	{Name: "output"},
	{Name: "inquiry", CPU: true},
	{Name: "ancestors", CPU: true},
	{Name: "piece-input", CPU: true},
	{Name: "dispatch"},
	{Name: "dispatched"},
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "janus", Family: "leaderless", Promise: "strict-serializable",
		Help:       "Janus: all replicas execute stored procedures in the order of their dependencies; one round trip if they agree, and no log",
		Source:     "Mu, Nelson, Lloyd, Li 2016",
		Params:     []txnproto.Param{quorum.PathParam()},
		New:        newScheduler,
		Leaderless: true, Sequenced: true,
		Defaults: map[string]string{"logic": "node"},
		Latches:  &txnproto.Latches{},
		Avoids:   map[txnproto.Cost]string{txnproto.CostLogSync: "writes no log"},
		Departures: []txnproto.Departure{{
			Text:    "sends all rows between the shards of a transaction; the paper's pieces exchange only the values that they need",
			Cost:    txnproto.AnyCost,
			Applies: func(run *txnproto.RunSummary) bool { return run.Counters[exchanges.Name] > 0 },
		}},
		System: &commit.System{
			Commit: &commit.Protocol{Name: "janus", Messages: messages, New: newReplica, NewDriver: func() commit.Driver { return &coordinator{} }},
			Settings: func(txnproto.Params) map[string]string {
				return map[string]string{"read-path": "lease"} // value: no other path applies
			},
		},
	})
}
