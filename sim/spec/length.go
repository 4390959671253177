package spec

import "interleave/reports/analysis/steady"

// Length describes how long a run lasts. Its warm-up and its number of requests are each either exact, or a minimum that
// the stopping rule extends until the run is steady. A finite run instead ends when its clients have no requests left.
type Length struct{ run *Run }

// Length returns how long the run lasts.
func (r *Run) Length() Length { return Length{r} }

// ExtendsWarmup reports whether Warmup is a minimum, which the run extends until its initial transient
// is over. Changing Warmup disables the extension.
func (l Length) ExtendsWarmup() bool {
	return l.run.extension.warmup && l.run.extension.minWarmup == l.run.Warmup && l.canExtend(extendWarmup)
}

// ExtendsRequests reports whether Requests is a minimum, which the run extends until its confidence
// intervals are reliable. Changing Requests disables the extension.
func (l Length) ExtendsRequests() bool {
	return l.run.extension.requests && l.run.extension.minRequests == l.run.Requests && l.canExtend(extendRequests)
}

// canExtend reports whether the run could extend a setting. Finite workloads, phases and fault plans have no
// steady state to wait for, and duration and precision are stopping rules of their own.
func (l Length) canExtend(setting string) bool {
	r := l.run
	if setting != extendWarmup && setting != extendRequests {
		return false
	}
	finite := r.PerClient > 0 || workloadInfo(r.Workload).Requests > 0
	return !finite && !changesOverTime(r) && !r.Faults().Any() && !r.Faults().Detected() && (setting == extendWarmup || r.Duration == 0 && r.Precision == 0)
}

// PoolsSeeds reports whether the automatic window is sized for a mean over at least PooledSeeds seeds.
func (l Length) PoolsSeeds() bool { return l.run.RunLength == lengthPooled && l.ExtendsRequests() }

// FiniteRequests returns the total number of requests of a finite run, in which per-client is set or
// the workload specifies a number. It returns 0 for any other run.
func (l Length) FiniteRequests() int {
	r := l.run
	info := workloadInfo(r.Workload)
	switch {
	case r.PerClient > 0:
		return r.PerClient * r.Clients
	case info.Requests == 0 || r.Rate > 0:
		return 0
	case r.Requests > 0:
		return r.Requests
	default:
		return info.Requests
	}
}

// hasStoppingRule reports whether the stopping rule chooses a length of the run, or tests it for a steady state.
func (l Length) hasStoppingRule() bool {
	return l.ExtendsWarmup() || l.ExtendsRequests() || l.run.Rate > 0
}

// Plan returns the input of the stopping rule. The caller must clear Drifts unless the workload drifts.
func (l Length) Plan() steady.Plan {
	r := l.run
	warmup, requests := shortestLength(r)
	over, recovered := r.Faults().times()
	return steady.Plan{
		FaultsOver: over, Recovered: recovered,
		Clients: r.Clients, OpenLoop: r.Rate > 0, Seed: uint64(r.Seed),
		Warmup: r.Warmup, Requests: uint64(r.Requests), ShortestWarmup: warmup, ShortestRequests: uint64(requests),
		ExtendsWarmup: l.ExtendsWarmup(), ExtendsRequests: l.ExtendsRequests(), CanExtend: l.canExtend(extendWarmup), Pooled: l.PoolsSeeds(),
		Duration: r.Duration, MaxVirtualTime: r.MaxVirtualTime, Precision: r.Precision,
		OrdersLocks: r.Design().ordersGlobally(), Drifts: r.Warmup == max(scaledWarmup(r.Clients, r.Rate, 0), baseWarmup),
	}
}
