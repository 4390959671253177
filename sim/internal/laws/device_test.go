package laws

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// devices lists the components of latency that each device may raise. The commit protocol's component includes all that
// the other participants do, and that of replication includes the followers' disks.
var devices = []struct {
	setting string
	parts   []wire.Part
}{
	{"fsync", []wire.Part{wire.PartDisk, wire.PartReplication, wire.PartCommit}},
	{"cpu-log", []wire.Part{wire.PartDisk, wire.PartReplication, wire.PartCommit, wire.PartCPUQueue}},
	{"page-io", []wire.Part{wire.PartDataDisk, wire.PartCommit}},
	{"cpu-op", []wire.Part{wire.PartCPUService, wire.PartCPUQueue, wire.PartCommit}},
	{"network", []wire.Part{wire.PartNetwork, wire.PartReplication, wire.PartCommit, wire.PartTimestamp}},
}

func slowerDevice(t *trial) {
	device := pick(t, devices...)
	// A lost packet or a heavy tail would drown the effect. The think time lets background work end before the next request.
	c := t.fuzzed().cluster().with(pick(t, threeReads, threeWrites, threeSQLReads)...).with(oneClient...).with("think=uniform:100ms,200ms")
	r := t.vary(t.runs(c)[0], "loss=0", "network=lognormal:100µs,0.2")
	t.exempt(r.Protocol == "aria" && device.setting == "network" && r.Shards > 1, "Aria's transactions wait at barriers, which are rounds of messages between the shards")
	parts := device.parts
	// Shards that execute buffered writes force their pages afterwards, in parallel. A slower CPU staggers those page
	// writes, so that fewer of them overlap.
	if device.setting == "cpu-op" && r.Shards > 1 && r.Design().BuffersWrites() && r.Get("page-writes") == "commit" {
		parts = append(slices.Clone(parts), wire.PartDataDisk)
	}
	// Calvin's epoch ends when the batches of all sequencers have arrived, and the wait for it counts as a lock wait.
	if device.setting == "network" && r.Protocol == "calvin" && r.Shards > 1 {
		parts = append(slices.Clone(parts), wire.PartLockWait)
	}
	flag := device.setting + "=exp:"
	if device.setting == "cpu-log" { // it is not a distribution
		flag = "cpu-log="
	}
	t.raisesOnly(t.vary(r, flag+"50µs"), t.vary(r, flag+"3ms"), parts)
}

// raisesOnly requires that no component outside own is higher in slow than in fast.
func (t *trial) raisesOnly(fast, slow spec.Run, own []wire.Part) {
	var pairs [][2]*result.Result // by offset to the seed
	rise := func(offset rng.Seed, p wire.Part) time.Duration {
		if int(offset) == len(pairs) {
			pairs = append(pairs, [2]*result.Result{t.measure(reseeded(fast, offset)), t.measure(reseeded(slow, offset))})
		}
		x, y := pairs[offset][0], pairs[offset][1]
		t.exempt(x.AbortedAttempts+y.AbortedAttempts > 0, "an aborted attempt counts as lost time, whichever device it used")
		return y.Breakdown[p]/time.Duration(y.Committed) - x.Breakdown[p]/time.Duration(x.Committed)
	}
	for p := range wire.NumParts {
		share := func(offset rng.Seed) float64 {
			d := max(0, rise(offset, p))
			return float64(d) / float64(pairs[offset][1].Latency.MeanNS)
		}
		if !slices.Contains(own, p) && confirmed(tolerance, share) {
			t.fail(fmt.Sprintf("the component %v rises by %v, but only %v may", p, rise(0, p), own), fast, slow)
		}
	}
}
