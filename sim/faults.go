package sim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/nodes/replication"
	"interleave/nodes/servicenode"
	"interleave/reports/analysis/backlog"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// The type faults injects the planned faults into a run. Its fields "conditions" and "leaders" are nil in a run without
// failure detection, "injector" and "backlog" in a run without a fault plan, and "auditor" also if the plan has only surges.
type faults struct {
	spec     *spec.Run
	timeouts spec.Timeouts
	driver   *driver
	cluster  *nodes.Cluster
	logs     nodes.Replication
	outages  outages

	plan       fault.Plan
	conditions *fault.Conditions
	leaders    *leaderRecorder
	injector   *fault.Injector
	auditor    *auditor
	backlog    *backlog.Recorder

	falseTimeouts int // number of attempts that timed out although no fault explains the timeout
}

// reconnectsPerElection is how often in one election timeout a client tries a node that refuses connections. The client
// is waiting for an election, so a long RPC timeout must not slow it down.
const reconnectsPerElection = 20

// planFaults parses the run's fault plan.
func (r *run) planFaults() (err error) {
	if r.faults.plan, err = r.spec.Faults().Plan(); r.spec.Faults().Detected() {
		r.faults.conditions = fault.NewConditions(r.loop, r.spec.Seed, r.spec.Machines)
	}
	return err
}

// raftConfig returns the configuration of the run's Raft groups.
func (r *run) raftConfig() replication.RaftConfig {
	t := r.faults.timeouts
	cfg := replication.RaftConfig{
		Config: replication.Under(r.cluster), Bubble: r.bubble, DataDir: r.spec.DataDir, SnapshotEvery: snapshotEvery,
		HeartbeatInterval: t.Heartbeat, ElectionMin: t.Election, ElectionMax: 2 * t.Election, Lease: t.Lease,
	}
	if r.spec.Faults().Detected() {
		r.faults.leaders = newLeaderRecorder(r.cluster)
		cfg.Host, cfg.OnTransfer = r.faults.leaders, r.faults.leaders.onTransfer
		if r.zones.Leaders != nil {
			cfg.Preferred = func(n txnproto.NodeID) bool { return r.zones.Preferred(int(n)) }
		}
	}
	return cfg
}

// start begins failure detection and schedules the planned faults, whose times are relative to the current time.
func (f *faults) start(clients *client.Clients) (err error) {
	if !f.spec.Faults().Detected() && len(f.plan) == 0 {
		return nil
	}
	if f.spec.Faults().Detected() {
		f.cluster.DetectFailures()
	}
	if len(f.plan) == 0 {
		return nil
	}
	cfg := f.cluster.Config()
	f.backlog = backlog.New(cfg.Loop.Now())
	shape := f.spec.Faults().Shape()
	shape.Services = namesBySite(f.cluster.Services())
	record := faultEvents(cfg.Events)
	f.injector, err = fault.Inject(f.plan, fault.Config{
		Loop: cfg.Loop, Conditions: f.conditions, Shape: shape,
		ClientSites: len(cfg.Net.Config().Zones), SiteZones: cfg.Net.Config().Sites,
		Clients: faultClients{clients, f}, Cluster: &faultTarget{f.cluster, f.leaders},
		OnChange: func(id int, change fault.Record) {
			record(id, change)
			f.outages.faultChanged(change)
		},
	})
	if err != nil {
		return fmt.Errorf("fault: %w", err)
	}
	return nil
}

// faultTarget implements fault.Cluster.
type faultTarget struct {
	cluster *nodes.Cluster
	leaders *leaderRecorder
}

func (t *faultTarget) Leader(shard int) int {
	if n, ok := t.cluster.Leader(txnproto.ShardID(shard)); ok {
		return int(n)
	}
	return int(t.leaders.last[shard])
}

func (t *faultTarget) Replica(shard, i int) int {
	return int(nodes.ReplicaGroups(t.cluster)[shard][i])
}

func (t *faultTarget) ServiceLeader(name string) (site int, elected bool) {
	for _, g := range groupsOf(t.cluster.Services()) {
		if leader := g.Leader(); leader.Name() == name {
			return int(leader.Site()), true
		}
	}
	return 0, false
}

