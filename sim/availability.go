package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/reports/analysis/backlog"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/audit"
)

// minOutage returns the shortest gap between commits that can count as an outage.
func minOutage(slowestUncontended time.Duration) time.Duration {
	const latencies = 3
	return max(latencies*slowestUncontended, 10*time.Millisecond)
}

// leaderRecorder sits between the replication layer and the cluster, and records every leader change.
type leaderRecorder struct {
	*nodes.Cluster
	loop *event.Loop
	// last holds each shard's most recent leader, even if that node no longer leads.
	last []txnproto.NodeID
	// active holds, for each shard, the time at which its most recent leader was elected or last committed an entry.
	active  []event.Time
	changes []leaderChange

	successors   map[txnproto.ShardID]txnproto.NodeID // the target node of each leadership transfer in progress
	lastTransfer event.Time                           // when the latest transfer began; 0 if there was none
}

type leaderChange struct {
	of       string // the name of the shard or service
	from, to string
	gap      audit.Interval // the time from the old leader's last commit to the election
	transfer bool           // a leadership transfer, as opposed to a failover
}

func newLeaderRecorder(c *nodes.Cluster) *leaderRecorder {
	cfg := c.Config()
	return &leaderRecorder{
		Cluster: c, loop: cfg.Loop, last: make([]txnproto.NodeID, cfg.Shards), active: make([]event.Time, cfg.Shards),
		successors: map[txnproto.ShardID]txnproto.NodeID{},
	}
}

func (l *leaderRecorder) onTransfer(s txnproto.ShardID, to txnproto.NodeID) {
	l.successors[s], l.active[s], l.lastTransfer = to, l.loop.Now(), l.loop.Now()
}

// transferredWithin reports whether a leader stepped down for a transfer at most d ago.
func (l *leaderRecorder) transferredWithin(d time.Duration) bool {
	return l != nil && l.lastTransfer > 0 && l.loop.Now().Sub(l.lastTransfer) <= d
}

// Lead implements nodes.ReplicationHost.
func (l *leaderRecorder) Lead(s txnproto.ShardID, n txnproto.NodeID, term uint64) {
	now := l.loop.Now()
	successor, asked := l.successors[s]
	delete(l.successors, s)
	l.changes = append(l.changes, leaderChange{s.String(), l.last[s].String(), n.String(), audit.Interval{From: l.active[s], To: now}, asked && successor == n})
	l.last[s], l.active[s] = n, now
	l.Cluster.Lead(s, n, term)
}

// Applied implements nodes.ReplicationHost.
func (l *leaderRecorder) Applied(a nodes.Applied) {
	if a.Leader && a.Node == l.last[a.Shard] {
		l.active[a.Shard] = l.loop.Now()
	}
	l.Cluster.Applied(a)
}

// allChanges returns the leader changes of the shards and the services, in order of election.
func (l *leaderRecorder) allChanges() []leaderChange {
	all := slices.Clone(l.changes)
	for _, g := range groupsOf(l.Services()) {
		name := g.Leader().Name()
		for i, t := range g.Terms[1:] {
			old := g.Terms[i]
			all = append(all, leaderChange{
				of: name, from: fault.MachineName(name, old.Member), to: fault.MachineName(name, t.Member), gap: audit.Interval{From: old.Renewed, To: t.Elected},
			})
		}
	}
	slices.SortStableFunc(all, func(a, b leaderChange) int { return cmp.Compare(a.gap.To, b.gap.To) })
	return all
}

// availability measures the outages, the failovers and the recovery up to now.
//
// REQUIRES: the run has a fault plan.
func (f *faults) availability(now event.Time, lockTimer time.Duration) *result.Availability {
	a := &result.Availability{Faults: []result.Fault{}, Outages: []result.Outage{}, Failovers: []result.Failover{}}
	a.ElectionTimeoutNS, a.SurgesOnly = int64(f.timeouts.Election), !f.plan.HasFailures()
	log := f.injector.Log()
	for _, applied := range log {
		name, _, _ := strings.Cut(applied.Fault.String(), "@")
		a.Faults = append(a.Faults, result.Fault{Name: name, Targets: applied.Targets, FromNS: int64(applied.Start), ToNS: int64(applied.End)})
	}
	if len(log) == 0 {
		return a
	}
	if a.SurgesOnly {
		f.backlog.Judge(a, now, backlog.Observations{})
		return a
	}

	service, d := f.auditor.service, disruptions(log, f.leaders.allChanges(), f.driver.began)
	d.Timer = lockTimer
	outages, threshold := service.Outages(d, now)
	for _, o := range outages {
		a.Outages = append(a.Outages, result.Outage{FromNS: int64(o.From.Sub(f.driver.began)), ToNS: int64(o.To.Sub(f.driver.began))})
		a.UnavailableNS += int64(o.Length())
	}
	a.MinOutageNS, a.Failovers = int64(threshold), f.leaderChanges(log, false)
	a.Transfers = f.leaderChanges(log, true)
	placement := f.leaders.displaced()
	impairs := func(active fault.Fault) bool { return !active.Kind.StopsNodes() }
	f.backlog.Judge(a, now, backlog.Observations{
		ClosedLoop: f.spec.Rate == 0,
		Throughput: service.Recovery(audit.Interval{From: f.driver.began, To: now}, d, outages),
		Displaced:  placement != "",
		Impaired:   slices.ContainsFunc(f.injector.Active(), impairs) || f.cluster.Degraded(),
	})
	if a.Backlog != nil && a.Reason == result.DisplacedLeaders {
		a.Backlog.Cause = placement
	}
	if a.LastingLoss != nil {
		a.LastingLoss.Cause = describeLoss(a, placement)
	}
	return a
}

