package diagnosis

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/message"
	"interleave/nodes"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// minAttempts is the minimum number of attempts for which utilization is meaningful.
const minAttempts = 100

// bottlenecks returns a note for each saturated resource. The note names the settings that control the resource.
func (r *run) bottlenecks() (notes []note.Note) {
	if r.result.FinishedAttempts() < minAttempts {
		return nil
	}
	add := func(is bool, n note.Note) {
		if is {
			notes = append(notes, n)
		}
	}
	node, oracle, service := r.Load.busiestMachines()
	thread := r.Load.busiestThread()
	logBusy := r.saturated(result.StationLogDisk)
	add(node.Utilization() >= runset.SaturatedUtilization, r.saturatedCPUs(&node))
	add(service.Utilization() >= runset.SaturatedUtilization,
		finding.Note(finding.ServiceSaturated, note.Args{Subject: service.Service, Setting: cmp.Or(r.mainCost(&service), service.mainServiceCost())}))
	add(thread.Utilization() >= runset.SaturatedUtilization, thread.saturatedNote())
	// A serial disk transfers nothing for the rest of each sync, whereas a parallel one can transfer all the time.
	transferLimit := 0.5
	if r.Settings.ParallelDisk {
		transferLimit = runset.SaturatedUtilization
	}
	add(logBusy && r.Load.LogTransfer >= transferLimit, finding.Note(finding.LogDiskSaturated, note.Args{}))
	// Background writes can saturate a data disk without delaying any request, so requests must also wait for the
	// disk.
	add(r.saturated(result.StationDataDisk) && r.share(wire.PartDataDisk) >= 0.05, finding.Note(finding.DataDiskSaturated, note.Args{}))
	add(r.Load.Link >= runset.SaturatedUtilization, finding.Note(finding.LinkSaturated, note.Args{}))
	add(r.saturated(result.StationOracle), finding.Note(finding.OracleSaturated, note.Args{Setting: r.mainCost(&oracle)}))
	add(r.Load.Latch >= runset.SaturatedUtilization, finding.Note(finding.LatchSaturated, note.Args{}))
	if notes != nil {
		// A saturated resource would also cause the waits that are tested below, so skip those tests.
		return notes
	}
	// With group commit, a log disk is busy even at moderate load, and handles more load with larger batches. The
	// disk is therefore a bottleneck only if requests spend almost all their time waiting for log writes.
	logBound := r.share(wire.PartDisk, wire.PartReplication, wire.PartCommit) >= 0.97 && !r.result.Faulted()
	syncs := r.Settings.Fsync.Mean() * time.Duration(max(r.Settings.LogSyncs, 1))
	add(logBound && logBusy && syncs > max(r.Settings.RoundTrip, r.Settings.CPULog), finding.Note(finding.FsyncBound, note.Args{}))
	// A log write uses one CPU at a time, so it can dominate the latency while other CPUs are idle.
	add(logBound && r.Settings.CPULog > r.Settings.RoundTrip && r.Settings.CPULog >= syncs, finding.Note(finding.LogCPUBound, note.Args{}))
	add(r.logShare(r.Load.LogWaits.Batch) >= 0.25, finding.Note(finding.LogBatchesFull, note.Args{}))
	add(r.logShare(r.Load.LogWaits.Pipeline) >= 0.15, finding.Note(finding.LogPipelineFull, note.Args{}))
	// Blocking adds a sync or two to most commits, and more clients make up for that with larger batches. It takes a larger
	// share only if requests queue at the followers.
	add(r.logShare(r.Load.LogWaits.Blocking) >= 0.45, finding.Note(finding.LogWritesBlock, note.Args{}))
	// Waiting for the end of an epoch is counted as a lock wait. If the mean latency is at most two epochs, the lock
	// waits are caused by the epoch and not by conflicts.
	add(r.share(wire.PartLockWait) >= 1.0/3 && time.Duration(r.result.Latency.MeanNS) <= 2*r.Protocol.Epoch,
		finding.Note(finding.EpochBound, note.Args{Protocol: r.Settings.Protocol}))
	// A long admission queue is a bottleneck only if the admitted requests rarely conflict. Otherwise, admitting
	// more requests would not help.
	queued := r.share(wire.PartAdmission)
	if p := r.Used.Policies; p.Deferred > p.Waited/2 { // neither a higher limit nor more clients would shorten the queue
		add(queued >= 0.02, finding.Note(finding.AdmissionDeferred, note.Args{}))
	} else if queued >= 0.5 && r.share(wire.PartLockWait, wire.PartBackoff, wire.PartLostAttempts) < (1-queued)/4 && !r.result.Faulted() {
		limited := r.Settings.MPL > 0 && r.Settings.MPL < r.Settings.Clients
		add(limited, finding.Note(finding.AdmissionSaturated, note.Args{}))
		add(!limited && r.Settings.Rate > 0 && !r.result.Settings().AddClients, finding.Note(finding.ClientLimit, r.busyZone()))
	}
	return notes
}

