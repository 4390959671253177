package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/registry"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
)

// costMeter accumulates the work of the CPUs and disks since the start of the run, for the cost check. It is needed
// because the devices' own statistics are reset whenever a measurement window opens.
type costMeter struct {
	cluster       *nodes.Cluster
	logs          nodes.Replication
	charges       audit.Charges
	messageEnds   uint64 // see netsim.KindStats.MachineEnds
	syncedWrites  uint64 // see audit.Hardware.SyncedWrites
	leaderChanges uint64
}

// collect adds the devices' current statistics to the totals. It must be called before each reset of those
// statistics, and once at the end of the run.
func (m *costMeter) collect() {
	addWork := func(cpu *station.CPU, work nodes.Work) {
		m.charges.CPU += cpu.Stats().Busy
		m.charges.PageReads += work.PageReads
		m.charges.PageWrites += work.PageWrites
		m.charges.Messages += allMessageCPU(&work)
		m.charges.Scans += work.ScanCPU
		m.charges.Apply += work.ApplyCPU
		m.charges.Log += work.LogCPU
	}
	addDisk := func(d station.DiskStats) {
		m.charges.Syncs += d.Syncs
		m.charges.LogBytes += uint64(d.Bytes)
		m.syncedWrites += d.Writes
	}
	for _, p := range nodes.CPUPools(m.cluster) {
		addWork(p.CPU, p.Work())
	}
	for n := range txnproto.NodeID(m.cluster.Config().Machines) {
		addDisk(m.cluster.Disk(n).Stats())
		for _, t := range nodes.ServerOf(m.cluster, n).Threads {
			m.charges.Stages += t.Charged
		}
	}
	for i, s := range m.cluster.Services() {
		addWork(s.CPU(), nodes.ServiceWork(m.cluster, i))
		addDisk(s.Disk().Stats())
	}
	for kind, k := range m.cluster.Config().Net.Stats().Kinds {
		if k.MachineEnds > 0 && nodes.CostsCPU(m.cluster, wire.MsgKind(kind)) {
			m.messageEnds += k.MachineEnds
		}
	}
	m.charges.Checks += m.cluster.Control().Checks
	m.charges.Latches += nodes.LatchStats(m.cluster).Held
	m.leaderChanges += m.logs.Stats().Elections
}

// costBounds returns, for each kind of work, the amount that the devices were charged and a lower bound on that
// amount.
//
// REQUIRES: the run has reached its final state.
func (r *run) costBounds() (bounds []result.CostBound) {
	s, meter := &r.spec, &r.window.costs
	meter.collect()
	h := audit.Hardware{
		CPUCommit: s.CPUCommit, CPUCheck: s.CPUCheck, PageIO: s.PageIO, BufferHits: s.BufferHits, ForcePages: s.PageWrites == "commit",
		CPULog: s.CPULog, LogSyncs: uint64(s.LogSyncs), SyncedWrites: meter.syncedWrites,
		Fsync: s.Fsync, ValueBytes: r.workload.ValueBytes(), Replicas: s.Geography().ReplicasOfShard(),
		QuorumLink: quorumLink(r.cluster.Config(), meter.leaderChanges > 0), Interrupted: meter.leaderChanges * uint64(s.Clients),
	}
	h.RetryDiscount, h.RetryDelay = s.RetryDiscount, shortestRetryDelay(s)
	if execmode.Latches(r.protocol).Install {
		h.Latch = r.cluster.Config().Latch
	}
	h.CPUMessage, h.MessageEnds, h.CPUApply, h.Followers = s.CPUMessage, r.chargeableEnds(), s.CPUApply, h.Replicas/2
	// The rows of a scan are estimated from the leader's store, which a follower read may lack during a fault.
	if !s.Faults().HasFailures() || nodes.ReadPathNamed(s.ReadPath) != nodes.ReadFollower {
		h.CPURow, h.Shards = s.CPURow, uint64(s.Shards)
	}
	for _, stage := range r.protocol.Stages {
		h.Stages += r.cluster.Config().StageTimes[stage]
	}
	// Under full replication, the log holds a transaction's input rather than the rows that it writes. A written row
	// therefore takes only the bytes of its entry in the read/write set (a txnproto.Claim), and no follower applies it.
	if s.Geography().FullyReplicated() {
		h.ValueBytes, h.Followers = min(h.ValueBytes, txnproto.ClaimBytes), 0
	}
	if r.protocol.Leaderless { // The client has the place of a leader, and each replica executes the writes.
		h.Replicas++
		h.Followers, h.QuorumLink = 0, clientQuorumLink(r.cluster)
	}
	for class := range txnproto.ClassID(len(r.workload.Classes())) {
		h.CPUOp = append(h.CPUOp, operationTime(r.workload, class, s.CPUOp))
	}
	for c := range txnproto.NumCosts {
		h.Avoids[c] = s.Design().Avoids(c) != ""
	}
	for _, b := range audit.CheckCosts(r.ledger.Demand(), &h, meter.charges) {
		bounds = append(bounds, result.CostBound(b))
	}
	return bounds
}