func (t *faultTarget) Crash(node int) {
	if s := t.service(node); s != nil {
		s.Crash()
		return
	}
	t.cluster.Crash(txnproto.NodeID(node))
}

// service returns the service's machine at a network site, or nil if the site has no service.
func (t *faultTarget) service(site int) servicenode.Machine {
	for _, s := range t.cluster.Services() {
		if int(s.Site()) == site {
			return s
		}
	}
	return nil
}

func (t *faultTarget) Restart(node int) {
	if s := t.service(node); s != nil {
		s.Restart()
	} else if err := t.cluster.Restart(txnproto.NodeID(node)); err != nil {
		panic(err) // the replica could not reopen its own store
	}
}

func (t *faultTarget) SlowDisk(node int, factor float64) {
	if s := t.service(node); s != nil {
		s.Disk().SlowBy(factor)
		return
	}
	t.cluster.Disk(txnproto.NodeID(node)).SlowBy(factor)
}

// faultClients implements fault.Clients.
type faultClients struct {
	clients *client.Clients
	faults  *faults
}

func (c faultClients) Kill(id int) {
	c.setDead(id, true)
	c.clients.Kill(txnproto.ClientID(id))
}

func (c faultClients) Revive(id int) {
	c.setDead(id, false)
	c.clients.Revive(txnproto.ClientID(id))
}

func (c faultClients) setDead(id int, dead bool) {
	c.faults.auditor.service.SetDead(txnproto.ClientID(id), dead, c.faults.driver.loop.Now())
	c.faults.outages.requestsHeld()
}

// isDead reports whether a fault has stopped a client. id is negative for an arrival that has none yet.
func (f *faults) isDead(id txnproto.ClientID) bool {
	return f.auditor != nil && id >= 0 && f.auditor.service.Dead(id)
}

// recoveryTime returns how long a lack of progress is tolerated after a fault. The limit is generous, because a run
// that exceeds it fails.
func (f *faults) recoveryTime() time.Duration {
	var catchUp time.Duration
	if logs, ok := f.logs.(interface{ CatchUpTime() time.Duration }); ok {
		catchUp = logs.CatchUpTime()
	}
	return max(10*time.Second, f.timeouts.Recovery()+max(f.timeouts.Recovery(), 2*catchUp)) + f.plan.Lag()
}

// recovering reports whether a planned fault explains a lack of progress.
func (f *faults) recovering() bool { return f.plan.Disrupts(f.driver.elapsed(), f.recoveryTime()) }

// countTimeout counts a timed-out attempt in falseTimeouts, unless a fault or a leadership transfer explains the
// timeout.
func (f *faults) countTimeout() {
	if plan := f.plan; !plan.Disrupts(f.driver.elapsed(), f.timeouts.Recovery()+plan.Lag()) && !f.leaders.transferredWithin(f.timeouts.Recovery()) && f.obstacle() == "" {
		f.falseTimeouts++
	}
}

// healingTime returns an upper bound on how long the effects of a fault last after it has healed.
func (f *faults) healingTime() time.Duration {
	if !f.spec.Faults().Detected() {
		return 0
	}
	var sync time.Duration // a sync on a slowed disk may still be in progress
	for n := range f.spec.Machines {
		sync = max(sync, f.cluster.Disk(txnproto.NodeID(n)).Backlog())
	}
	for _, s := range f.cluster.Services() {
		sync = max(sync, s.Disk().Backlog())
	}
	return f.recoveryTime() + sync
}

// obstacle returns the reason why the faults in effect may prevent progress, or "".
func (f *faults) obstacle() string {
	if !f.plan.HasFailures() {
		return ""
	}
	if f.spec.Geography().FullyReplicated() && slices.ContainsFunc(f.injector.Active(), fault.Fault.Silences) {
		return "leaders are not replaced under full replication"
	}
	return f.injector.Obstacle(min(f.timeouts.RPC, f.timeouts.Lease) / harmlessDelayDivisor)
}

// describeActive names the faults in effect, for the explanation of a stall.
func (f *faults) describeActive() string {
	if active := f.injector.Active(); len(active) > 0 {
		return "; faults in effect: " + active.String()
	}
	return ""
}
