package measure

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/cpushare"
	"interleave/reports/result"
)

// The costs of the machines are five times: the latency and the CPU time of a message, the CPU time to wake its receiver, the
// latency of a sync, and the CPU time of a log write. They are fitted together to the throughput of six probes without delays.
//
// These are effective costs, which include what the operating system and the Go runtime spend on each step. Messages share
// wake-ups under load, so the probes have one, few and many clients. Contention moves a run between these loads, because
// a client that waits sends nothing.

// implementation has the settings that follow from the cluster's code. BoltDB syncs the pages of a write, and then its
// metadata. Shards and controllers take about 4% of the CPU time in a profile, which is too little to fit.
var implementation = values{"log-syncs": "2", "cpu-op": "2µs", "cpu-commit": "4µs", "cpu-check": "500ns"}

// describedSettings are all that a fit sets, apart from network and fsync.
var describedSettings = append([]string{"cpus", "shared-cpus", "cpu-message", "cpu-wakeup", "cpu-log"}, implementation.names()...)

const (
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

// fitMachines fits the costs to the probes without delays.
func (p *prober) fitMachines(f *Fit, warn func(string)) error {
	probes := p.machines.all()
	for _, one := range probes {
		f.Probes = append(f.Probes, probeRecord{one.updates, one.ops, one.clients, one.measured.Throughput})
		f.OtherCPU += one.measured.Measured.OtherCPU / float64(len(probes))
	}

	actual, whole := countCPUs(p.Cluster.CPUPools())
	if actual != whole {
		f.QuotaCPUs = actual
		warn(fmt.Sprintf("quotas allow %.4g CPUs, which the model treats as %v at %.0f%% speed; it lacks the pauses of throttling, so expect errors in latency",
			actual, whole, 100*actual/whole))
	}
	q := problem{probes: probes, metric: func(r *result.Result) float64 { return r.Throughput }, anchor: machineAnchor}
	q.unknowns = slices.DeleteFunc(p.machines.guesses(whole/actual), func(u unknown) bool {
		return slices.Contains(modelCosts, u.setting) && p.fixes(u.setting)
	})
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
func (p *prober) solveMachines(q problem) (_ *solution, err error) {
	if p.costsAreFinal {
		return p.costs, nil
	}
	p.Progress("fitting", "the costs of the machines")
	q.start = p.costs
	p.costs, err = p.solve(q)
	p.costsAreFinal = err == nil && !slices.ContainsFunc(q.probes, func(one *probe) bool { return !one.finished() })
	return p.costs, err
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
