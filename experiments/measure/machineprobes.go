package measure

import (
	"cmp"
	"math"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/stats"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// The loads of the probes. With more than mostClients, a request would outlast the warm-up.
const fewClients, manyClients, mostClients = 4, 16, 64

// machineProbes are the probes without delays. A long transaction stays on one shard, so messages dominate it. A short one
// updates rows on several shards, so log writes do.
type machineProbes struct {
	oneReader, oneWriter, fewLong, fewShort, manyLong, manyShort *probe
}

func (m machineProbes) all() []*probe {
	return []*probe{m.oneReader, m.oneWriter, m.fewLong, m.fewShort, m.manyLong, m.manyShort}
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

// updateShare estimates the share of a run's operations that write, from its first requests.
func updateShare(run *spec.Run) float64 {
	const requests, undeclared = 100, 0.5
	workload, _ := run.Traffic().NewWorkload() // Expand has validated it.
	generator := workload.Generator(1, "probe", 0)
	var ops []txnproto.Op
	for range requests {
		program := generator.Next(nil)
		declarer, declares := program.(txnproto.Declarer)
		if !declares {
			return undeclared
		}
		program.Start(1, false)
		ops = declarer.Declare(ops)
	}
	all := len(ops)
	return float64(len(slices.DeleteFunc(ops, func(op txnproto.Op) bool { return !op.Kind.Writes() }))) / float64(max(all, 1))
}

// newMachineProbes returns probes with the given window, for a cluster where one client's update takes the given time.
func newMachineProbes(runs []spec.Run, window, update time.Duration) machineProbes {
	heaviest := fewClients
	var shares []float64
	for i := range runs {
		heaviest = max(heaviest, min(concurrency(&runs[i], update), mostClients))
		shares = append(shares, updateShare(&runs[i]))
	}
	// A commit sends a burst of cheap messages, so a long transaction is as long as the window allows.
	const maxOps, updatesPerOp, acrossShards = 30, 3, 3
	ops := min(int(window/update)/updatesPerOp, maxOps)
	// Messages cost more amid log writes, so these probes write as much as the study.
	long := func(clients int) *probe {
		return &probe{updates: stats.Median(shares), ops: ops, clients: clients, oneShard: true}
	}
	short := func(clients int) *probe { return &probe{updates: 1, ops: acrossShards, clients: clients} }
	return machineProbes{
		oneReader: &probe{ops: ops, clients: 1}, oneWriter: &probe{updates: 1, ops: 1, clients: 1},
		fewLong: long(fewClients), fewShort: short(fewClients), manyLong: long(max(heaviest, manyClients)), manyShort: short(heaviest),
	}
}

// guesses returns the costs as the measured CPU times suggest them. speed converts those to the CPUs of the model.
func (m machineProbes) guesses(speed float64) []unknown {
	cpuTimePer := func(of *probe, steps uint64) time.Duration {
		return time.Duration(float64(of.measured.Measured.CPUTimeNS) * speed / float64(max(steps, 1)))
	}
	working := func(d time.Duration) rng.Dist { return rng.Constant(max(d, time.Microsecond)) }
	waiting := func(d time.Duration) rng.Dist { return rng.Lognormal(max(d, time.Microsecond), latencySigma) }
	messages := m.oneReader.measured.Resources.MessageCount
	hop := time.Duration(m.oneReader.measured.WindowNS) / time.Duration(max(messages, 1))
	alone := min(cpuTimePer(m.oneReader, messages), hop) // Idle CPUs spin.
	const leastWakeup = 10                               // as a divisor: a search on logarithms cannot leave 0
	wakeup := max(alone-cpuTimePer(m.manyLong, m.manyLong.measured.Resources.MessageCount), alone/leastWakeup)
	return []unknown{
		{"network", waiting(hop - alone)},
		{"cpu-message", working((alone - wakeup) / 2)}, // It is sent and received.
		{"cpu-wakeup", working(wakeup)},
		{"fsync", waiting(time.Duration(m.oneWriter.measured.Measured.LogWriteNS) / 4)},      // Two syncs take half of a write.
		{"cpu-log", working(cpuTimePer(m.fewShort, 2*m.fewShort.measured.Resources.Fsyncs))}, // Messages take the other half.
	}
}
