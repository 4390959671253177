package sim

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/engine/execmode"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/sim/spec"
	"interleave/sim/station"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// minAttempts is the minimum number of attempts for which utilization is meaningful.
const minAttempts = 100

// load describes the load on the cluster's resources during the measurement window.
type load struct {
	spec   *spec.Run
	result *reports.Result
	net    *netsim.Net
	// logTransfer is the largest fraction of the window that any log disk spent transferring bytes.
	logTransfer float64
	logWaits    nodes.LogWaits
	// The busiest machine of each kind.
	node, oracle, service machineLoad
	latch                 float64       // the utilization of the busiest row latch
	stage                 stageLoad     // on the busiest single-threaded stage
	epoch                 time.Duration // the epoch of the protocol's sequencer; 0 if it has none
}

func loadOf(r *run) load {
	l := load{spec: &r.spec, result: r.result, net: r.net, latch: nodes.LatchStats(r.cluster).Busiest, stage: busiestStage(r)}
	for n := range r.spec.Machines {
		s := r.cluster.Disk(txnproto.NodeID(n)).Stats()
		l.logTransfer = max(l.logTransfer, share(event.TransferTime(s.Bytes, r.spec.DiskBandwidth), s.Window))
	}
	l.logWaits = r.repl.Stats().Waits
	l.node, l.oracle, l.service = machineLoads(r)
	l.epoch, _ = execmode.Epoch(r.protocol, r.params)
	return l
}

// bottlenecks returns a note for each saturated resource. The note names the settings that control the resource.
func (l load) bottlenecks() (notes []note.Note) {
	if l.result.FinishedAttempts() < minAttempts {
		return nil
	}
	add := func(is bool, n note.Note) {
		if is {
			notes = append(notes, n)
		}
	}
	logBusy := l.saturated(result.StationLogDisk)
	add(l.node.Utilization() >= note.Saturated, note.CPUSaturated.With(note.Args{Setting: cmp.Or(l.node.mainCost, l.mainCPUCost())}))
	add(l.service.Utilization() >= note.Saturated,
		note.ServiceSaturated.With(note.Args{Subject: l.service.service, Setting: cmp.Or(l.service.mainCost, l.mainServiceCost())}))
	add(l.stage.Utilization() >= note.Saturated, l.stage.saturatedNote())
	add(logBusy && l.logTransfer >= 0.5, note.LogDiskSaturated.Note())
	// Background writes can saturate a data disk without delaying any request, so requests must also wait for the
	// disk.
	add(l.saturated(result.StationDataDisk) && l.share(wire.PartDataDisk) >= 0.05, note.DataDiskSaturated.Note())
	add(l.net.BusiestLink() >= note.Saturated, note.LinkSaturated.Note())
	add(l.saturated(result.StationOracle), note.OracleSaturated.With(note.Args{Setting: l.oracle.mainCost}))
	add(l.latch >= note.Saturated, note.LatchSaturated.Note())
	if notes != nil {
		// A saturated resource would also cause the waits that are tested below, so skip those tests.
		return notes
	}
	// With group commit, a log disk is busy even at moderate load, and handles more load with larger batches. The
	// disk is therefore a bottleneck only if requests spend almost all their time waiting for log writes.
	add(logBusy && l.share(wire.PartDisk, wire.PartReplication, wire.PartCommit) >= 0.97 && l.spec.Fsync.Mean() > l.net.Config().LongestRoundTrip() && !l.result.Faulted(),
		note.FsyncBound.Note())
	add(l.logShare(l.logWaits.Batch) >= 0.25, note.LogBatchesFull.Note())
	add(l.logShare(l.logWaits.Pipeline) >= 0.15, note.LogPipelineFull.Note())
	// Blocking adds a sync or two to most commits, and more clients make up for that with larger batches. It takes a larger
	// share only if requests queue at the followers.
	add(l.logShare(l.logWaits.Blocking) >= 0.45, note.LogWritesBlock.Note())
	// Waiting for the end of an epoch is counted as a lock wait. If the mean latency is at most two epochs, the lock
	// waits are caused by the epoch and not by conflicts.
	add(l.share(wire.PartLockWait) >= 1.0/3 && time.Duration(l.result.Latency.MeanNS) <= 2*l.epoch,
		note.EpochBound.With(note.Args{Protocol: l.spec.Protocol}))
	// A long admission queue is a bottleneck only if the admitted requests rarely conflict. Otherwise, admitting
	// more requests would not help.
	queued := l.share(wire.PartAdmission)
	if queued >= 0.5 && l.share(wire.PartLockWait, wire.PartBackoff, wire.PartLostAttempts) < (1-queued)/4 && !l.result.Faulted() {
		limited := l.spec.MPL > 0 && l.spec.MPL < l.spec.Clients
		add(limited, note.AdmissionSaturated.Note())
		add(!limited && l.spec.Rate > 0, note.ClientsSaturated.With(l.busyZone()))
	}
	return notes
}

