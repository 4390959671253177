package spec

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/workloads/pgbench"
)

// readPathNames are the values of the setting read-path, indexed by nodes.ReadPath.
var readPathNames = []string{"lease", "read-index", "follower"}

const defaultStaleness = time.Second

func readPathField() Field {
	return choice(Field{
		Name: "read-path", Group: groupCluster, Default: readPathNames[nodes.ReadLease], omitDefault: true,
		Choices: func() []string { return readPathNames },
		Help:    "who serves reads: the leader, under its lease or after a round of heartbeats (read-index); or, for read-only transactions, the nearest replica (follower)",
	}, func(r *Run) *string { return &r.ReadPath })
}

func stalenessField() Field {
	return only("read-path", "read-path follower", func(r *Run) bool { return r.LeaderReads() == nodes.ReadFollower }, duration(Field{
		Name: "staleness", Group: groupCluster, Default: units.Duration(defaultStaleness), Min: float64(time.Millisecond),
		Help: "with --read-path follower: a read-only transaction sees every write that was acknowledged this long before it began",
	}, func(r *Run) *time.Duration { return &r.Staleness }))
}

// MaxStaleness returns the staleness bound of follower reads, or 0 under another read path.
func (r *Run) MaxStaleness() time.Duration {
	if r.LeaderReads() != nodes.ReadFollower {
		return 0
	}
	return cmp.Or(r.Staleness, defaultStaleness)
}

// LeaderReads returns the run's read path. An empty ReadPath is the default.
func (r *Run) LeaderReads() nodes.ReadPath {
	return nodes.ReadPath(max(0, slices.Index(readPathNames, r.ReadPath)))
}

// checkReadPath refuses read-index where the log already confirms the leader, and unsafe follower reads.
func (r *Run) checkReadPath(p *txnproto.Protocol) error {
	if r.LeaderReads() == nodes.ReadFollower {
		return r.checkFollowerReads(r.controller(p))
	}
	if p.Sequenced && r.LeaderReads() == nodes.ReadIndex {
		return r.incompatible("read-path", "protocol", "orders its reads through the replicated log", readPathNames[nodes.ReadLease])
	}
	return nil
}

func (r *Run) checkFollowerReads(p *txnproto.Protocol) error {
	other, reason := "protocol", ""
	switch {
	case p.System != nil && !p.FollowerReads:
		reason = "does not model closed timestamps"
	case !p.Versioning.KeepsOld():
		reason = "keeps no old versions"
	case p.Versioning != txnproto.VersionByCommit:
		reason = "must see every read, to reject the writes that come too late for it"
	case !p.FollowerReads:
		reason = "may need to track or lock the reads of read-only transactions"
	case r.Workload == pgbench.Name:
		other, reason = "workload", "takes the snapshots and table locks of its statements at the leader"
	case r.Replication == "none":
		other, reason = "replication", "has no followers"
	case r.Replicas == 1:
		other, reason = "replicas", "leaves no followers"
	case r.Timestamps == client.FromClock && r.MaxStaleness() <= 2*r.ClockSkew:
		return r.incompatible("staleness", "clock-skew", "lets two clocks differ by at least that much", "more than "+units.Duration(2*r.ClockSkew))
	default:
		return nil
	}
	return r.incompatible("read-path", other, reason, readPathNames[nodes.ReadLease])
}
