package sim

import (
	"time"

	"interleave/nodes"
	"interleave/reports/result"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// stageLoads returns the load on each of a node's threads that has had work in the window.
func (r *run) stageLoads(n txnproto.NodeID) (loads []diagnosis.Thread) {
	for _, t := range nodes.ServerOf(r.cluster, n).Threads {
		if s := t.Queue.Stats(); s.Busy > 0 {
			s.Window = r.cluster.CPU(n).Stats().Window // the thread may have started during the window
			fixed := r.cluster.Config().StageTimes[t.Stage] * time.Duration(s.Jobs)
			loads = append(loads, diagnosis.Thread{CPUStats: s, Stage: t.Stage, Shard: t.Shard, FixedTime: fixed})
		}
	}
	return loads
}

// stageStations returns a station for each of a node's threads, with a name such as "n1 s1 scheduler".
func (r *run) stageStations(n txnproto.NodeID) (stations []result.Station) {
	for _, l := range r.stageLoads(n) {
		stations = append(stations, result.Station{
			Name: n.String() + " " + l.Shard.String() + " " + l.Stage.Name, Kind: result.StationStage,
			Utilisation: l.Utilization(), QueueMean: l.MeanQueue(), QueueMax: l.MaxQueue,
		})
	}
	return stations
}

// stageTimes returns the CPU time per transaction of each of the stages.
func stageTimes(s *spec.Run, stages []txnproto.Stage) map[txnproto.Stage]time.Duration {
	costs := map[txnproto.StageCost]time.Duration{
		txnproto.CPUSequence: s.CPUSequence, txnproto.CPUSchedule: s.CPUSchedule, txnproto.CPUApply: s.CPUApply,
	}
	times := map[txnproto.Stage]time.Duration{}
	for _, stage := range stages {
		times[stage] = costs[stage.Cost]
	}
	return times
}
