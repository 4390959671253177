package diagnosis

import (
	"testing"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

func busy(percent int) station.CPUStats {
	return station.CPUStats{Window: 100, Servers: 1, Busy: time.Duration(percent)}
}

func (r *run) station(kind result.StationKind, utilization float64) {
	r.result.Resources.Stations = []result.Station{{Kind: kind, Utilisation: utilization}}
}

func TestSaturation(t *testing.T) {
	link := threshold(t, "--bandwidth", 0.89, 0.9, func(r *run, u float64) { r.Load.Link = u })
	threshold(t, "--bandwidth", 99, 100, func(r *run, n uint64) { link(r); r.result.Classes[0].AttemptsDone = n })
	threshold(t, "--latch", 0.89, 0.9, func(r *run, u float64) { r.Load.Latch = u })
	threshold(t, "--disk-bandwidth", 0.49, 0.5, func(r *run, u float64) { r.station(result.StationLogDisk, 1); r.Load.LogTransfer = u })
	threshold(t, "--disk-bandwidth", 0.89, 0.9, func(r *run, u float64) {
		r.station(result.StationLogDisk, 1)
		r.Load.LogTransfer, r.Settings.ParallelDisk = u, true
	})
	threshold(t, "one thread", 1, 1.01, func(r *run, cpus float64) { r.Load.Apply = cpus })
	threshold(t, "--data-disks", 4, 5, func(r *run, p int) { r.station(result.StationDataDisk, 1); r.spend(wire.PartDataDisk, p) })
	oracle := threshold(t, "--oracle-service", 0.89, 0.9, func(r *run, u float64) { r.station(result.StationOracle, u) })
	expect(t, "oracle is saturated (--cpu-message)", oracle, func(r *run) {
		r.Load.Services = []Machine{{Service: fault.Oracle, CPUStats: busy(90), Work: nodes.Work{MessageCPU: 46}}}
	})
}

func TestMainCPUCost(t *testing.T) {
	node := threshold(t, "(--cpus)", 89, 90, func(r *run, p int) { r.Load.Nodes = []Machine{{CPUStats: busy(10)}, {CPUStats: busy(p)}} })
	// An attempt has four operations.
	expect(t, "--cpu-op", node, func(r *run) { r.Settings.CPUOp, r.Settings.CPUCommit = rng.Constant(ms), rng.Constant(4*ms) })
	expect(t, "--cpu-commit", node, func(r *run) { r.Settings.CPUOp, r.Settings.CPUCommit = rng.Constant(ms), rng.Constant(5*ms) })
	expect(t, "--cpu-check", node, func(r *run) { r.Settings.CPUOp, r.Settings.CPUCheck = rng.Constant(ms), 2*ms })
	for want, work := range map[string]nodes.Work{
		"(--cpus)": {MessageCPU: 45}, "--cpu-message": {MessageCPU: 45, ReplicationCPU: 1}, "--cpu-apply": {ApplyCPU: 46}, "--cpu-row": {ScanCPU: 46},
		"--cpu-log": {LogCPU: 46},
	} {
		expect(t, want, node, func(r *run) { r.Load.Nodes[1].Work = work })
	}
	for want, g := range map[string]cpushare.Group{
		"a node's CPUs are saturated (--cpus)": {Nodes: []int{1}},
		"of n1+n2 are saturated (--cpus)":      {Nodes: []int{0, 1}},
		"of n2 are saturated (--shared-cpus)":  {Nodes: []int{1}, CPUs: 1},
	} {
		expect(t, want, node, func(r *run) { r.Load.Nodes[1].Group = g })
	}

	service := threshold(t, "resolver", 89, 90, func(r *run, p int) { r.Load.Services = []Machine{{Service: "resolver", CPUStats: busy(p)}} })
	expect(t, "--cpu-commit", service, func(r *run) { r.Load.Services[0].Work.ControlCPU = 45 })
	expect(t, "--cpu-check", service, func(r *run) { r.Load.Services[0].Work.ControlCPU = 46 })

	scheduler := txnproto.Stage{Name: "scheduler", Cost: txnproto.CPUSchedule}
	thread := threshold(t, "scheduler is saturated (--cpu-schedule)", 89, 90, func(r *run, p int) {
		r.Load.Nodes = []Machine{{Threads: []Thread{{CPUStats: busy(p), Stage: scheduler, FixedTime: 45}}}}
	})
	expect(t, "--cpu-check", thread, func(r *run) { r.Load.Nodes[0].Threads[0].FixedTime = 44 })
	expect(t, "--cpus, --cpu-schedule", node, func(r *run) {
		r.Load.Nodes[1].Work.ControlCPU = 80
		r.Load.Nodes[1].Threads = []Thread{{Stage: scheduler, FixedTime: 41}}
	})
}

func TestWaitsForTheLog(t *testing.T) {
	fsync := threshold(t, "--fsync", 96, 97, func(r *run, p int) {
		r.station(result.StationLogDisk, 1)
		r.spend(wire.PartDisk, p)
		r.Settings.Fsync = rng.Constant(2 * ms)
	})
	expect(t, "", fsync, func(r *run) { r.Settings.RoundTrip = 2 * ms })
	expect(t, "--cpu-log", fsync, func(r *run) { r.Settings.CPULog = 3 * ms })
	expect(t, "--fsync", fsync, func(r *run) { r.Settings.CPULog, r.Settings.LogSyncs = 3*ms, 2 })
	expect(t, "--latch", fsync, func(r *run) { r.Load.Latch = 1 }) // saturation explains the waits

	// The log takes half of the time outside conflicts.
	waits := func(r *run) *nodes.LogWaits {
		r.spend(wire.PartLockWait, 50)
		r.spend(wire.PartReplication, 25)
		r.Load.LogWaits.Total = 100
		return &r.Load.LogWaits
	}
	threshold(t, "--log-batch", 49, 50, func(r *run, w float64) { waits(r).Batch = w })
	threshold(t, "--rpcs-in-flight", 29, 30, func(r *run, w float64) { waits(r).Pipeline = w })
	threshold(t, "--log-writes", 89, 90, func(r *run, w float64) { waits(r).Blocking = w })
}

func TestWaitsForTheEpoch(t *testing.T) {
	epoch := threshold(t, "p.epoch", 33, 34, func(r *run, p int) { r.Protocol.Epoch = 5 * ms; r.spend(wire.PartLockWait, p) })
	expect(t, "", epoch, func(r *run) { r.Protocol.Epoch-- })
}

func TestWaitsForAdmission(t *testing.T) {
	queued := threshold(t, "--mpl", 49, 50, func(r *run, p int) { r.Settings.MPL = 9; r.spend(wire.PartAdmission, p) })
	threshold(t, "--mpl", 13, 12, func(r *run, p int) { queued(r); r.spend(wire.PartLockWait, p) })
	open := threshold(t, "all clients are busy", 0, 300, func(r *run, rate float64) { queued(r); r.Settings.MPL, r.Settings.Rate = 10, rate })

	// A request from this zone is served in 100 ms, so 300 per second need 30 clients, or 45 with headroom.
	far := result.Class{Name: "far", Breakdown: result.Breakdown{wire.PartAdmission: 1, wire.PartNetwork: 1}}
	far.Latency.MeanNS = 200e6
	expect(t, "far are busy, so its arrivals queue: use --clients 80", open, func(r *run) { r.result.Zones = &result.Zones{Clients: []result.Class{{}, far}} })
	expect(t, "all clients are busy", open, func(r *run) { r.result.Zones = &result.Zones{Clients: []result.Class{far, far}} })
}

// Of 10,000 commits, 300 are noise. The others must exceed those that can be on their way in three mean latencies and two round trips.
func TestReplicaFallsBehind(t *testing.T) {
	lags := func(r *run, missing uint64) {
		r.Load.Copies = []nodes.CopyProgress{{Executed: 10000, Most: 10000}, {Partition: 1, Node: 4, Executed: 10000 - missing, Most: 10000}}
	}
	threshold(t, "the replica of s2 on n5 cannot sustain", 619, 621, lags)
	threshold(t, "the replica of s2 on n5 cannot sustain", 1279, 1281, func(r *run, missing uint64) {
		r.result.Latency.MeanNS = 32e6
		lags(r, missing)
	})
}

func TestBackgroundWorkFallsBehind(t *testing.T) {
	threshold(t, "so the CPUs (--cpus)", 500*ms, 501*ms, func(r *run, d time.Duration) { r.Load.Nodes = []Machine{{CPUBacklog: d}} })
	disks := threshold(t, "so the data disks (--data-disks, --page-io)", 1000*ms, 1001*ms, func(r *run, d time.Duration) {
		r.result.Latency.MaxNS = 100e6
		r.Load.Nodes = []Machine{{DiskBacklog: d}}
	})
	if res := expect(t, "cannot sustain", disks); !res.Unstable() || res.Confidence.Throughput.Known() {
		t.Error("want an unstable run without a confidence interval")
	}
}
