package spec

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/engine/fault"
	"interleave/sim/rng"
	"interleave/txnproto/commit"
)

func faultField() Field {
	f := text(Field{
		Name: "fault", Group: groupFaults, Want: fault.Form + ", or none",
		Help: "fault plan: KIND[=VALUE]:TARGET@TIME[+DURATION], such as partition:leader0@1s+2s, or none; commas join faults; repeat to compare plans (see: simulate list faults)",
	}, func(r *Run) *string { return &r.Fault })
	f.set = func(r *Run, s string) error {
		if s != "" {
			plan, err := fault.Parse(s)
			if err != nil {
				return fmt.Errorf("fault: %w", err)
			}
			s = plan.String()
		}
		r.Fault = s
		return nil
	}
	return f
}

// HasFaults reports whether the run injects any fault, through Fault or Crash.
func (r *Run) HasFaults() bool { return r.Crash != "" || r.hasPlan() }

func (r *Run) hasPlan() bool { return r.Fault != "" && r.Fault != fault.None }

// FaultShape returns the size of the cluster, which fault targets must fit.
func (r *Run) FaultShape() fault.Shape {
	layout, _ := r.Zones() // Validate reports an error
	services := commit.ServiceNames(r.Services())
	if r.HasOracle() {
		services = append(services, fault.Oracle)
	}
	return fault.Shape{
		Nodes: r.Machines, Shards: r.Shards, Replicas: r.CopiesOfShard(), Clients: r.Clients, Zones: layout,
		Services: services, LogicAtNodes: r.Logic == "node", Protocol: r.Protocol,
	}
}

// FaultPlan returns the validated faults of Crash and Fault as one plan.
func (r *Run) FaultPlan() (fault.Plan, error) {
	crashes, err := r.CrashPlan()
	if err != nil {
		return nil, err
	}
	var plan fault.Plan
	for _, c := range crashes {
		plan = append(plan, fault.Fault{Kind: fault.Crash, A: fault.Side{{Role: fault.RoleNode, Index: int(c.Node)}}, At: c.At, Duration: c.Down})
	}
	if !r.hasPlan() {
		return plan, nil
	}
	more, err := fault.Parse(r.Fault)
	if err != nil {
		return nil, fmt.Errorf("fault: %w", err)
	}
	return append(plan, more...), r.checkPlan(more)
}

func (r *Run) checkPlan(plan fault.Plan) error {
	switch {
	case r.Replication != "raft":
		return clashf([]string{"fault", "replication"}, "fault: %q cannot be used with replication %s, which does not model failures: want replication raft", r.Fault, r.Replication)
	case r.Precision > 0:
		return clashf([]string{"precision", "fault"}, "precision: %v cannot be used with a fault plan, which has no steady state: want duration or requests", r.Precision)
	}
	if e, ok := errors.AsType[*fault.ShapeError](plan.Check(r.FaultShape())); ok {
		return clashf([]string{"fault", e.Setting}, "fault: %w", e)
	}
	i := slices.IndexFunc(plan, func(f fault.Fault) bool { return f.Kind == fault.ClientDeath && f.Duration == 0 })
	if i >= 0 && r.Duration == 0 && (r.FiniteRequests() > 0 || plan.KillsAllClients(r.FaultShape())) {
		return clashf([]string{"fault", "requests", "per-client"}, "fault: %q: the run would wait forever for the requests of dead clients: want a DURATION for the fault, or a duration for the run", plan[i])
	}
	return nil
}

// hasPlans reports whether any run of the spec has a fault plan.
func (s *Spec) hasPlans() bool {
	return slices.ContainsFunc(s.given["fault"].values, func(v string) bool { return v != fault.None })
}

// durationOfPlans returns the default duration of r in a spec with fault plans, or "" if it
// has none. It covers the last fault and the recovery from it. It is the same for all plans and
// timeouts of a sweep, and for the plan none, so that their results are comparable.
func (s *Spec) durationOfPlans(r *Run) string {
	if !s.hasPlans() || s.isGiven("requests") || r.FiniteRequests() > 0 {
		return ""
	}
	// All values were validated when they were given.
	longest := func(setting string) (most time.Duration) {
		for _, v := range s.given[setting].values {
			d, _ := time.ParseDuration(v)
			most = max(most, d)
		}
		return most
	}
	end := longest("warmup")
	for _, v := range s.given["fault"].values {
		plan, _ := fault.Parse(v)
		end = max(end, plan.End())
	}
	crashes, _ := r.CrashPlan() // an error is reported with the run's validation
	for _, c := range crashes {
		end = max(end, c.At+c.Down)
	}
	slowest := *r
	slowest.ElectionTimeout, slowest.RPCTimeout = longest("election-timeout"), longest("rpc-timeout")
	return units.Duration(min(end+slowest.detectionTimeouts().Recovery(), rng.LongestParam))
}
