package measure

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/realcluster/machine"
	"interleave/reports/result"
	"interleave/sim/rng"
)

// The costs of the machines are four times: the latency and the CPU time of a message, the latency of a sync, and the CPU
// time of a log write. They are fitted together to the throughput of six probes without delays. Reads need no log, and one
// client mostly waits, whereas many compete for the CPUs.
//
// These are effective costs, which include what the operating system and the Go runtime spend on each step. A real message
// gets cheaper with the load, because several share a system call, so the probes follow the loads of the study.

// implementation has the settings that follow from the cluster's code. BoltDB syncs the pages of a write, and then its
// metadata. Shards and controllers take about 4% of the CPU time in a profile, which is too little to fit.
var implementation = values{"log-syncs": "2", "cpu-op": "2µs", "cpu-commit": "4µs", "cpu-check": "500ns"}

// describedSettings are all that a fit sets, apart from network and fsync.
var describedSettings = append([]string{"cpus", "shared-cpus", "cpu-message", "cpu-log"}, implementation.names()...)

const (
	probeSlices = 3
	probeWindow = 300 * time.Millisecond // of each slice
	// The warm-up of a probe is this part of its window.
	probeWarmupDivisor = 3
	// probeLatencies is the least window, in latencies of one update. It lengthens the probes of distant or slow machines.
	probeLatencies = 15

	// A heavy probe has enough clients to show contention for CPUs. With more than the limits, a request would outlast the
	// warm-up.
	minHeavyClients, maxHeavyClients, maxLightClients = 4, 64, 32

	machineAnchor = 0.1
	latencySigma  = 0.3 // of the lognormal latencies, as in the default of fsync
	// toleratedMisfit is the factor by which the model may miss a probe without a note.
	toleratedMisfit = 2
)

// sharing returns the settings that describe pools of CPUs.
func sharing(pools []machine.Pool) values {
	cpus := pools[slices.IndexFunc(pools, func(p machine.Pool) bool { return len(p.Nodes) > 0 })].CPUs
	shared := cpushare.Sharing{All: len(pools) == 1}
	for _, p := range pools {
		group := cpushare.Group{Clients: p.Clients, Nodes: p.Nodes}
		if p.CPUs != cpus || len(p.Nodes) == 0 { // Another value of cpus should not change the clients' machine.
			group.CPUs = p.CPUs
		}
		if !group.IsOneNode() || group.CPUs > 0 {
			shared.Groups = append(shared.Groups, group)
		}
	}
	return values{"cpus": strconv.Itoa(cpus), "shared-cpus": shared.String()}
}

// fitMachines probes the cluster without delays. latency is that of one update.
func (p *prober) fitMachines(f *Fit, latency time.Duration) error {
	light, heavy, window := maxLightClients, minHeavyClients, time.Duration(0)
	for i := range p.Runs {
		run := &p.Runs[i]
		light = min(light, max(run.Clients, 2))
		heavy = max(heavy, min(run.Clients, maxHeavyClients))
		window = max(window, run.Duration, time.Duration(run.Requests)*latency)
	}
	// A quick trial does not need probes that are longer than its runs.
	length := probeLength{slices: min(probeSlices, cmp.Or(p.Slices, DefaultSlices)), requests: 1}
	length.window = max(min(window/probeSlices, probeWindow), probeLatencies*latency)
	length.warmup = length.window / probeWarmupDivisor

	// A reader's commit is a burst of cheap messages, so its transactions are as long as the window allows.
	const maxReads, latenciesPerRead, updates = 30, 3, 3
	reads := min(int(length.window/latency)/latenciesPerRead, maxReads)
	oneReader, oneWriter := &probe{operation: "read", ops: reads, clients: 1}, &probe{operation: "update", ops: 1, clients: 1}
	readers, writers := &probe{operation: "read", ops: reads, clients: light}, &probe{operation: "update", ops: updates, clients: light}
	probes := []*probe{
		oneReader, oneWriter, readers, writers,
		{operation: "read", ops: reads, clients: heavy}, {operation: "update", ops: 1, clients: heavy},
	}
	if err := p.measure(length, probes...); err != nil {
		return err
	}
	for _, one := range probes {
		f.Probes = append(f.Probes, probeRecord{one.operation, one.ops, one.clients, one.measured.Throughput})
		f.OtherCPU += one.measured.Measured.OtherCPU / float64(len(probes))
	}

	// The first guess is that half of a round trip, and half of a write with its two syncs, is spent waiting.
	waiting := func(ns int64) rng.Dist {
		return rng.Lognormal(max(time.Duration(ns)/4, time.Microsecond), latencySigma)
	}
	q := problem{probes: probes, metric: func(r *result.Result) float64 { return r.Throughput }, anchor: machineAnchor}
	q.unknowns = []unknown{
		{"network", waiting(oneReader.measured.Latency.P50NS / int64(reads))},
		{"fsync", waiting(oneWriter.measured.Measured.LogWriteNS)},
		{"cpu-message", cpuTimePer(readers.measured, 2*readers.measured.Resources.MessageCount)}, // It is sent and received.
		{"cpu-log", cpuTimePer(writers.measured, 2*writers.measured.Resources.Fsyncs)},           // Messages take the other half.
	}
	q.unknowns = slices.DeleteFunc(q.unknowns, func(u unknown) bool { return slices.Contains(modelCosts, u.setting) && chooses(p.Runs, u.setting) })
	f.Machines = implementation.with(p.chosenCosts()).with(sharing(p.Cluster.CPUPools()))
	q.known = f.Machines
	p.Progress("fitting", "the costs of the machines")
	times, misfit, err := p.solve(q)
	if err != nil {
		return err
	}
	for i, u := range q.unknowns {
		f.Machines[u.setting] = times[i].String()
	}
	if misfit > toleratedMisfit {
		p.Note(fmt.Sprintf("the fitted costs miss a probe by a factor of %.1f, so expect large errors", misfit))
	}
	return nil
}

func cpuTimePer(r *result.Result, steps uint64) rng.Dist {
	return rng.Constant(max(time.Duration(r.Measured.CPUTimeNS)/time.Duration(max(steps, 1)), time.Microsecond))
}

// chosenCosts returns the costs that the user has chosen. The fitted ones explain what these leave of the probes.
func (p *prober) chosenCosts() values {
	chosen := values{}
	for _, name := range modelCosts {
		if value := p.like.Get(name); value != "" && chooses(p.Runs, name) {
			chosen[name] = value
		}
	}
	return chosen
}
