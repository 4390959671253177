package stepwise

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"interleave/internal/kernel/clock"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/nodes/servicenode"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/schedule"
)

// A system, such as spanner, decides much outside its controller: in the client's driver, in the commit protocol
// and in services. A schedule therefore runs on all of these parts, as sim.Run assembles them, and a systemTrace
// derives the steps from what the clients send and receive. The cluster has one shard and one replica, and its
// clocks are exact.

// systemParams adds to the given parameters those that the schedule implies. In a workload, a read for update is any
// read that precedes a write, and spanner locks it as the paper does. In a schedule, it is an explicit FOR UPDATE.
func systemParams(p *txnproto.Protocol, given map[string]string, params txnproto.Params, s *schedule.Schedule) (map[string]string, txnproto.Params, error) {
	if txnproto.OriginalOf(p.Name) != "spanner" || params.Given("read-for-update") || !slices.ContainsFunc(s.Ops, isForUpdate) {
		return given, params, nil
	}
	all := map[string]string{"read-for-update": "exclusive"}
	maps.Copy(all, given)
	params, err := txnproto.NewParams(p.Name, p.Params, all)
	return all, params, err
}

func isForUpdate(op schedule.Op) bool { return op.Lock == schedule.ForUpdate }

// assembleSystem is assemble for a system.
func (r *execution) assembleSystem(params txnproto.Params) error {
	guide := guideOf(r.protocol.Name, params)
	if err := guide.check(r.protocol.Name, r.input); err != nil {
		return err
	}
	settings, err := fixedSettings(r.protocol, params)
	if err != nil {
		return err
	}
	r.stepTime = guide.stepTime
	if r.stamps.use != TimestampsAge {
		// The other timestamps come from the system's own clocks, and move while a transaction runs.
		r.stamps.use, r.stamps.declared = TimestampsUnused, false
		r.result.TimestampUse = TimestampsUnused
	}
	if guide.startsAtFirstRead {
		for _, p := range r.programs {
			p.startsAt = firstRequest(r.input, p.ops)
		}
	}
	trace := newSystemTrace(r, guide)
	if r.Bench, err = newSystemBench(r, settings, params, trace); err != nil {
		return err
	}
	r.finish = func() error {
		if r.result.Stuck && r.loop.Processed() >= maxEvents {
			return fmt.Errorf("schedule: the background tasks of %s take more than %d events: want a schedule that spans less time", r.protocol.Name, maxEvents)
		}
		r.backdateLocalSteps()
		if r.stamps.use == TimestampsUnused {
			r.omitTimestamps()
		}
		r.result.Notes = append(r.result.Notes, guide.notes(trace, params)...)
		return nil
	}
	return nil
}

// firstRequest returns the position in ops of the first operation that a client with buffered writes cannot
// complete by itself.
func firstRequest(s *schedule.Schedule, ops []int) int {
	written := map[schedule.Item]bool{}
	return slices.IndexFunc(ops, func(i int) bool {
		switch op := s.Ops[i]; op.Kind {
		case schedule.Begin, schedule.Compute:
			return false
		case schedule.Write, schedule.Delete:
			written[op.Item] = true
			return false
		case schedule.Read:
			return !written[op.Item]
		default:
			return true
		}
	})
}

