package sim

import (
	"time"

	"interleave/internal/base/note"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/sim/station"
	"interleave/txnproto"
)

// stageLoad is the use of one stage's thread during the measurement window.
type stageLoad struct {
	stage     txnproto.Stage
	shard     txnproto.ShardID
	fixedTime time.Duration // the total of its time per transaction, which excludes checks
	station.CPUStats
}

// stageLoads returns the load on each of a node's threads that has had work in the window.
func stageLoads(r *run, n txnproto.NodeID) (loads []stageLoad) {
	for _, t := range nodes.ServerOf(r.cluster, n).Threads {
		if s := t.Queue.Stats(); s.Busy > 0 {
			s.Window = r.cluster.CPU(n).Stats().Window // the thread may have started during the window
			loads = append(loads, stageLoad{t.Stage, t.Shard, r.cluster.Config().StageTimes[t.Stage] * time.Duration(s.Jobs), s})
		}
	}
	return loads
}

// stageStations returns a station for each of a node's threads, with a name such as "n1 s1 scheduler".
func stageStations(r *run, n txnproto.NodeID) (stations []reports.Station) {
	for _, l := range stageLoads(r, n) {
		stations = append(stations, reports.Station{
			Name: n.String() + " " + l.shard.String() + " " + l.stage.Name, Kind: result.StationStage,
			Utilisation: l.Utilization(), QueueMean: l.MeanQueue(), QueueMax: l.MaxQueue,
		})
	}
	return stations
}

// busiestStage returns the load on the thread with the highest utilization. It is zero if no stage has had work.
func busiestStage(r *run) (busiest stageLoad) {
	for n := range txnproto.NodeID(r.spec.Machines) {
		for _, l := range stageLoads(r, n) {
			if l.Utilization() > busiest.Utilization() {
				busiest = l
			}
		}
	}
	return busiest
}

// saturatedNote names the stage, and the setting that accounts for most of its time.
func (l stageLoad) saturatedNote() note.Note {
	setting := "cpu-check"
	if l.fixedTime > 0 && 2*l.fixedTime >= l.Busy {
		setting = string(l.stage.Cost)
	}
	return note.StageSaturated.With(note.Args{Subject: l.stage.Name, Setting: setting})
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
