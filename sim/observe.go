package sim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/internal/kernel/clock"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/reports/result/note"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/history"
	"interleave/workloads/sql/innodbserver"
)

// observe collects what package diagnosis needs to know about a run whose window has just been measured. It does not
// change the state of the run.
func (r *run) observe(open []client.OpenRequest, control *txnproto.ControlStats) *diagnosis.Observations {
	load := r.observeLoad()
	return &diagnosis.Observations{
		Settings:   observeSetup(&r.spec, r.net.Config()),
		Protocol:   r.observeProtocol(),
		Plan:       r.length.plan,
		Snapshot:   r.length.snapshot(open),
		Window:     diagnosis.Window{Finite: r.driver.total > 0 || r.driver.allDone(), SlowestUncontended: r.slowestUncontended},
		Load:       load,
		Used:       r.observeUse(control, load.Nodes),
		Pauses:     r.observePauses(),
		Placement:  r.observePlacement(),
		Faults:     r.observeFaults(),
		Extensions: r.spec.Policies().Extensions(r.spec.Get),
	}
}

func observeSetup(s *spec.Run, net *netsim.Config) diagnosis.Setup {
	return diagnosis.Setup{
		Settings:        s.Settings,
		Changed:         slices.DeleteFunc(diagnosis.WatchedSettings(), func(name string) bool { return !spec.Chooses(s, name) }),
		CopiesOfShard:   s.Geography().ReplicasOfShard(),
		FullyReplicated: s.Geography().FullyReplicated(),
		LeaderReads:     nodes.ReadPathNamed(s.ReadPath),
		CPUSharing:      cpuSharing(s),
		Policies:        s.Policies(),
		RoundTrip:       net.LongestRoundTrip(),
		Loopback:        net.Loopback.Mean(),
		ParallelDisk:    logDisk(s).Parallel,
		SQL:             registry.Is(registry.Workload, s.Workload, "sql"),
	}
}

func (r *run) observeProtocol() diagnosis.Protocol {
	p := r.protocol
	o := diagnosis.Protocol{
		Name: p.Name, Draws: p.Draws, Stages: slices.Clone(p.Stages),
		WaitClauses: p.WaitClauses, Priorities: p.Priorities, AwaitsRetries: p.AwaitsRetries,
		InOrder:           r.cluster.Config().InOrder,
		OrderMatters:      execmode.ReleasesEarly(p) || execmode.Of(p).BatchesLocks(),
		AvoidsReplication: r.spec.Design().Avoids(txnproto.CostReplication),
		Server:            innodbserver.Describe(p, r.params),
		AssumedLatches:    p.Latches == nil && r.cluster.Config().Latch > 0,
		UndeclaredReads:   r.undeclaredReads(),
		LostMethods:       nodes.LostMethods(r.cluster),
		Departures:        r.departures(),
	}
	_, o.BuiltInCommit = commit.Named(r.spec.Commit)
	o.Epoch, _ = execmode.Epoch(p, r.params)
	if w, ok := r.workload.(sqlWorkload); ok {
		o.Server = w.Server()
	}
	return o
}

// undeclaredReads returns diagnosis.Protocol.UndeclaredReads.
func (r *run) undeclaredReads() float64 {
	p := r.protocol
	_, inModule := registry.Extended(registry.Protocol, p.Name)
	isUsers := inModule || protofile.Named(p.Name) != nil
	declares := p.Reads != txnproto.ReadsAsked || p.DropReadOnly
	cannotDeclare := p.System != nil || execmode.Of(p).LogsReads() || execmode.ReleasesEarly(p)
	if !isUsers || declares || cannotDeclare || r.ledger == nil {
		return 0
	}
	demand := r.ledger.Demand()
	return float64(demand.ReadOnlyCommits) / float64(max(1, demand.ReadOnlyCommits+demand.WriteCommits))
}