// describeLoss returns the text that a result stores as the cause of its lasting loss.
func describeLoss(a *result.Availability, placement string) string {
	if a.Reason == result.DisplacedLeaders {
		return placement
	}
	state, b := "the system collapsed", a.LastingLoss.Backlog
	if a.Reason == result.LastingFault {
		state = "the system thrashes while the fault lasts"
	}
	return fmt.Sprintf("%s: %s requests are in progress instead of %s, and conflicts take %s of their time",
		state, units.Count(b.Final), units.Digits(b.Before), units.Share(b.Blocking+b.Restarts))
}

// disruptions returns the periods of the faults, and the times of the elections since the clients started.
func disruptions(log []fault.Record, changes []leaderChange, began event.Time) (d audit.Disruptions) {
	for _, f := range log {
		period := audit.Interval{From: began.Add(f.Start), To: began.Add(f.End)}
		d.Faults = append(d.Faults, audit.Fault{Interval: period, Interrupts: interrupts(f.Fault)})
	}
	for _, c := range changes {
		if c.gap.To > began {
			d.Elections = append(d.Elections, c.gap.To)
		}
	}
	return d
}

// interrupts reports whether a fault can stop the cluster from serving requests, as opposed to only slowing it down.
func interrupts(f fault.Fault) bool {
	switch f.Kind.Name {
	case "slow-disk", "delay", "duplicate", "surge":
		return false
	case "loss":
		return f.Value >= 0.5
	default:
		return true
	}
}

// displaced returns a message if failovers have left the leaders worse placed than at the start, and "" otherwise. The
// placement is worse if more leaders share one node, or if a leader has moved to another zone.
func (l *leaderRecorder) displaced() string {
	const cause = "leaders did not move back: "
	cfg := l.Config()
	before, after := make([]int, cfg.Machines), make([]int, cfg.Machines)
	first := func(s int) txnproto.NodeID { return cfg.ReplicaNode(s, 0) }
	for s, n := range l.last {
		before[first(s)]++
		after[n]++
	}
	if most := slices.Max(after); most > slices.Max(before) {
		n := slices.Index(after, most)
		return fmt.Sprintf("%s%v leads %d shards instead of %d", cause, txnproto.NodeID(n), most, before[n])
	}
	zone := func(n txnproto.NodeID) string { return cfg.Net.Config().Zones[cfg.Net.Zone(netsim.Site(n))] }
	for s, n := range l.last {
		if zone(n) != zone(first(s)) {
			return fmt.Sprintf("%s%v is led from %s instead of %s", cause, txnproto.ShardID(s), zone(n), zone(first(s)))
		}
	}
	for _, g := range groupsOf(l.Services()) {
		if is, was := zone(txnproto.NodeID(g.Leader().Site())), zone(txnproto.NodeID(g.Members[0].Site())); is != was {
			return fmt.Sprintf("%sthe %s runs in %s instead of %s", cause, g.Leader().Name(), is, was)
		}
	}
	return ""
}

// leaderChanges returns the failovers since the clients started. If the argument transfers is true, it returns the
// leadership transfers instead. A failover's duration is measured from the first fault after the old leader's last
// commit, because the old leader may merely have been idle until that fault. If no fault started between that commit
// and the election, the duration is measured from the commit. For an elected service, the last renewal of its lease
// takes the place of the last commit.
func (f *faults) leaderChanges(log []fault.Record, transfers bool) []result.Failover {
	all := []result.Failover{}
	for _, c := range f.leaders.allChanges() {
		from, elected := c.gap.From.Sub(f.driver.began), c.gap.To.Sub(f.driver.began)
		if elected <= 0 || c.transfer != transfers {
			continue
		}
		for _, applied := range log {
			if !c.transfer && from <= applied.Start && applied.Start < elected {
				from = applied.Start
				break
			}
		}
		all = append(all, result.Failover{
			Shard: c.of, From: c.from, To: c.to, ElectedNS: int64(elected), DurationNS: int64(elected - max(from, 0)),
		})
	}
	return all
}
