package spec

import (
	"errors"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/txnproto/commit"
)

func faultField() Field {
	f := textField(Field{
		Name: "fault", Group: groupFaults, Want: fault.Form + ", or none",
		help: message.Sprintf("fault plan: KIND[=VALUE]:TARGET@TIME[+DURATION], such as partition:leader0@1s+2s, or none; commas join faults; repeat to compare plans%v", seeList("faults")),
	}, func(r *Run) *string { return &r.Fault })
	f.set = func(r *Run, s string) error {
		if s != "" {
			plan, err := fault.Parse(s)
			if err != nil {
				return message.ErrorIn("fault", "%w", err)
			}
			s = plan.String()
		}
		r.Fault = s
		return nil
	}
	return f
}

// Faults describes the faults of a run, which the settings fault and crash plan, and the timeouts that detect them.
type Faults struct{ run *Run }

// Faults returns the faults of the run.
func (r *Run) Faults() Faults { return Faults{r} }

// Any reports whether the run injects any fault, through Fault or Crash.
func (fs Faults) Any() bool { return fs.run.Crash != "" || isPlan(fs.run.Fault) }

// HasFailures reports whether the run injects any fault other than a surge.
func (fs Faults) HasFailures() bool { return fs.run.Crash != "" || plansFailures(fs.run.Fault) }

// Detected reports whether heartbeats, keepalives and timeouts are simulated.
func (fs Faults) Detected() bool {
	return fs.HasFailures() || fs.run.FailureDetection && usesRaft(fs.run)
}

// Shape returns the dimensions of the cluster, against which fault targets are checked.
func (fs Faults) Shape() fault.Shape {
	r := fs.run
	layout, _ := r.Geography().Zones() // Validate reports an error
	services := commit.ServiceNames(r.Design().Services())
	if r.Design().HasOracle() {
		services = append(services, fault.Oracle)
	}
	return fault.Shape{
		Nodes: r.Machines, Shards: r.Shards, Replicas: r.Geography().ReplicasOfShard(), Clients: atStart(r).Clients, Zones: layout,
		Services: services, LogicAtNodes: r.Design().RunsAtNodes(), OpenLoop: r.Rate > 0, Protocol: r.Protocol,
	}
}

// Plan returns the validated faults of Crash and Fault as one plan.
func (fs Faults) Plan() (fault.Plan, error) {
	crashes, err := fs.crashes()
	if err != nil {
		return nil, err
	}
	var plan fault.Plan
	for _, c := range crashes {
		plan = append(plan, fault.Fault{Kind: fault.Crash, A: fault.Side{{Role: fault.RoleNode, Index: int(c.Node)}}, At: c.At, Duration: c.Down})
	}
	if !isPlan(fs.run.Fault) {
		return plan, nil
	}
	more, err := fault.Parse(fs.run.Fault)
	if err != nil {
		return nil, message.ErrorIn("fault", "%w", err)
	}
	return append(plan, more...), fs.checkPlan(more)
}

// checkPlan checks a fault plan against the run's other settings.
func (fs Faults) checkPlan(plan fault.Plan) error {
	r := fs.run
	switch {
	case r.Replication != "raft" && plan.HasFailures():
		return conflictf([]string{"fault", "replication"}, "%q cannot be used with replication %s, which does not model failures: want replication raft", r.Fault, r.Replication)
	case plan.Surges().Peak() > fault.MaxSurge:
		return message.ErrorIn("fault", "%q multiplies the arrival rate by %v where its surges overlap: want at most %d", r.Fault, plan.Surges().Peak(), fault.MaxSurge)
	case r.Precision > 0:
		return conflictf([]string{"precision", "fault"}, "%v cannot be used with a fault plan, which has no steady state: want duration or requests", r.Precision)
	}
	if e, ok := errors.AsType[*fault.ShapeError](plan.Check(fs.Shape())); ok {
		return conflictf([]string{"fault", e.Setting}, "%w", e)
	}
	i := slices.IndexFunc(plan, func(f fault.Fault) bool { return f.Kind == fault.ClientDeath && f.Duration == 0 })
	if i >= 0 && r.Duration == 0 && (r.Length().FiniteRequests() > 0 || plan.KillsAllClients(fs.Shape())) {
		return conflictf([]string{"fault", "requests", "per-client"}, "%q: the run would wait forever for the requests of dead clients: want a DURATION for the fault, or a duration for the run", plan[i])
	}
	return nil
}

// times returns when the faults of the run have taken effect and healed, and when it has had time to recover from them.
func (fs Faults) times() (over, recovered time.Duration) {
	const longestAwaited = time.Minute // A longer fault counts as one that does not heal.
	plan, _ := fs.Plan()               // Validate reports an error
	if len(plan) == 0 {
		return 0, 0
	}
	timeouts := fs.Timeouts()
	for _, f := range plan {
		end := f.At
		if f.Duration <= longestAwaited {
			end += f.Duration
		}
		over, recovered = max(over, end, f.At+timeouts.Election), max(recovered, end+timeouts.Recovery())
	}
	return over, min(recovered+drainTime(plan), fs.run.MaxVirtualTime-1)
}

