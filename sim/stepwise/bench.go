package stepwise

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/nodes/replication"
	"interleave/nodes/servicenode"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// A Bench is a cluster of one node without replication, whose clients the caller starts and wakes one at a time.
// Messages and log writes take almost no time, so the effects of one step are complete long before the next.
type Bench struct {
	Cluster *nodes.Cluster
	Clients *client.Clients

	loop *event.Loop
	repl nodes.Replication
}

// BenchConfig says what runs on a bench.
type BenchConfig struct {
	Loop     *event.Loop
	Workload txnproto.Workload
	Protocol *txnproto.Protocol // creates the controller, and may wrap Clients.Protocol
	Params   txnproto.Params
	Clients  client.Config // its RPCTimeout is ignored, because the node never fails
	Installs nodes.InstallRecorder
	Blocks   nodes.BlockObserver // optional
}

// NewBench builds a bench. Call Start before anything else.
func NewBench(c BenchConfig) *Bench {
	b := &Bench{loop: c.Loop}
	if name, value, ok := FixedOrder(c.Protocol); ok && !c.Params.Given(name) {
		c.Params = c.Params.With(name, value)
	}
	config := nodes.Config{Workload: c.Workload, Protocol: c.Protocol, Params: c.Params, Installs: c.Installs, Blocks: c.Blocks}
	if err := b.buildCluster(benchNetwork(wire.KindNames()), config, nil); err != nil {
		panic("stepwise: " + err.Error())
	}
	c.Clients.RPCTimeout = rpcTimeout
	b.Clients = client.New(c.Loop, 1, c.Workload, b.Cluster, c.Clients)
	b.Cluster.SetClients(b.Clients)
	return b
}

// FixedOrder returns the parameter that keeps the waiters of a protocol in order, if they otherwise race. Schedules and
// labs use it by default, so that a reader can predict their outcome.
func FixedOrder(p *txnproto.Protocol) (name, value string, ok bool) {
	return "wakeup-time", "0s", txnproto.OriginalOf(p.Name) == "postgres"
}

// benchClientSite is the site of all clients. The node is at site 0.
const benchClientSite = 1

// benchNetwork returns a network of the node and the clients. kinds are the names of its messages.
func benchNetwork(kinds []string) netsim.Config {
	short := rng.Constant(hopLatency)
	return netsim.Config{
		Zones: []string{"here"}, Sites: []netsim.Zone{0, 0}, Machines: 1,
		Latency: [][]rng.Dist{{short}}, Loopback: short, Kinds: kinds,
	}
}

// buildCluster sets b.Cluster. c has the workload, the protocol and its parts; the bench supplies the hardware.
func (b *Bench) buildCluster(network netsim.Config, c nodes.Config, services []servicenode.Config) (err error) {
	if c.Net, err = netsim.New(b.loop, 1, network); err != nil {
		return err
	}
	if c.Placement, err = storage.Place(c.Workload, "range", 1); err != nil {
		return err
	}
	c.Loop, c.Seed = b.loop, 1
	c.RPCTimeout = rpcTimeout
	c.Shards, c.Replicas, c.Machines, c.CPUs = 1, 1, 1, 1
	c.Disk = station.DiskConfig{Sync: rng.Constant(hopLatency)}
	c.ClientSite = func(txnproto.ClientID) netsim.Site { return benchClientSite }
	b.Cluster = nodes.NewCluster(c)
	b.Cluster.StartServices(services)
	b.repl = replication.NewQuorum(replication.Under(b.Cluster))
	b.Cluster.SetReplication(b.repl)
	return nil
}

// Start starts the node, and returns once it is the leader.
func (b *Bench) Start() error {
	if err := b.repl.Start(); err != nil {
		return err
	}
	for !b.Cluster.Led() && b.loop.Step() {
	}
	return nil
}
