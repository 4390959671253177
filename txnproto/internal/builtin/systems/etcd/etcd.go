package etcd

import (
	"strconv"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "etcd", Family: "production system", Promise: "strict-serializable",
		Help:    "one shard, as in etcd; a commit is replicated first, and validated when its log entry is applied",
		Source:  "the files v3_server.go and stm.go of etcd-io/etcd",
		Latches: &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{
			{
				Name: "client", Kind: txnproto.ParamChoice, Default: "txn", Choices: []string{"txn", "stm"},
				Help: "how clients run a transaction: txn (one batched read, then a guarded commit) or stm (the client library's STM, which reads one key at a time)",
			},
			{
				Name: "reads", Kind: txnproto.ParamChoice, Default: "linearizable", Choices: []string{"linearizable", "serializable"},
				Help: "consistency of reads: linearizable (confirmed by ReadIndex) or serializable (from a member's local state, which may be stale)",
			},
		},
		New:        newStore,
		Defaults:   map[string]string{"leader-sync": "parallel", "log-writes": "async"},
		Departures: departures,
		Stages:     []txnproto.Stage{applyLoop},
		PromiseWith: func(p txnproto.Params) string {
			if optionsOf(p).linearizable {
				return "strict-serializable"
			}
			return "serializable"
		},
		Adapt: func(p *txnproto.Protocol, params txnproto.Params) {
			if p.Reads = txnproto.ReadsFinal; optionsOf(params).stm {
				p.Reads = txnproto.ReadsAsked
			}
		},
		Writes:     txnproto.WritesAtPrepare,
		Versioning: txnproto.VersionByCommit,
		Avoids:     map[txnproto.Cost]string{txnproto.CostCheckCPU: "checks only the rows that a transaction has read"},
		System: &commit.System{
			Commit: &commit.Protocol{
				Name:      "etcd",
				Messages:  []commit.MessageType{{Name: "txn", CPU: true}, {Name: "txn-reply"}},
				New:       newServer,
				NewDriver: newClient,
				// The entry decides nothing until it is applied.
				RecordNames: map[commit.Effect]string{commit.Commit: "txn"},
			},
			Settings: settings,
		},
	})
}

var failedEntries = txnproto.RegisterCounter(txnproto.Counter{
	Name: "failed-entries", Help: "replicated log entries whose guards failed", Better: txnproto.LowerIsBetter,
})

// options are the parameters.
type options struct{ stm, linearizable bool }

func optionsOf(p txnproto.Params) options {
	return options{stm: p.Choice("client") == "stm", linearizable: p.Choice("reads") == "linearizable"}
}

// serializableSnapshot and repeatableReads report whether the client is the STM at that isolation level.
func (o options) serializableSnapshot() bool { return o.stm && o.linearizable }
func (o options) repeatableReads() bool      { return o.stm && !o.linearizable }

// settings always selects read-index, since each request says whether it needs that.
func settings(p txnproto.Params) map[string]string {
	return map[string]string{
		"shards": "1", "timestamps": "counter", "write-path": "buffered", "read-path": "read-index",
		"pipeline": strconv.FormatBool(!optionsOf(p).stm),
	}
}
