package spec

import "interleave/internal/analysis/steady"

const (
	stoppingRuleName = "stopping-rule"
	ruleFormer       = "v1"
	ruleCurrent      = "v2"
)

func stoppingRuleField() Field {
	return choiceField(Field{
		Name: stoppingRuleName, Group: groupMeasure, single: true,
		Choices: oneOf(ruleCurrent, ruleFormer),
		Help:    "the rule that chooses automatic lengths and tests for steady state: v2, or v1, the default with collapse-guard and up to version 0.8",
	}, func(r *Run) *string { return &r.StoppingRule })
}

// chooseStoppingRule sets stopping-rule even in a run that does not use it, because a search may yet extend the run.
func (d defaults) chooseStoppingRule(r *Run) {
	d.setAgain(stoppingRuleName, r)
	if d.given.has(collapseGuardName) && !d.given.has(stoppingRuleName) {
		r.StoppingRule = ruleFormer
	}
}

// PlanOf returns what the settings of r say about its length. The caller must clear Drifts unless the workload drifts. It is
// part of the simulator's implementation.
func PlanOf(r *Run) steady.Plan {
	warmup, requests := ShortestLength(r)
	p := steady.Plan{
		Clients: r.Clients, OpenLoop: r.Rate > 0, Seed: uint64(r.Seed),
		Warmup: r.Warmup, Requests: uint64(r.Requests), ShortestWarmup: warmup, ShortestRequests: uint64(requests),
		ExtendsWarmup: r.ExtendsWarmup(), ExtendsRequests: r.ExtendsRequests(), CanExtend: r.canExtend(extendWarmup), Pooled: r.PoolsSeeds(),
		Duration: r.Duration, MaxVirtualTime: r.MaxVirtualTime, Precision: r.Precision,
		OrdersLocks: r.ordersGlobally(), Drifts: r.Warmup == max(scaledWarmup(r.Clients, r.Rate, 0), baseWarmup), Former: r.StoppingRule == ruleFormer,
	}
	p.DiscountsLockWaits, p.DiscountsRestarts = CollapseExemptions(r)
	return p
}
