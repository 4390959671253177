package spec

import (
	"cmp"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
)

// This file has the values that are derived from a run's settings.

// CopiesOfShard returns the number of replicas of each shard, which is 1 without replication. If they are all in
// one zone, the smallest zone's nodes limit it.
func (r *Run) CopiesOfShard() int {
	if r.Replication == "none" {
		return 1
	}
	if r.LogsWithinZones() {
		if l, err := r.Zones(); err == nil && len(l.Names) > 1 {
			return max(1, min(r.Replicas, r.Machines/len(l.Names)))
		}
	}
	return r.Replicas
}

// FiniteRequests returns the total number of requests of a finite run, in which per-client is set or
// the workload specifies a number. It returns 0 for any other run.
func (r *Run) FiniteRequests() int {
	info := workloadInfo(r.Workload)
	switch {
	case r.PerClient > 0:
		return r.PerClient * r.Clients
	case info.Requests == 0 || r.Rate > 0:
		return 0
	case r.Requests > 0:
		return r.Requests
	default:
		return info.Requests
	}
}

// BuffersWrites reports whether clients keep their writes until they commit.
func (r *Run) BuffersWrites() bool { return r.WritePath == writeBuffered }

// SyncsInParallel reports whether a leader replicates an entry while it writes it to its own log.
func (r *Run) SyncsInParallel() bool { return r.LeaderSync == syncParallel }

// ChecksInBackground reports whether each operation in a message proceeds without waiting for the CPU time of
// the concurrency control checks (locks, validation, timestamps) of the operations before it.
func (r *Run) ChecksInBackground() bool { return r.BatchChecks == checksBackground }

// MaxStaleness returns the staleness bound of follower reads, or 0 under another read path.
func (r *Run) MaxStaleness() time.Duration {
	if r.ReadPath != readFollower {
		return 0
	}
	return cmp.Or(r.Staleness, defaultStaleness)
}

// Avoids returns the reason why the run's protocol or commit protocol does not incur the cost c, or "" if the
// cost is incurred. REQUIRES: the protocol is registered.
func (r *Run) Avoids(c txnproto.Cost) string {
	p := r.controller(txnproto.MustProtocol(r.Protocol))
	reason := cmp.Or(p.Avoids[c], r.AtomicCommit().Avoids[c])
	if params, err := r.ProtocolParams(); reason == "" && c == txnproto.CostCheckCPU && err == nil && p.Coarse != nil && p.Coarse(params) > 0 {
		return "can lock many rows at once"
	}
	return reason
}

// ClockBound returns the maximum clock error under which the run's protocol keeps its guarantee. It
// reports false if the protocol declares no such bound; see commit.System.ClockBound.
func (r *Run) ClockBound() (time.Duration, bool) {
	s := systemNamed(r.Protocol)
	if s == nil || s.ClockBound == nil {
		return 0, false
	}
	params, err := r.ProtocolParams()
	if err != nil {
		return 0, false
	}
	return s.ClockBound(params, r.ClockSkew), true
}

// Services returns the services of the run's commit protocol. It is empty if the protocol or its
// parameters are not valid.
func (r *Run) Services() []commit.ServiceType {
	if _, ok := txnproto.ProtocolNamed(r.Protocol); !ok {
		return nil
	}
	declare := r.AtomicCommit().Services
	if declare == nil {
		return nil
	}
	params, err := r.ProtocolParams()
	if err != nil {
		return nil
	}
	return declare(params)
}

// HasOracle reports whether the run gets its timestamps from a timestamp oracle. In the numbering of services,
// the oracle comes after those that Services returns.
func (r *Run) HasOracle() bool {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	return ok && r.Timestamps == client.FromOracle && r.controller(p).Draws != 0
}

// ElectsLeaders reports whether the run begins with Raft elections. Otherwise its leaders are in place from the start.
func (r *Run) ElectsLeaders() bool {
	return r.Replication == "raft" || r.Replication == "quorum" && r.InitialLeaders != leadersPreset
}
