package nodes

import (
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/nodes/servicenode"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// OracleConfig describes the timestamp oracle.
type OracleConfig struct {
	Site    netsim.Site // of its machine, which is its own
	Service rng.Dist    // CPU time of one request
	// MayFail makes coordinators repeat their requests; see also client.Stamping.OracleMayFail.
	MayFail bool
	// Standbys take over when its machine fails; nil: it has none.
	Standbys *servicenode.Standbys
}

// oracle is the service that issues timestamps (Peng and Dabek 2010, section 2.3). It draws one when the
// CPU has served the request, so timestamps are in real-time order.
//
// It issues them from memory, out of a range whose end it has logged. After a crash it must log the next
// range, and until then drops requests. No run exhausts a range, and the first is logged beforehand. The
// numbers are those of the global counter, which never goes back, so they need not skip a range's rest.
//
// With standbys it follows TiDB's placement driver (pkg/tso/tso.go of tikv/pd): only the holder of the lease
// issues timestamps, and a new one first replicates the end of its range. A caller asks the member that answered
// last, and all members once a request has gone unanswered. The others do not redirect it.
type oracle struct {
	env      commit.ServiceEnv
	c        *Cluster
	reserved bool
}

// rangeEnd is the oracle's log record.
type rangeEnd struct{}

func (rangeEnd) Bytes() int { return 8 }

func (cfg *OracleConfig) service(c *Cluster) servicenode.Config {
	return servicenode.Config{Name: fault.Oracle, Site: cfg.Site, Standbys: cfg.Standbys, Type: &commit.ServiceType{
		CPU: &cfg.Service, New: func(env commit.ServiceEnv) commit.Service { return &oracle{env: env, c: c} },
	}}
}

func (o *oracle) Start([]commit.Payload) {
	if o.reserved = o.env.Restarts() == 0; !o.reserved {
		o.env.Checkpoint(rangeEnd{})
	}
}

func (o *oracle) Logged(commit.Payload) { o.reserved = true }

func (o *oracle) Receive(m *commit.Message) {
	if !o.reserved {
		return
	}
	reply := commit.Message{Kind: commit.Kind(wire.MsgTimestampReply), To: m.From, Tx: m.Tx, Seed: m.Seed}
	if ts := o.c.clients.NewTS(); m.From == commit.Client {
		reply.Tx.TS = ts
	} else {
		reply.Tx.CommitTS = ts
	}
	o.env.Send(reply)
}

// AskOracle implements client.Cluster.
func (c *Cluster) AskOracle(client txnproto.ClientID, m *wire.Message) {
	m.From, m.Shard, m.Node = commit.Client, c.oracle.address, c.oracle.route(m.Node)
	c.net.toNode(m, c.net.clients.current[client], 0)
}
