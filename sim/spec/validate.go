package spec

import (
	"errors"
	"fmt"
	"maps"
	"time"

	"interleave/internal/base/units"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
	"interleave/workloads"
)

// leastRate is one arrival in a little more than eleven virtual days: the mean of the
// gaps is within what a distribution takes.
const leastRate = 1e-6

// Validate checks one run's settings, alone and together. The error names the
// setting, the value and what is allowed.
func (r *Run) Validate() error {
	if err := r.checkSettings(); err != nil {
		return err
	}
	return r.checkWorkload()
}

// validate is Validate for the runs of a sweep. Building a workload can take seconds, so it is
// not repeated for consecutive runs that share one, as seeds and protocols do.
func (s *Spec) validate(runs []Run) error {
	for i := range runs {
		r := &runs[i]
		if err := r.checkSettings(); err != nil {
			return err
		}
		if r.sameWorkload(&s.checked) {
			continue
		}
		if err := r.checkWorkload(); err != nil {
			return err
		}
		s.checked = r.Clone()
	}
	return nil
}

func (r *Run) checkSettings() error {
	switch {
	case r.Replicas > r.Machines && r.Replication != "none":
		return clashf([]string{"replicas", "machines"}, "replicas: %d exceeds the number of nodes: want at most %d, or raise --machines", r.Replicas, r.Machines)
	case r.Requests == 0 && r.Duration == 0:
		return errors.New("duration: 0s is not allowed without requests: want one of them above 0")
	case r.Rate > 0 && r.Rate < leastRate:
		return fmt.Errorf("rate: %v is not allowed: want 0 for a closed loop, or at least %v", r.Rate, leastRate)
	case r.Duration > 0 && r.Duration <= r.Warmup:
		return clashf([]string{"duration", "warmup"}, "duration: %s is not longer than the warm-up: want more than %s", units.Duration(r.Duration), units.Duration(r.Warmup))
	case r.MaxVirtualTime <= r.Warmup:
		return clashf([]string{"max-virtual-time", "warmup"}, "max-virtual-time: %s is not longer than the warm-up: want more than %s", units.Duration(r.MaxVirtualTime), units.Duration(r.Warmup))
	case r.MaxVirtualTime < r.Duration:
		return clashf([]string{"max-virtual-time", "duration"}, "max-virtual-time: %s is shorter than the duration: want at least %s", units.Duration(r.MaxVirtualTime), units.Duration(r.Duration))
	case r.BackoffMax < r.Backoff && (r.Retry == client.RetryExponential || r.Retry == client.RetryAdaptive):
		return clashf([]string{"backoff", "backoff-max", "retry"}, "backoff-max: %s is shorter than backoff: want at least %s", units.Duration(r.BackoffMax), units.Duration(r.Backoff))
	case r.DataDir != "" && r.Replication != "raft":
		return clashf([]string{"data-dir", "replication"}, "data-dir: %s cannot be used with replication %s: want replication raft", r.DataDir, r.Replication)
	case r.History != "" && !r.Check:
		return clashf([]string{"history", "check"}, "history: %s cannot be written with check=false: want check=true", r.History)
	}
	if err := r.checkZones(); err != nil {
		return err
	}
	if err := r.checkFaults(); err != nil {
		return err
	}
	if err := r.checkProtocol(); err != nil {
		return err
	}
	if err := r.checkParts(); err != nil {
		return err
	}
	return r.checkTimestamps()
}

// checkProtocol checks the protocol's parameters, and that the run's epochs can be
// numbered where it has any.
func (r *Run) checkProtocol() error {
	params, err := r.ProtocolParams()
	if err != nil {
		return fmt.Errorf("param: %w", err)
	}
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if r.Commit != commit.Default && r.Commit != r.commitName() {
		return clashf([]string{"param.commit", "param." + calvinCommit, "commit"}, "commit: %s contradicts the deprecated parameter %s=%s: remove the parameter", r.Commit, calvinCommit, r.Param[calvinCommit])
	}
	if ok && p.Sequenced {
		// Half of them, since the clients neither begin at 0 nor end in time.
		epoch := params.Duration("epoch")
		if most := epoch * (txnproto.MaxEpoch / 2); r.MaxVirtualTime > most {
			return clashf([]string{"max-virtual-time", "param.epoch", "param." + p.Name + ".epoch"}, "max-virtual-time: %s would overflow the epoch counter with epoch %s: want at most %s, or a longer epoch",
				units.Duration(r.MaxVirtualTime), units.Duration(epoch), units.Duration(most))
		}
	}
	return nil
}

// ElectionBound is how long the first leaders may take.
const ElectionBound = time.Minute

func (r *Run) checkZones() (err error) {
	if namesZones(r.Leaders) || namesZones(r.ClientZones) {
		_, err = r.Zones()
	}
	return err
}

// checkFaults validates the plan and the timeouts.
func (r *Run) checkFaults() error {
	if _, err := r.FaultPlan(); err != nil {
		return err
	}
	return r.checkTimeouts()
}

// checkTimestamps checks that clock timestamps last for the length of the run.
func (r *Run) checkTimestamps() error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok || r.Timestamps != client.FromClock || p.Draws == 0 {
		return nil
	}
	if span := r.MaxVirtualTime + ElectionBound + 2*r.ClockSkew; span > client.LongestClocked(r.Clients) {
		return clashf([]string{"max-virtual-time", "clients", "clock-skew"}, "max-virtual-time: %s would overflow clock timestamps with %d clients and clock-skew %s: want at most %v",
			units.Duration(r.MaxVirtualTime), r.Clients, units.Duration(r.ClockSkew), client.LongestClocked(r.Clients)-ElectionBound-2*r.ClockSkew)
	}
	return nil
}

func (r *Run) checkWorkload() error {
	switch info := workloadInfo(r.Workload); {
	case info.Clients > 0 && r.Rate > 0:
		return strangef("rate", "workload", "rate: %v is not allowed with workload %s: want 0, a closed loop", r.Rate, r.Workload)
	case info.Clients > 0 && r.Clients != info.Clients:
		return strangef("clients", "workload", "clients: %d is not allowed with workload %s: want %d", r.Clients, r.Workload, info.Clients)
	}
	w, err := r.NewWorkload()
	if err == nil {
		_, err = nodes.Place(w, r.Placement, r.Shards)
	}
	if err == nil {
		_, err = r.Priorities(w)
	}
	var c *workloads.Clash
	if errors.As(err, &c) {
		return clashf(keysOfParams(c.Params), "%w", err)
	}
	return err
}

// sameWorkload compares everything that checkWorkload reads.
func (r *Run) sameWorkload(o *Run) bool {
	return r.Workload == o.Workload && r.Clients == o.Clients && r.Rate == o.Rate && r.Priority == o.Priority &&
		r.Placement == o.Placement && r.Shards == o.Shards && maps.Equal(r.WorkloadParam, o.WorkloadParam)
}