// logShare estimates the part of a request's latency that one of the log's waits accounts for. It leaves out the time in
// conflicts and queues, because that grows with the time for which other requests wait for the log. A run with faults
// has no estimate, since its entries also wait for failed replicas.
func (r *run) logShare(wait float64) float64 {
	own := 1 - r.share(wire.PartLockWait, wire.PartBackoff, wire.PartLostAttempts, wire.PartAdmission)
	if wait == 0 || r.Load.LogWaits.Total == 0 || own <= 0 || r.result.Faulted() {
		return 0
	}
	return wait / r.Load.LogWaits.Total * r.share(wire.PartDisk, wire.PartReplication, wire.PartCommit) / own
}

// busyZone finds the zones in which arrivals queue for a free client. Of those zones, it names the one whose
// requests take longest to serve, and advises enough clients for that zone. It returns empty arguments if arrivals
// queue in all zones or in none.
func (r *run) busyZone() (args note.Args) {
	if r.result.Zones == nil {
		return args
	}
	all, longest := true, 0.0
	for _, z := range r.result.Zones.Clients {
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
	clients := 2 * r.Settings.Clients
	for float64(clients) < headroom*r.Settings.Rate*longest {
		clients *= 2
	}
	args.Changes = note.Changes{}.Set("clients", strconv.Itoa(clients))
	return args
}

// saturated reports whether any station of the given kind is saturated.
func (r *run) saturated(kind result.StationKind) bool {
	return slices.ContainsFunc(r.result.Resources.Stations, func(s result.Station) bool {
		return s.Kind == kind && s.Utilisation >= runset.SaturatedUtilization
	})
}

// share returns the fraction of the committed requests' latency that the given components of latency account for.
func (r *run) share(parts ...wire.Part) (sum float64) {
	for _, p := range parts {
		sum += r.result.Breakdown.Share(p)
	}
	return sum
}

// fallingBehind names the replica or the kind of device whose queue of background work has grown throughout the run. It
// returns nil if none is that far behind. No request waits for background work, so the measured throughput can be far
// higher than what the device can sustain.
func (r *run) fallingBehind() message.Message {
	if c, found := r.laggingCopy(); found {
		return message.Sprintf("replica of %v on %v", message.Text(c.Partition.String()), message.Text(c.Node.String()))
	}
	limit := max(time.Duration(r.result.VirtualNS)/4, 10*time.Duration(max(r.result.Latency.MaxNS, r.result.OldestNS)))
	for _, n := range r.Load.Nodes {
		if n.CPUBacklog > limit {
			setting := "cpus"
			if n.Group.CPUs > 0 {
				setting = "shared-cpus"
			}
			return message.Sprintf("CPUs (%v)", message.Setting(setting))
		}
		if n.DiskBacklog > limit {
			return message.Sprintf("data disks (%v, %v)", message.Setting("data-disks"), message.Setting("page-io"))
		}
	}
	return nil
}

// laggingCopy returns the copy that has missed the largest share of its partition's transactions, if that is more than can be on
// their way to it. Neither TAPIR's quorums nor SLOG's regions wait for the slowest copy, and nothing else slows their clients.
func (r *run) laggingCopy() (worst nodes.CopyProgress, found bool) {
	if r.result.ChangesOverTime() || r.result.WindowNS == 0 { // a surge can leave any number on their way
		return worst, false
	}
	const minShare = 0.02
	limit := max(minShare, float64(3*r.result.Latency.MeanNS+2*int64(r.Settings.RoundTrip))/float64(r.result.WindowNS))
	for _, c := range r.Load.Copies {
		most := float64(c.Most)
		if share := (most - float64(c.Executed) - float64(3*math.Sqrt(most))) / most; share > limit {
			worst, found, limit = c, true, share
		}
	}
	return worst, found
}