// logShare estimates the part of a request's latency that one of the log's waits accounts for. It leaves out the time in
// conflicts and queues, because that grows with the time for which other requests wait for the log. A run with faults
// has no estimate, since its entries also wait for failed replicas.
func (l load) logShare(wait float64) float64 {
	own := 1 - l.share(wire.PartLockWait, wire.PartBackoff, wire.PartLostAttempts, wire.PartAdmission)
	if wait == 0 || l.logWaits.Total == 0 || own <= 0 || l.result.Faulted() {
		return 0
	}
	return wait / l.logWaits.Total * l.share(wire.PartDisk, wire.PartReplication, wire.PartCommit) / own
}

// busyZone finds the zones in which arrivals queue for a free client. Of those zones, it names the one whose
// requests take longest to serve, and advises enough clients for that zone. It returns empty arguments if arrivals
// queue in all zones or in none.
func (l load) busyZone() (args note.Args) {
	if l.result.Zones == nil {
		return args
	}
	all, longest := true, 0.0
	for _, z := range l.result.Zones.Clients {
		queued := z.Breakdown.Share(wire.PartAdmission)
		if service := float64(time.Duration(z.Latency.MeanNS).Seconds() * (1 - queued)); queued < 0.5 {
			all = false
		} else if service > longest {
			args.Subject, longest = z.Name, service
		}
	}
	if all || args.Subject == "" {
		return note.Args{}
	}
	// By Little's law, the number of clients that the zone needs is its arrival rate times its service time. A zone's
	// share of the clients equals its share of the arrivals, so the total number of clients needed is the total
	// arrival rate times that service time. The advice doubles the current number of clients until it is enough, so
	// that similar runs in a comparison get the same note.
	const headroom = 1.5
	clients := 2 * l.spec.Clients
	for float64(clients) < headroom*l.spec.Rate*longest {
		clients *= 2
	}
	args.Changes = note.Changes{}.Set("clients", strconv.Itoa(clients))
	return args
}

// mainCPUCost returns the name of the setting that accounts for the most CPU time. It considers only operations,
// checks and commits, and assumes that cpu-check is charged once per operation, and cpu-commit once per attempt.
func (l load) mainCPUCost() string {
	s, opsPerAttempt := l.spec, time.Duration(l.result.Operations/l.result.FinishedAttempts())
	switch perOp := max(s.CPUOp.Mean(), s.CPUCheck); {
	case s.CPUCommit.Mean()/max(opsPerAttempt, 1) > perOp:
		return "cpu-commit"
	case s.CPUCheck > s.CPUOp.Mean():
		return "cpu-check"
	case perOp > 0:
		return "cpu-op"
	default:
		return ""
	}
}

// mainServiceCost is mainCPUCost for a service, which executes no operations.
func (l load) mainServiceCost() string {
	if 2*l.service.checks > l.service.Busy {
		return "cpu-check"
	}
	return "cpu-commit"
}

// saturated reports whether any station of the given kind is saturated.
func (l load) saturated(kind result.StationKind) bool {
	return slices.ContainsFunc(l.result.Resources.Stations, func(s reports.Station) bool {
		return s.Kind == kind && s.Utilisation >= note.Saturated
	})
}

// share returns the fraction of the committed requests' latency that the given components of latency account for.
func (l load) share(parts ...wire.Part) (sum float64) {
	for _, p := range parts {
		sum += l.result.Breakdown.Share(p)
	}
	return sum
}

// fallingBehind names the kind of device whose queue of background work has grown throughout the run. It returns nil
// if no device is that far behind. No request waits for background work, so the measured throughput can be far
// higher than the device can sustain.
func fallingBehind(r *run) message.Message {
	limit := max(time.Duration(r.result.VirtualNS)/4, 10*time.Duration(max(r.result.Latency.MaxNS, r.result.OldestNS)))
	for n := range txnproto.NodeID(r.spec.Machines) {
		if r.cluster.CPU(n).Backlog() > limit {
			return message.Sprintf("CPUs (%v)", message.Setting("cpus"))
		}
		if slices.ContainsFunc(r.cluster.DataDisks(n), func(d *station.CPU) bool { return d.Backlog() > limit }) {
			return message.Sprintf("data disks (%v, %v)", message.Setting("data-disks"), message.Setting("page-io"))
		}
	}
	return nil
}