// chargeableEnds returns audit.Hardware.MessageEnds. It is 0 under failure detection, when messages are also lost,
// duplicated or discarded unread, and the network cannot tell periodic heartbeats from those that confirm a read.
func (r *run) chargeableEnds() uint64 {
	if nodes.DetectsFailures(r.cluster) {
		return 0
	}
	// Each pending event may be a message of the replication that has yet to be received, and so may each message that
	// waits behind a lost one.
	unpaid := nodes.UnreceivedMessages(r.cluster) + uint64(r.loop.Len()+r.cluster.Config().Net.HeldBack())
	return r.window.costs.messageEnds - min(r.window.costs.messageEnds, unpaid)
}

// shortestRetryDelay returns audit.Hardware.RetryDelay. It is 0 if the run has neither timer slack nor a retry buffer,
// or if it has faults, which can cut a backoff short.
func shortestRetryDelay(s *spec.Run) (d time.Duration) {
	policy, buffered := s.RetryPolicy(), bufferedRetries(s) > 0
	if policy.TimerSlack == 0 && !buffered || s.Faults().Detected() {
		return 0
	}
	if policy.Policy == client.RetryFixed || policy.Policy == client.RetryExponential {
		// Delay is shortest for the first retry and a draw of 0.
		d = policy.Delay(2, 0, 0)
	}
	if !buffered { // a client that is busy until a backoff ends does not sleep
		d += policy.TimerSlack
	}
	return d
}

// operationTime returns the distribution of the CPU time of an operation in a transaction class. It returns
// byDefault unless the workload defines a distribution for the class.
func operationTime(w txnproto.Workload, class txnproto.ClassID, byDefault rng.Dist) rng.Dist {
	if w, ok := w.(interface {
		CPUOp(txnproto.ClassID) (rng.Dist, bool)
	}); ok {
		if own, ok := w.CPUOp(class); ok {
			return own
		}
	}
	return byDefault
}

// quorumLink returns the two one-way latencies between a leader and the follower whose acknowledgement completes a
// majority. It uses the shard for which that round trip is shortest. If anyLeader is set, it considers every replica
// as a possible leader, because any replica may have led after a leader change.
func quorumLink(cfg *nodes.Config, anyLeader bool) [2]rng.Dist {
	shortest := shortestLink{net: cfg.Net.Config()}
	for shard := 0; shard < cfg.Shards && cfg.Replicas > 1; shard++ {
		var replicas []txnproto.NodeID
		for j := range cfg.Replicas {
			replicas = append(replicas, cfg.ReplicaNode(shard, j))
		}
		for j := 0; j == 0 || anyLeader && j < len(replicas); j++ {
			followers := slices.Delete(slices.Clone(replicas), j, j+1)
			shortest.consider(shortest.net.Sites[replicas[j]], followers, cfg.Replicas/2)
		}
	}
	return shortest.link
}

// clientQuorumLink is quorumLink for a leaderless protocol, whose clients wait for a majority by themselves.
func clientQuorumLink(cluster *nodes.Cluster) [2]rng.Dist {
	shortest := shortestLink{net: cluster.Config().Net.Config()}
	for from := range netsim.Zone(len(shortest.net.Zones)) {
		for _, replicas := range nodes.ReplicaGroups(cluster) {
			shortest.consider(from, replicas, len(replicas)/2+1)
		}
	}
	return shortest.link
}

// shortestLink keeps the link with the shortest round trip among those that complete a quorum.
type shortestLink struct {
	net       *netsim.Config
	found     bool
	roundTrip time.Duration
	link      [2]rng.Dist
}

// consider adds the link from a zone to the last of the given number of nearest replicas.
func (s *shortestLink) consider(from netsim.Zone, replicas []txnproto.NodeID, quorum int) {
	roundTrip := func(n txnproto.NodeID) time.Duration { return s.net.RoundTrip(from, s.net.Sites[n]) }
	byDistance := slices.SortedStableFunc(slices.Values(replicas), func(a, b txnproto.NodeID) int { return cmp.Compare(roundTrip(a), roundTrip(b)) })
	last := byDistance[quorum-1]
	if s.found && roundTrip(last) >= s.roundTrip {
		return
	}
	to := s.net.Sites[last]
	s.found, s.roundTrip = true, roundTrip(last)
	s.link = [2]rng.Dist{s.net.Latency[from][to], s.net.Latency[to][from]}
}

// costCheck returns the outcome of the cost check, which compares the work charged to the devices with lower bounds.
// A violated bound fails the run.
func (c *finalChecks) costCheck() result.Check {
	check := result.Check{Name: result.CostCheck, Status: result.CheckPassed}
	if !c.stateChecked {
		return noFinalState.of(result.CostCheck)
	}
	var violations, avoided []string
	for _, b := range c.report.result.Costs {
		if b.Charged < b.Bound {
			violations = append(violations, b.String())
		}
	}
	for cost := range txnproto.NumCosts {
		if reason := c.spec.Design().Avoids(cost); reason != "" {
			avoided = append(avoided, fmt.Sprintf("not checked for %s: it %s", cost, reason))
		}
	}
	check.Detail = strings.Join(avoided, "; ")
	if violations != nil {
		check.Status, check.Verdict, check.Detail = result.CheckFailed, result.VerdictCost, strings.Join(violations, "; ")
		if _, external := registry.Extended(registry.Protocol, c.spec.Protocol); external {
			check.Detail += "; a controller must count its checks, or declare in Protocol.Avoids why it lacks a cost"
		}
		c.report.fail(result.VerdictCost, "%s", check.Detail)
	}
	return check
}
