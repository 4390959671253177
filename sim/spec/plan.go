package spec

import "interleave/reports/analysis/steady"

// PlanOf returns what the settings of r say about its length. The caller must clear Drifts unless the workload drifts.
func PlanOf(r *Run) steady.Plan {
	warmup, requests := shortestLength(r)
	over, recovered := r.faultTimes()
	return steady.Plan{
		FaultsOver: over, Recovered: recovered,
		Clients: r.Clients, OpenLoop: r.Rate > 0, Seed: uint64(r.Seed),
		Warmup: r.Warmup, Requests: uint64(r.Requests), ShortestWarmup: warmup, ShortestRequests: uint64(requests),
		ExtendsWarmup: r.ExtendsWarmup(), ExtendsRequests: r.ExtendsRequests(), CanExtend: r.canExtend(extendWarmup), Pooled: r.PoolsSeeds(),
		Duration: r.Duration, MaxVirtualTime: r.MaxVirtualTime, Precision: r.Precision,
		OrdersLocks: r.ordersGlobally(), Drifts: r.Warmup == max(scaledWarmup(r.Clients, r.Rate, 0), baseWarmup),
	}
}