// departures returns the differences between the protocol and its published design that affected this run.
func (r *run) departures() (exercised []diagnosis.Departure) {
	res, s := r.result, &r.spec
	summary := txnproto.RunSummary{
		Params: r.params, Setting: s.Get, Shards: s.Shards, Replicas: s.Geography().ReplicasOfShard(), Zones: len(r.zones.Names), FullyReplicated: s.Geography().FullyReplicated(),
		Faults: s.Faults().HasFailures(), LeaderChanges: res.Resources.Elections,
		Commits: res.Committed, LockWaits: res.LockWaits, Aborts: res.Aborts, Counters: res.ProtocolExtra,
	}
	if b := &res.Breakdown; b.Share(wire.PartAdmission) < 1 {
		admitted := 1 - b.Share(wire.PartAdmission)
		summary.LockWaitShare = b.Share(wire.PartLockWait) / admitted
		summary.RestartShare = (b.Share(wire.PartLostAttempts) + b.Share(wire.PartBackoff)) / admitted
	}
	if r.ledger != nil {
		demand := r.ledger.Demand()
		summary.ReadOnlyCommits, summary.WriteCommits, summary.BlindWrites = demand.ReadOnlyCommits, demand.WriteCommits, demand.BlindWrites
	}
	for _, d := range r.protocol.Departures {
		if d.Applies != nil && !d.Applies(&summary) {
			continue
		}
		observed := diagnosis.Departure{Text: d.Message()}
		if d.Cost != nil {
			observed.Effect, observed.Cost = note.Handicap, 1
			if cost := d.Cost(&summary); cost >= 0 && cost < 1 { // another module's may be any number, or NaN
				observed.Cost = cost
			}
		} else if d.Favours {
			observed.Effect = note.Advantage
		}
		exercised = append(exercised, observed)
	}
	return exercised
}

func (r *run) observeLoad() diagnosis.Load {
	c := r.cluster
	l := diagnosis.Load{Link: r.net.BusiestLink(), Latch: nodes.LatchStats(c).Busiest, LogWaits: r.repl.Stats().Waits, Copies: nodes.ProgressOfCopies(c)}
	for _, p := range nodes.CPUPools(c) {
		l.Nodes = append(l.Nodes, r.observePool(p))
	}
	for n := range txnproto.NodeID(r.spec.Machines) {
		log := c.Disk(n).Stats()
		for _, work := range nodes.ServerOf(c, n).ApplyByShard {
			l.Apply = max(l.Apply, share(work, log.Window))
		}
		l.LogTransfer = max(l.LogTransfer, share(event.TransferTime(log.Bytes, r.spec.DiskBandwidth), log.Window))
	}
	for i, s := range c.Services() {
		l.Services = append(l.Services, diagnosis.Machine{CPUStats: s.CPU().Stats(), Service: s.Name(), Work: nodes.ServiceWork(c, i)})
	}
	return l
}

func (r *run) observePool(p *nodes.CPUPool) diagnosis.Machine {
	m := diagnosis.Machine{CPUStats: p.CPU.Stats(), Group: p.Group, Work: p.Work(), CPUBacklog: p.CPU.Backlog()}
	for _, n := range p.Nodes {
		m.Threads = append(m.Threads, r.stageLoads(txnproto.NodeID(n))...)
		for _, d := range r.cluster.DataDisks(txnproto.NodeID(n)) {
			m.DiskBacklog = max(m.DiskBacklog, d.Backlog())
		}
	}
	return m
}

func (r *run) observeUse(control *txnproto.ControlStats, machines []diagnosis.Machine) diagnosis.Used {
	// The costMeter has collected only the work before the window.
	scans, apply := r.window.costs.charges.Scans, r.window.costs.charges.Apply
	for _, m := range machines {
		scans += m.Work.ScanCPU
		apply += m.Work.ApplyCPU
	}
	c, w := r.cluster, &r.window
	delayed, withoutShard := nodes.AdmissionEffect(c)
	return diagnosis.Used{
		Checks: w.checksBefore+control.Checks > 0, BatchedChecks: nodes.BatchesHadChecks(c), ListSteps: w.stepsBefore+control.Steps > 0,
		Scans: scans > 0, FollowerApply: apply > 0,
		LatchWaits: w.latchWaitsBefore+nodes.LatchStats(c).Waits > 0, GarbageCollection: nodes.CollectedGarbage(c),
		ClockCatchUp:  r.stamping.Clocks != nil && r.stamping.Clocks.Moves() > 0,
		RetryDiscount: nodes.GaveRetryDiscount(c), Pipelining: r.clients.Pipelined(), Loopback: r.net.UsedLoopback(),
		Priorities: r.priorities != nil, Reconnaissance: r.clients.Reconnoitred(), WaitClause: r.clients.WaitClause(),
		AutomaticClients: r.asked != nil && r.asked.AddsClients(), AdmissionDelay: delayed, AdmissionWithoutShard: withoutShard > 0,
		Policies: r.policies.Stats, AttemptTimeout: r.progress.timeouts > 0,
		StaticHotSet: r.timetable.given.Traffic().KeepsHotSet(r.driver.elapsed(), r.clients.Requests()/uint64(r.generators())),
	}
}

func (r *run) observePauses() diagnosis.Pauses {
	s := &r.spec
	p := diagnosis.Pauses{Terminals: registry.Is(registry.Workload, s.Workload, "tpcc") && s.WorkloadParam["terminals"] == "standard"}
	if w, ok := r.workload.(clienthook.Pausing); ok {
		p.Ignored = w.IgnoredPauses()
	}
	return p
}