// backdateLocalSteps moves the steps that precede a program's startsAt to their times in the schedule. They have
// run late, but have involved no other transaction.
func (r *execution) backdateLocalSteps() {
	for i := range r.result.Steps {
		s := &r.result.Steps[i]
		p := r.owner[s.attempt]
		op := s.op
		if s.Event == StepBegun {
			op = p.ops[0]
		}
		if s.Attempt == 1 && op >= 0 && op < p.ops[p.startsAt] {
			s.At = r.submitAt[op] - r.start
		}
	}
	slices.SortStableFunc(r.result.Steps, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
}

// omitTimestamps removes the numbers of the attempts, which a reader would take for the system's own timestamps.
func (r *execution) omitTimestamps() {
	for i := range r.result.Steps {
		r.result.Steps[i].Timestamp = 0
	}
	for i := range r.result.Transactions {
		r.result.Transactions[i].Timestamp = 0
	}
}

// fixedSettings returns a run that has only the settings that a system fixes.
func fixedSettings(p *txnproto.Protocol, params txnproto.Params) (*spec.Run, error) {
	s := &spec.Run{Protocol: p.Name}
	fixed := map[string]string{}
	if settings := p.System.(*commit.System).Settings; settings != nil {
		fixed = settings(params)
	}
	if fixed["logic"] == "node" || fixed["read-path"] == "follower" || fixed["shards"] != "" && fixed["shards"] != "1" {
		return nil, fmt.Errorf("protocol: %s needs logic at the nodes, follower reads or several shards, and a schedule runs without them: use simulate run", p.Name)
	}
	s.Timestamps = client.TimestampSource(max(slices.Index(client.TimestampSourceNames, fixed["timestamps"]), 0))
	s.WritePath, s.ReadPath = fixed["write-path"], fixed["read-path"]
	return s, nil
}

// newSystemBench is NewBench with a system's commit protocol, services and source of timestamps.
func newSystemBench(r *execution, s *spec.Run, params txnproto.Params, trace *systemTrace) (*Bench, error) {
	atomicCommit, protocol := s.Design().AtomicCommit(), r.protocol
	if s.Design().BuffersWrites() {
		protocol = commitpath.Buffered(protocol)
	}
	network := benchNetwork(commitwire.KindNames(atomicCommit))
	newSite := func() netsim.Site {
		network.Sites = append(network.Sites, 0)
		return netsim.Site(len(network.Sites) - 1)
	}
	services := placeServices(atomicCommit, params, newSite)
	stamping := client.Stamping{Source: s.Timestamps}
	var oracle *nodes.OracleConfig
	switch s.Timestamps {
	case client.FromOracle:
		oracle = &nodes.OracleConfig{Site: newSite()}
	case client.FromClock:
		stamping.Clocks = clock.New(1, "clocks", len(r.programs), clock.Config{})
		stamping.NodeClocks = clock.New(1, "clocks/nodes", 1, clock.Config{})
	}
	b, traced := &Bench{loop: r.loop}, *protocol
	traced.New = func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
		c := protocol.New(systemHost{h, trace}, p)
		r.states.inspector, _ = txnproto.As[txnproto.Inspector](c)
		return c
	}
	config := nodes.Config{
		Workload: r.workload, Protocol: &traced, Params: params, CommitProtocol: atomicCommit,
		ReadPath: nodes.ReadPathNamed(s.ReadPath), BufferedWrites: s.Design().BuffersWrites(), Oracle: oracle, Installs: trace,
	}
	if stamping.NodeClocks != nil {
		config.ClockCommit = protocol.ClockCommit
		config.NodeClock = func(n txnproto.NodeID) commit.LocalClock { return b.Clients.NodeClock(n) }
	}
	if err := b.buildCluster(network, config, services); err != nil {
		return nil, err
	}

	setting := commitwire.NewSetting(protocol, stamping.NodeClocks != nil, oracle != nil)
	setting.Params, trace.kinds = params, network.Kinds
	retry := client.Retry{Policy: client.RetryFixed, Base: r.stepTime, MaxAttempts: 1}
	if r.opt.Retry {
		retry.MaxAttempts = maxAttempts
	}
	b.Clients = client.New(r.loop, 1, r.workload, tappedCluster{b.Cluster, trace}, client.Config{
		Clients: len(r.programs), PerClient: 1, Retry: retry, RPCTimeout: rpcTimeout, OneByOne: true,
		Protocol: protocol, Commit: atomicCommit, Setting: &setting, Stamping: stamping, BufferWrites: s.Design().BuffersWrites(),
		Observer: trace, Programs: trace, Recorder: r, Stamper: r.stamps,
	})
	b.Cluster.SetClients(tappedClients{b.Clients, trace})
	return b, nil
}

// placeServices gives each of a commit protocol's services a machine.
func placeServices(p *commit.Protocol, params txnproto.Params, newSite func() netsim.Site) []servicenode.Config {
	if p.Services == nil {
		return nil
	}
	types := p.Services(params)
	names := commit.ServiceNames(types)
	var services []servicenode.Config
	for t := range types {
		for range types[t].Count {
			services = append(services, servicenode.Config{Name: names[len(services)], Site: newSite(), Type: &types[t]})
		}
	}
	return services
}

// check refuses the operations that the system does not have.
func (g *systemGuide) check(name string, s *schedule.Schedule) error {
	for _, op := range s.Ops {
		if !g.savepoints && op.Kind == schedule.Savepoint {
			return fmt.Errorf("schedule: %v: %s has no savepoints: want a schedule without them, or a protocol such as tidb or cockroach", op, name)
		}
	}
	return nil
}
