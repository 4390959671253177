package measure

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/cpushare"
	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/sim/spec"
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
	cpus := pools[slices.IndexFunc(pools, func(p machine.Pool) bool { return len(p.Nodes) > 0 })].WholeCPUs()
	shared := cpushare.Sharing{All: len(pools) == 1}
	for _, p := range pools {
		group := cpushare.Group{Clients: p.Clients, Nodes: p.Nodes}
		if p.WholeCPUs() != cpus || len(p.Nodes) == 0 { // Another value of cpus should not change the clients' machine.
			group.CPUs = p.WholeCPUs()
		}
		if !group.IsOneNode() || group.CPUs > 0 {
			shared.Groups = append(shared.Groups, group)
		}
	}
	return values{"cpus": strconv.Itoa(cpus), "shared-cpus": shared.String()}
}

// countCPUs returns the CPUs of all pools, and those of the model, which has only whole ones.
func countCPUs(pools []machine.Pool) (actual, whole float64) {
	for _, p := range pools {
		actual += p.CPUs
		whole += float64(p.WholeCPUs())
	}
	return actual, whole
}

// machineProbes have one client, the lightest load of the study, and its heaviest.
type machineProbes struct {
	oneReader, oneWriter, readers, writers, manyReaders, manyWriters *probe
}

func (m machineProbes) all() []*probe {
	return []*probe{m.oneReader, m.oneWriter, m.readers, m.writers, m.manyReaders, m.manyWriters}
}

// concurrency estimates how many requests of a run are active at once, on a cluster where one update takes the given time
// without added delays.
func concurrency(run *spec.Run, update time.Duration) int {
	most := min(run.Clients, cmp.Or(run.MPL, run.Clients))
	if run.Rate == 0 {
		return most
	}
	// Most sessions of an open loop are idle, so apply Little's law. Time in an added delay puts no load on the machines.
	const updatesPerRequest = 4 // its operations, and the two rounds of its commit
	return min(most, int(math.Ceil(run.Rate*updatesPerRequest*update.Seconds())))
}

// newMachineProbes returns probes with the given window, for a cluster where one client's update takes the given time.
func newMachineProbes(runs []spec.Run, window, update time.Duration) machineProbes {
	light, heavy := maxLightClients, minHeavyClients
	for i := range runs {
		clients := concurrency(&runs[i], update)
		light = min(light, max(clients, 2))
		heavy = max(heavy, min(clients, maxHeavyClients))
	}
	// A reader's commit is a burst of cheap messages, so its transactions are as long as the window allows.
	const maxReads, updatesPerRead = 30, 3
	reads := min(int(window/update)/updatesPerRead, maxReads)
	reading := func(clients int) *probe { return &probe{operation: "read", ops: reads, clients: clients} }
	writing := func(clients, ops int) *probe { return &probe{operation: "update", ops: ops, clients: clients} }
	const acrossShards = 3
	return machineProbes{reading(1), writing(1, 1), reading(light), writing(light, acrossShards), reading(heavy), writing(heavy, 1)}
}

// fitMachines fits the costs to the probes without delays.
func (p *prober) fitMachines(f *Fit, warn func(string)) error {
	m, probes := p.machines, p.machines.all()
	for _, one := range probes {
		f.Probes = append(f.Probes, probeRecord{one.operation, one.ops, one.clients, one.measured.Throughput})
		f.OtherCPU += one.measured.Measured.OtherCPU / float64(len(probes))
	}

	actual, whole := countCPUs(p.Cluster.CPUPools())
	if actual != whole {
		f.QuotaCPUs = actual
		warn(fmt.Sprintf("quotas allow %.4g CPUs, which the model treats as %v at %.0f%% speed; it lacks the pauses of throttling, so expect errors in latency",
			actual, whole, 100*actual/whole))
	}
	cpuTimePer := func(r *result.Result, steps uint64) rng.Dist {
		inModel := time.Duration(float64(r.Measured.CPUTimeNS) * whole / actual)
		return rng.Constant(max(inModel/time.Duration(max(steps, 1)), time.Microsecond))
	}
	// The first guess is that half of a round trip, and half of a write with its two syncs, is spent waiting.
	waiting := func(ns int64) rng.Dist {
		return rng.Lognormal(max(time.Duration(ns)/4, time.Microsecond), latencySigma)
	}
	q := problem{probes: probes, metric: func(r *result.Result) float64 { return r.Throughput }, anchor: machineAnchor}
	q.unknowns = []unknown{
		{"network", waiting(m.oneReader.measured.Latency.P50NS / int64(m.oneReader.ops))},
		{"fsync", waiting(m.oneWriter.measured.Measured.LogWriteNS)},
		{"cpu-message", cpuTimePer(m.readers.measured, 2*m.readers.measured.Resources.MessageCount)}, // It is sent and received.
		{"cpu-log", cpuTimePer(m.writers.measured, 2*m.writers.measured.Resources.Fsyncs)},           // Messages take the other half.
	}
	q.unknowns = slices.DeleteFunc(q.unknowns, func(u unknown) bool { return slices.Contains(modelCosts, u.setting) && p.fixes(u.setting) })
	f.Machines = implementation.with(p.chosenCosts()).with(sharing(p.Cluster.CPUPools()))
	q.known = f.Machines
	solved, err := p.solveMachines(q)
	if err != nil {
		return err
	}
	for i, u := range q.unknowns {
		f.Machines[u.setting] = solved.times[i].String()
	}
	if solved.misfit > toleratedMisfit {
		warn(fmt.Sprintf("the fitted costs miss a probe by a factor of %.1f, so expect large errors", solved.misfit))
	}
	return nil
}

// solveMachines solves the problem of fitMachines, unless its probes have had no slice since the last call.
func (p *prober) solveMachines(q problem) (*solution, error) {
	if p.finalCosts != nil {
		return p.finalCosts, nil
	}
	p.Progress("fitting", "the costs of the machines")
	solved, err := p.solve(q)
	if !slices.ContainsFunc(q.probes, func(one *probe) bool { return !one.finished() }) {
		p.finalCosts = solved
	}
	return solved, err
}

// fixes reports whether the user has chosen one value of a cost for all runs. Several values are alternatives to the machines,
// and must not distort their other costs.
func (p *prober) fixes(name string) bool {
	return chooses(p.Runs, name) && len(distinct(p.Runs, name)) == 1
}

// chosenCosts returns the costs that the user has fixed. The fitted ones explain what these leave of the probes.
func (p *prober) chosenCosts() values {
	chosen := values{}
	for _, name := range modelCosts {
		if value := p.like.Get(name); value != "" && p.fixes(name) {
			chosen[name] = value
		}
	}
	return chosen
}
