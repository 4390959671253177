package sim

import (
	"strconv"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/sim/internal/dedicated"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/recording"
)

// measure creates the result from the statistics of the window, which ends at now.
func (r *run) measure(now event.Time, open []client.OpenRequest, waiting int, control *txnproto.ControlStats) {
	var busy, work time.Duration
	for _, p := range nodes.CPUPools(r.cluster) {
		w := p.Work()
		busy += p.CPU.Stats().Busy
		work += w.CPU()
		wastedMessages := messageCPUFor(&w, w.WastedCPU)
		r.collector.Work(true, w.MessageCPU-wastedMessages+w.UsefulCPU+w.UsefulDisk+w.UsefulPages+w.RolledBackCPU+w.RolledBackDisk+w.RolledBackPages)
		r.collector.Work(false, wastedMessages+w.WastedCPU+w.WastedDisk+w.WastedPages)
	}
	unfinished := openRecords(open, waiting, r.faults.isDead)
	if b := r.faults.backlog; b != nil {
		for i := range unfinished {
			b.Delayed(unfinished[i].Blocked, unfinished[i].Restarting)
		}
	}
	res := r.collector.Finish(now, unfinished)
	res.WarmupNS = int64(r.window.from.Sub(r.driver.began))
	res.MarkCensored()
	if r.timetable.changesClients() { // Some were active for longer than others.
		res.Fairness.Clients = nil
	}
	res.SetControl(control)
	res.SetOperations(r.cluster.Decided())
	res.Resources, res.FollowerReads, res.RegionLoss = r.resources(), r.followerReads(), r.regionLoss()
	if res.Zones != nil {
		res.SetZoneBytes(r.zones.Names, r.net.ZoneBytes())
		res.Zones.Placement = placementOf(r.cluster)
	}
	// Little's law holds only for a constant number of active clients. That needs a closed loop with unlimited requests.
	if r.window.open && res.WindowNS > 0 && r.spec.Rate == 0 && r.driver.total == 0 {
		res.Laws = append(res.Laws, r.window.clientsLaw(&r.spec, time.Duration(res.WindowNS)))
	}
	res.Laws = append(res.Laws, result.UtilisationLaw(busy, work))
	res.Isolation = result.Isolation{Promised: r.guarantee, Found: result.Unchecked, Anomalies: []result.Anomaly{}}
	if w, ok := r.workload.(sqlWorkload); ok {
		res.Isolation.Promised = recording.Weakest(r.checkedProtocol(), r.params, w.Levels())
	}
	if w, ok := r.workload.(txnproto.KeyNamer); ok {
		for i := range res.HottestKeys {
			res.HottestKeys[i].Name = w.KeyName(txnproto.Key(res.HottestKeys[i].Key))
		}
	}
	if w, ok := r.workload.(txnproto.Standardized); ok {
		res.SetStandard(w.Standard())
	}
	if w, ok := r.workload.(dedicated.Workload); ok {
		for i, weight := range w.ClassWeights() {
			res.Classes[i].NeverDrawn = weight > 0 && res.Classes[i].Requests() == 0
		}
	}
	r.result = res
}

// openRecords describes the unfinished requests. The waiting parameter is the number of operations that are blocked at
// the nodes. A client cannot tell whether its own pending operation is blocked, so the blocked time is an estimate. It
// is the time for which the operation has been pending, multiplied by the fraction of all pending operations that are
// blocked.
func openRecords(open []client.OpenRequest, waiting int, isDead func(txnproto.ClientID) bool) []collect.Open {
	pending := 0
	for i := range open {
		if open[i].Pending > 0 {
			pending++
		}
	}
	records := make([]collect.Open, 0, len(open))
	for i := range open {
		o := &open[i]
		records = append(records, collect.Open{
			Request: o.Request, Client: o.Client, Class: o.Class, Attempts: o.Attempt, Arrival: o.Arrival, Reason: o.Reason,
			Blocked: o.Blocked + o.Pending/time.Duration(max(pending, 1))*time.Duration(min(waiting, pending)), Restarting: o.Restarting,
			ClientDead: isDead(o.Client),
		})
	}
	return records
}