// warmupBefore returns a default warm-up that ends before the faults of the run and of the given plans.
func (fs Faults) warmupBefore(plans []string, usual time.Duration) time.Duration {
	first := usual
	crashes, _ := fs.crashes() // an error is reported with the run's validation
	for _, c := range crashes {
		first = min(first, c.At)
	}
	for _, text := range plans {
		plan, _ := fault.Parse(text) // the parser has validated it
		for _, f := range plan {
			first = min(first, f.At)
		}
	}
	if first < usual {
		return first / 2 // The window also gets some time without faults.
	}
	return usual
}

// checkMeasured rejects a length that leaves a fault of the run outside the measurement window. A fault that never heals, or
// that is in effect from the start, is a condition of the run, so a given warm-up may include its onset.
func (fs Faults) checkMeasured() error {
	r := fs.run
	plan, _ := fs.Plan() // The run is valid.
	for _, f := range plan {
		isCondition := f.Duration == 0 || f.At == 0 && f.Duration > r.Warmup
		_, recovered := fs.times()
		switch {
		case r.HasPhases() && f.At >= r.Duration:
			return conflictf([]string{phasesName, "fault", "crash"}, "they end after %s, before the fault %s: want a longer last phase, or an earlier fault", units.Duration(r.Duration), f)
		case f.At >= r.MaxVirtualTime:
			return conflictf([]string{"max-virtual-time", "fault", "crash"}, "%s ends the run before the fault %s: want a longer limit, or an earlier fault", units.Duration(r.MaxVirtualTime), f)
		case r.Duration > 0 && f.At >= r.Duration:
			return conflictf([]string{"duration", "fault", "crash"}, "%s ends the run before the fault %s: want %s, or no duration", units.Duration(r.Duration), f, units.Duration(recovered))
		case f.At < r.Warmup && !isCondition:
			return conflictf([]string{"warmup", "fault", "crash"}, "%s includes the fault %s, which would not be measured: want at most %s, or leave it out", units.Duration(r.Warmup), f, units.Duration(f.At))
		}
	}
	return nil
}

const failureDetectionName = "failure-detection"

func failureDetectionField() Field {
	return boolField(Field{
		Name: failureDetectionName, Group: groupFaults,
		Help: "simulate heartbeats and timeouts in a run without faults, as every run with faults other than surges does; true by default for the baseline of such a run",
	}, func(r *Run) *bool { return &r.FailureDetection })
}

// isPlan reports whether a value of the setting fault has any faults.
func isPlan(value string) bool { return value != "" && value != fault.None }

// plansFailures reports whether a value of the setting fault has any fault other than a surge.
func plansFailures(value string) bool {
	if !isPlan(value) {
		return false
	}
	plan, _ := fault.Parse(value) // Validate reports an error
	return plan.HasFailures()
}

// hasFaultPlan reports whether any run has a fault plan.
func (a assignments) hasFaultPlan() bool {
	return slices.ContainsFunc(a["fault"].values, func(v string) bool { return v != fault.None })
}

// plansFailures reports whether any run has a fault plan with more than surges.
func (a assignments) plansFailures() bool {
	return slices.ContainsFunc(a["fault"].values, plansFailures)
}

// hasPlanOrDetection reports whether any run has a fault plan, or asks for failure detection without one.
func (a assignments) hasPlanOrDetection() bool {
	return a.hasFaultPlan() || slices.Contains(a[failureDetectionName].values, "true")
}

// drainTime returns how long a system that is 80% utilized takes to work off the arrivals that a plan's surges add.
func drainTime(plan fault.Plan) time.Duration {
	const loadOverSpareCapacity = 4
	seconds := min(loadOverSpareCapacity*plan.Surges().Excess(plan.End()), time.Minute.Seconds())
	return time.Duration(seconds) * time.Second
}

// faultPlanDuration returns the default duration of r in a spec with fault plans, or "" if no such default
// applies. The duration covers the last fault and the recovery from it. It is the same for all fault plans and
// timeouts of a sweep, including --fault none, so that their results are comparable.
func (d defaults) faultPlanDuration(r *Run) string {
	if !d.given.hasFaultPlan() || d.given.has("requests") || r.Length().FiniteRequests() > 0 {
		return ""
	}
	// The parser has validated all values.
	longest := func(setting string) (limit time.Duration) {
		for _, v := range d.given[setting].values {
			t, _ := time.ParseDuration(v)
			limit = max(limit, t)
		}
		return limit
	}
	end := longest("warmup")
	for _, v := range d.given["fault"].values {
		plan, _ := fault.Parse(v)
		end = max(end, plan.End()+drainTime(plan))
	}
	crashes, _ := r.Faults().crashes() // an error is reported with the run's validation
	for _, c := range crashes {
		end = max(end, c.At+c.Down)
	}
	slowest := delaysOf(r).timeouts(longest("election-timeout"), r.Lease, longest("rpc-timeout"))
	return units.Duration(min(end+slowest.Recovery(), rng.LongestParam))
}
