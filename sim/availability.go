package sim

import (
	"strings"
	"time"

	"interleave/internal/audit"
	"interleave/internal/fault"
	"interleave/nodes"
	"interleave/reports"
	"interleave/sim/event"
	"interleave/txnproto"
)

// minOutage is the shortest gap between commits that can be an outage.
func (r *run) minOutage() time.Duration {
	const latencies = 3
	return max(latencies*r.slowestUncontended, 10*time.Millisecond)
}

// leaderRecorder records leader changes on their way from the replication to the cluster.
type leaderRecorder struct {
	*nodes.Cluster
	loop    *event.Loop
	last    []txnproto.NodeID // by shard: the newest leader, also while there is none
	active  []event.Time      // by shard: when that leader was elected or last committed an entry
	changes []leaderChange
}

type leaderChange struct {
	shard    txnproto.ShardID
	from, to txnproto.NodeID
	gap      audit.Interval // from the old leader's last commit to the election
}

func newLeaderRecorder(c *nodes.Cluster) *leaderRecorder {
	cfg := c.Config()
	return &leaderRecorder{Cluster: c, loop: cfg.Loop, last: make([]txnproto.NodeID, cfg.Shards), active: make([]event.Time, cfg.Shards)}
}

// Lead implements nodes.ReplicationHost.
func (l *leaderRecorder) Lead(s txnproto.ShardID, n txnproto.NodeID, term uint64) {
	now := l.loop.Now()
	l.changes = append(l.changes, leaderChange{s, l.last[s], n, audit.Interval{From: l.active[s], To: now}})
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

// measureAvailability adds the effect of the faults up to now to the result.
func (r *run) measureAvailability(now event.Time) {
	if r.checks.auditor == nil {
		return
	}
	a := &reports.Availability{Faults: []reports.Fault{}, Outages: []reports.Outage{}, Failovers: []reports.Failover{}}
	a.ElectionTimeoutNS = int64(r.timeouts.Election)
	var starts []event.Time
	log := r.faults.injector.Log()
	for _, f := range log {
		name, _, _ := strings.Cut(f.Fault.String(), "@")
		a.Faults = append(a.Faults, reports.Fault{Name: name, Targets: f.Targets, FromNS: int64(f.Start), ToNS: int64(f.End)})
		starts = append(starts, r.began.Add(f.Start))
	}
	if len(log) > 0 {
		service := r.checks.auditor.service
		outages, threshold := service.Outages(starts[0], now)
		for _, o := range outages {
			a.Outages = append(a.Outages, reports.Outage{FromNS: int64(o.From.Sub(r.began)), ToNS: int64(o.To.Sub(r.began))})
			a.UnavailableNS += int64(o.Length())
		}
		recovery := service.Recovery(audit.Interval{From: r.began, To: now}, starts, outages, threshold)
		a.MinOutageNS, a.Baseline = int64(threshold), recovery.Baseline
		if recovery.Recovered {
			a.RecoveryNS = new(int64(recovery.Time))
		}
		a.Failovers = r.failovers(log)
	}
	r.result.SetAvailability(a)
}

// failovers times the leader changes since the clients started. An idle leader commits nothing,
// so a failover starts with the first fault after the old leader's last commit, if there is one.
func (r *run) failovers(log []fault.Record) []reports.Failover {
	all := []reports.Failover{}
	for _, c := range r.faults.leaders.changes {
		from, elected := c.gap.From.Sub(r.began), c.gap.To.Sub(r.began)
		if elected <= 0 {
			continue
		}
		for _, f := range log {
			if from <= f.Start && f.Start < elected {
				from = f.Start
				break
			}
		}
		all = append(all, reports.Failover{
			Shard: c.shard.String(), From: c.from.String(), To: c.to.String(), ElectedNS: int64(elected), DurationNS: int64(elected - max(from, 0)),
		})
	}
	return all
}