// resources returns the use of CPUs, disks, network and logs during the window.
func (r *run) resources() result.Resources {
	res := result.Resources{Stations: []result.Station{}, Messages: []result.Traffic{}}
	for _, p := range nodes.CPUPools(r.cluster) {
		work, cpu := p.Work(), p.CPU.Stats()
		res.Stations = append(res.Stations, result.Station{
			Name: r.poolName(p) + " cpu", Kind: result.StationCPU, Utilisation: cpu.Utilization(),
			Useful:    usefulPart(usefulCPU(&work), cpu.Window*time.Duration(cpu.Servers), cpu.Utilization()),
			QueueMean: cpu.MeanQueue(), QueueMax: cpu.MaxQueue, Use: cpuUse(&work, cpu),
		})
		for _, n := range p.Nodes {
			r.addDisks(&res, txnproto.NodeID(n))
			res.Stations = append(res.Stations, r.stageStations(txnproto.NodeID(n))...)
		}
	}
	addServices(&res, r.cluster)
	r.addLatches(&res)
	for _, k := range r.net.Stats().Kinds {
		if k.Messages == 0 {
			continue
		}
		res.Messages = append(res.Messages, result.Traffic{Kind: k.Name, Count: k.Messages, Bytes: uint64(k.Bytes)})
		res.MessageCount += k.Messages
		res.MessageBytes += uint64(k.Bytes)
	}
	repl := r.repl.Stats()
	res.LogEntries, res.LogBatches, res.Elections = repl.Entries, repl.Batches, repl.Elections
	res.LeaderlessNS, res.Snapshots = int64(repl.Leaderless), repl.Snapshots
	return res
}

// poolName names the members of a pool, unless they are everyone.
func (r *run) poolName(p *nodes.CPUPool) string {
	if p.IsEveryone(r.spec.Machines) {
		return "shared"
	}
	return p.Name()
}

// addDisks adds the statistics of a node's log disk and data disks to res.
func (r *run) addDisks(res *result.Resources, id txnproto.NodeID) {
	work, disk := &nodes.ServerOf(r.cluster, id).Work, r.cluster.Disk(id).Stats()
	res.Stations = append(res.Stations, result.Station{
		Name: id.String() + " disk", Kind: result.StationLogDisk, Utilisation: disk.Utilization(),
		Useful:    usefulPart(work.UsefulDisk, disk.Window, disk.Utilization()),
		QueueMean: disk.MeanQueue(), QueueMax: disk.MaxQueue,
	})
	res.Fsyncs += disk.Syncs
	for i, d := range r.cluster.DataDisks(id) {
		s := d.Stats()
		res.Stations = append(res.Stations, result.Station{
			Name: id.String() + " data disk " + strconv.Itoa(i+1), Kind: result.StationDataDisk, Utilisation: s.Utilization(),
			Useful:    usefulPart(work.UsefulPages, s.Window*time.Duration(r.spec.DataDisks), s.Utilization()),
			QueueMean: s.MeanQueue(), QueueMax: s.MaxQueue,
		})
	}
}

// usefulPart returns useful/whole, but at most the station's utilization. The limit is needed because all the work
// of an attempt is counted when the attempt ends, including work done before the window opened.
func usefulPart(useful, whole time.Duration, utilisation float64) float64 {
	return min(share(useful, whole), utilisation)
}

func share(part, whole time.Duration) float64 {
	if whole <= 0 {
		return 0
	}
	return float64(part) / float64(whole)
}

// addLatches adds the use of the rows' latches, if the run has any.
func (r *run) addLatches(res *result.Resources) {
	if r.cluster.Config().Latch == 0 {
		return
	}
	add := func(step string, latched bool) {
		if latched {
			res.LatchedSteps = append(res.LatchedSteps, step)
		}
	}
	stats, declared := nodes.LatchStats(r.cluster), execmode.Latches(r.protocol)
	add("reads", stats.Reads)
	add("writes", stats.Writes)
	add("installs", declared.Install)
	add("releases", declared.Release)
	res.LatchWaitNS = int64(stats.Waited)
}
