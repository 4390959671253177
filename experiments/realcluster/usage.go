package realcluster

import (
	"maps"
	"slices"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/reports/result"
)

// takeUsage returns what all processes have done since the previous call.
func (r *run) takeUsage() *transport.Usage {
	total, clients := &transport.Usage{}, r.network.TakeUsage()
	total.Add(clients)
	var nodes []*transport.Usage
	for _, answer := range r.ask(transport.Message{Kind: transport.Report}) {
		total.Add(answer.Usage)
		nodes = append(nodes, answer.Usage)
	}
	for _, pool := range r.cluster.CPUPools() {
		total.OtherCPU = max(total.OtherCPU, otherLoad(pool, clients, nodes))
	}
	return total
}

// otherLoad returns the share of a pool's CPUs that was busy, but not with the processes of the run.
func otherLoad(pool machine.Pool, clients *transport.Usage, nodes []*transport.Usage) float64 {
	var members []*transport.Usage
	if pool.Clients {
		members = append(members, clients)
	}
	for n, u := range nodes {
		if slices.Contains(pool.Nodes, n) {
			members = append(members, u)
		}
	}
	var busy, own float64
	for _, u := range members {
		busy += u.CPU / float64(len(members))
		own += float64(u.CPUTime) / float64(max(u.Period, 1)) / pool.CPUs
	}
	return max(busy-own, 0)
}

// addUsage completes a result with what the processes have counted, from the start of the window to the last commit.
func addUsage(r *result.Result, plan *transport.Plan, u *transport.Usage) {
	r.Measured = &result.Measurement{
		System: "hashicorp/raft with BoltDB", DelayNS: int64(plan.Network.Mean()), FsyncDelayNS: int64(plan.Fsync.Mean()),
		CPUUtilization: u.CPU, TimerLatenessNS: int64(u.Lateness.Mean()), LogWriteNS: int64(u.LogWrites.Mean()),
		CPUTimeNS: int64(u.CPUTime), OtherCPU: u.OtherCPU, ArrivalLatenessNS: r.Measured.ArrivalLatenessNS, Procedure: r.Measured.Procedure,
	}
	if u.InMemory {
		r.Measured.System += " in memory (tmpfs)"
	} else if plan.NoSync {
		r.Measured.System += " without syncs"
	}
	r.SetControl(&u.Control)
	r.Resources = result.Resources{Stations: []result.Station{}, Messages: []result.Traffic{}, LogEntries: u.LogEntries, Fsyncs: uint64(u.LogWrites.Count)}
	for _, kind := range slices.Sorted(maps.Keys(u.Sent)) {
		r.Resources.Messages = append(r.Resources.Messages, result.Traffic{Kind: string(kind), Count: u.Sent[kind]})
		r.Resources.MessageCount += u.Sent[kind]
	}
}
