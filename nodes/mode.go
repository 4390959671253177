package nodes

import (
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/twophase"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
)

// execution is what the nodes need to know about how transactions execute.
type execution struct {
	mode          host.Mode
	exposesWrites bool             // see txnproto.Exposer
	commit        *commit.Protocol // that the hosts run
	newRouting    func(*Cluster) routing
	// atEveryReplica is set if each replica executes the transactions and installs their writes by itself.
	atEveryReplica bool
}

// execution is the only place where the nodes derive that from their configuration.
func (cfg *Config) execution() execution {
	e := execution{exposesWrites: execmode.ReleasesEarly(cfg.Protocol), commit: cfg.CommitProtocol, newRouting: newToLeaders}
	switch {
	case cfg.Protocol.Leaderless:
		e.mode = host.Leaderless
		e.newRouting, e.atEveryReplica = newToReplicas, true
	case cfg.Geography != nil:
		e.mode = host.Replicated
	case cfg.InOrder:
		e.mode = host.Deterministic
	case execmode.Of(cfg.Protocol) == execmode.Sequenced:
		e.mode = host.Sequenced
	default:
		e.mode = host.Interactive
	}
	if e.mode.AtShards() { // no commit protocol runs, so take one that demands nothing of the host
		e.commit = twophase.Protocol
	}
	return e
}

// commits reports whether a client's message m may commit its attempt: it is a commit request, or the input of a
// transaction that the shards execute.
func (e *execution) commits(m *wire.Message) bool {
	return m.Kind == wire.MsgCommit || m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Sequence && e.mode.AtShards()
}
