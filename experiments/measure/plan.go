package measure

import (
	"time"

	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
)

// stallElections is how many election timeouts a run waits for progress. That timeout grows with the delays.
const stallElections = 10

// Plan translates a run of Expand for the cluster, which does not depend on the simulator's settings.
func Plan(run *spec.Run) (*transport.Plan, load.Config, error) {
	config := load.Config{
		Retry: run.RetryPolicy(), Think: run.Think, StartSpread: run.StartSpread, Pipeline: run.Pipeline, GCInterval: run.GCInterval,
		Warmup: run.Warmup, Duration: run.Duration, Requests: run.Requests, StarvationAttempts: run.StarvationAttempts,
		Rate: run.Rate, MaxOpen: run.MaxOpen, MPL: run.MPL, KeepPlace: run.KeepPlace, Policies: run.Policies(), AttemptTimeout: run.AttemptTimeout,
	}
	faults, err := run.Faults().Plan()
	if err != nil {
		return nil, config, err
	}
	config.Surges = faults.Surges()
	delay, err := networkDelay(run)
	if err != nil {
		return nil, config, err
	}
	layout, err := run.Geography().Zones()
	if err != nil {
		return nil, config, err
	}
	workload, err := run.Traffic().NewWorkload()
	if err != nil {
		return nil, config, err
	}
	if config.Deadlines, err = run.Traffic().Deadlines(workload); err != nil {
		return nil, config, err
	}
	plan := &transport.Plan{
		Protocol: run.Protocol, Params: run.Param, Workload: run.Workload, WorkloadParams: run.WorkloadParam, OpenLoop: run.Rate > 0,
		Clients: run.Clients, Seed: run.Seed, Nodes: run.Machines, Replicas: layout.Place(run.Shards, run.Replicas), Placement: run.Placement,
		Network: transport.Delay{Dist: delay}, Fsync: transport.Delay{Dist: run.Fsync}, LogBatch: run.LogBatch, RPCsInFlight: run.Log().MaxRPCsInFlight,
	}
	plan.ElectionTimeout, plan.Lease = timeouts(run)
	config.StallTimeout = stallElections * max(plan.ElectionTimeout, time.Second)
	config.Priorities, err = run.Traffic().Priorities(workload)
	return plan, config, err
}

// timeouts returns those of Raft. A real cluster always detects failures.
func timeouts(run *spec.Run) (election, lease time.Duration) {
	detecting := *run
	detecting.FailureDetection = true
	t := detecting.Faults().Timeouts()
	return t.Election, t.Lease
}

// networkDelay returns the delay that is added to each message.
func networkDelay(run *spec.Run) (rng.Dist, error) {
	topology, err := run.Geography().Topology()
	if err != nil {
		return rng.Dist{}, err
	}
	if len(topology.Zones) > 1 {
		return rng.Dist{}, refuse("network", "a network of several zones", "all messages get the same delay", "a one-way delay such as 5ms")
	}
	return topology.Latency[0][0], nil
}
