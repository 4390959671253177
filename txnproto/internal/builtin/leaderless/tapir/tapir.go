// Package tapir implements TAPIR (Zhang, Sharma, Szekeres, Krishnamurthy and Ports, "Building Consistent Transactions with
// Inconsistent Replication", TOCS 2018), without its recovery protocols.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A client reads at the nearest replicas, and buffers its writes. It then has every replica of its shards validate the
// transaction at a timestamp from its own clock. Each shard has 2f+1 replicas, which never talk to each other:
//
//	prepare ─► vote        ⌈3f/2⌉+1 equal votes decide the shard: the fast path
//	finalize ─► confirm    otherwise the client decides from the votes, and waits until f+1 replicas have that: the slow path
//	decide ─► recorded     in the background, f+1 replicas record the commit or the abort,
//	apply ─► applied       and then all apply it
//
// client.go has the coordinator, and validator.go the rules of a vote.
//
// # Departures
//
// The published validation allows write skew; see TestWriteSkew. Two rules prevent it here:
//
//   - A replica remembers the timestamps of committed reads, and not only of prepared ones.
//   - A client chooses its timestamp above every version that it has read.
//
// Scans, which the paper lacks, are validated as reads of their whole range. The authors' client waits before its next
// transaction at a shard until the last decision is recorded. Here only a read of the same rows waits, at its replica.
package tapir

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/quorum"
)

var (
	abstained = txnproto.RegisterReason("abstain", "too many replicas had prepared a write of a row that it read")

	retries = txnproto.RegisterCounter(txnproto.Counter{
		Name: "timestamp-retries", Help: "prepares that were repeated at a later timestamp", Better: txnproto.LowerIsBetter,
	})
)

// Each request is followed by its answer.
const (
	prepare = commit.FirstKind + iota
	_
	finalize
	_
	decide
	_
	apply
)

var messages = []commit.MessageType{
	{Name: "prepare-request", CPU: true},
	{Name: "prepare-vote"},
	{Name: "finalize"},
	{Name: "confirm"},
	{Name: "decision"},
	{Name: "decision-recorded"},
	{Name: "apply", CPU: true},
	{Name: "applied"},
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "tapir", Family: "leaderless", Promise: "serializable",
		Help:   "TAPIR: OCC at all replicas, which the client coordinates; one round trip if they agree, and no log",
		Source: "Zhang et al. 2018",
		Params: []txnproto.Param{quorum.PathParam(), {
			Name: "prepares", Kind: txnproto.ParamInt, Default: "5", Min: 1, Max: 1000,
			Help: "number of timestamps at which an attempt is prepared before it aborts",
		}, {
			Name: "votes", Kind: txnproto.ParamChoice, Default: "quorum", Choices: []string{"quorum", "unanimous"},
			Help: "quorum = as in the paper; unanimous = as in Janus's testbed, where any vote against aborts at once, and replicas apply a decision without recording it first",
		}},
		New:        newController,
		Leaderless: true,
		Latches:    &txnproto.Latches{},
		Versioning: txnproto.VersionByAge, Draws: txnproto.DrawsBegin, Writes: txnproto.WritesAtPrepare,
		Avoids: map[txnproto.Cost]string{
			txnproto.CostLogSync:          "writes no log",
			txnproto.CostForcedPageWrites: "applies writes to its replicas after the commit",
		},
		System: &commit.System{
			Commit: &commit.Protocol{Name: "tapir", Messages: messages, New: newReplica, NewDriver: func() commit.Driver { return &client{} }},
			Settings: func(txnproto.Params) map[string]string {
				// value: the protocol needs these, whatever the defaults are
				return map[string]string{"timestamps": "clock", "logic": "client", "write-path": "buffered", "read-path": "lease"}
			},
		},
	})
}