func (r *run) observePlacement() diagnosis.Placement {
	s, layout := &r.spec, *r.zones
	layout.RoundTrip = nil
	used := slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.cluster.Config().ReplicaNodes...))))
	return diagnosis.Placement{
		Zones: layout, ServiceZones: s.Geography().PrimaryZones(), NodesWithReplicas: len(used), HasServices: len(s.Design().Services()) > 0, HasOracle: s.Design().HasOracle(),
		DefaultOrderingZone: s.Uses("ordering-zone") && !s.Changes("ordering-zone"),
		LeadersAsDefault:    s.Changes("leaders") && r.placedAsDefault(func(s *spec.Run) { s.Leaders = "" }),
		FollowersAsDefault:  s.Changes("followers") && r.placedAsDefault(func(s *spec.Run) { s.Followers = "" }),
	}
}

// placedAsDefault reports whether the run's replicas and services would be in the same places after reset has
// restored the default of a setting.
func (r *run) placedAsDefault(reset func(*spec.Run)) bool {
	byDefault := r.spec.Clone()
	reset(&byDefault)
	l, _ := byDefault.Geography().Zones() // the run's own zones are valid
	// The sites of the services follow those of the nodes and the clients. Services take a prefix of Neighbours.
	services := r.net.Config().Sites[r.spec.Machines+len(l.Names):]
	n := len(slices.Compact(slices.Sorted(slices.Values(services))))
	sameServices := slices.Equal(r.zones.Neighbours(r.primary)[:n], l.Neighbours(byDefault.Geography().PrimaryZones()[0])[:n])
	sameReplicas := slices.EqualFunc(replicaNodes(r.zones, &r.spec), replicaNodes(l, &byDefault), slices.Equal)
	return sameServices && sameReplicas
}

func (r *run) observeFaults() diagnosis.Faults {
	f, byDefault := &r.faults, r.spec
	byDefault.RPCTimeout = 0
	return diagnosis.Faults{
		Plan: f.plan, NotStarted: f.injector.NotStarted(), Log: f.injector.Log(), Explicit: r.spec.Fault != "",
		Elapsed: r.driver.elapsed(), FalseTimeouts: f.falseTimeouts,
		RPCTimeout: f.timeouts.RPC, DefaultRPCTimeout: byDefault.Faults().Timeouts().RPC,
		Lease: f.timeouts.Lease, ClockMargin: f.timeouts.ClockMargin(),
	}
}

// observeClock returns the zero value unless the protocol assumes a bound on the offsets of clocks.
func (r *run) observeClock() diagnosis.Clock {
	bound, ok := r.spec.Design().ClockBound()
	if !ok || r.stamping.NodeClocks == nil {
		return diagnosis.Clock{}
	}
	owner, offset := r.worstClock()
	return diagnosis.Clock{
		Protocol: r.spec.Protocol, Owner: owner, Offset: offset, Bound: bound,
		OnlyFreshness: r.protocol.FreshReads && r.checks.guarantee != history.StrictSerializable.String(),
	}
}

// worstClock returns the client or node whose clock was furthest from true time, and the size of that clock's offset.
func (r *run) worstClock() (owner string, worst time.Duration) {
	consider := func(name string, clocks *clock.Clocks, i int, jump time.Duration) {
		offset := (clocks.Offset(i, r.loop.Now()) + jump).Abs()
		// With drift, the offset varies over time. Assume the worst case: the bound on clock skew, plus the jump.
		if r.spec.ClockDrift > 0 {
			offset = clocks.Bound() + jump.Abs()
		}
		if offset > worst {
			owner, worst = name, offset
		}
	}
	for c := range r.stamping.Clocks.Len() {
		consider(fmt.Sprint("client c", c), r.stamping.Clocks, c, 0)
	}
	log := r.faults.injector.Log()
	for n := range r.stamping.NodeClocks.Len() {
		for _, jump := range clockShifts(log, n) {
			consider(txnproto.NodeID(n).String(), r.stamping.NodeClocks, n, jump)
		}
	}
	return owner, worst
}

// clockShifts returns every total offset that clock jumps have given a node's clock during the run,
// including 0.
func clockShifts(log []fault.Record, node int) []time.Duration {
	jumps := slices.DeleteFunc(slices.Clone(log), func(j fault.Record) bool {
		return j.Fault.Kind != fault.ClockJump || !slices.Contains(j.Nodes, node)
	})
	shifts := []time.Duration{0}
	for _, step := range jumps {
		for _, at := range []time.Duration{step.Start, step.End} {
			var sum time.Duration
			for _, j := range jumps {
				if j.Start <= at && (at < j.End || !j.Healed) {
					sum += time.Duration(j.Fault.Value)
				}
			}
			shifts = append(shifts, sum)
		}
	}
	return shifts
}
