package detock

import (
	"slices"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/deterministic/replica"
)

var (
	resolvedDeadlocks = txnproto.RegisterCounter(txnproto.Counter{Name: "resolved-deadlocks", Help: "deadlocks that were resolved without an abort, counted in one region", Diagnostic: true})
	deadlockedTxns    = txnproto.RegisterCounter(txnproto.Counter{Name: "deadlocked-txns", Help: "transactions in those deadlocks", Diagnostic: true})
)

// resolver ends deadlocks. At each interval it sends the other partitions of its region the dependencies that are new
// here. Each partition thus builds the region's whole graph, and finds the same components in it.
type resolver struct {
	s        *replica.Shard
	interval time.Duration
	graph    graph
	unsent   dependencies
	timerSet bool
}

// dependencies is a message between resolvers.
type dependencies []dependency

func (dependencies) Name() string { return "dependencies" }

func (all dependencies) Bytes() (n int) {
	const perTxn, perEdge = 16, 8
	for i := range all {
		n += perTxn + perEdge*len(all[i].after)
	}
	return n
}

func (r *resolver) onRequested(t *replica.Txn, after []txnproto.TxnID, last bool) {
	if r.s.Geography.Regions == 1 { // a single log has no cycles
		return
	}
	r.unsent = append(r.unsent, dependency{txn: t.Tx.ID, partitions: t.Partitions(), after: slices.Clone(after), last: last})
	r.setTimer()
}

func (r *resolver) receive(reported dependencies) {
	r.graph.add(reported)
	r.setTimer()
}

// setTimer waits for the next interval, since only new dependencies can change the graph. The partitions' intervals
// are staggered, as those of independent machines would be.
func (r *resolver) setTimer() {
	if s := r.s; !r.timerSet {
		r.timerSet = true
		phase := r.interval * time.Duration(s.Partition) / time.Duration(s.Geography.Partitions)
		s.After(r.interval-(time.Duration(s.Host.Now())+phase)%r.interval, "deadlock resolution", r.run)
	}
}

func (r *resolver) run() {
	s, stats := r.s, r.s.Host.Stats()
	for partition := range s.Geography.Partitions {
		if partition != s.Partition && r.unsent != nil {
			s.Post(s.Geography.Shard(s.Region, partition), r.unsent)
		}
	}
	r.graph.add(r.unsent)
	r.unsent, r.timerSet = nil, false
	stats.Steps += r.graph.removeStable(func(component []txnproto.TxnID) {
		slices.Sort(component)
		s.Resolve(component)
		if s.Host.Shard() == 0 {
			resolvedDeadlocks.Add(stats, 1)
			deadlockedTxns.Add(stats, uint64(len(component)))
		}
	})
}
