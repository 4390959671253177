package spec

import (
	"errors"
	"maps"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/nodes/storage"
	"interleave/sim/internal/dedicated"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads"
	"interleave/workloads/phases"
)

// minRate is one arrival in slightly more than eleven virtual days. It keeps the mean interarrival
// time within the bounds of a distribution.
const minRate = 1e-6

// Validate checks the settings of a run, individually and in combination. The error names the
// setting, the value and what is allowed.
func (r *Run) Validate() error { return validateRun(r, &workloadCache{}) }

// validateRun returns the first error in the settings of a run.
func validateRun(r *Run, cache *workloadCache) error {
	v := validator{run: r}
	v.protocol, _ = txnproto.ProtocolNamed(r.Protocol)
	for _, check := range []func() error{v.checkRegions, v.checkLimits, v.checkPeak, v.checkPhases, v.checkZones, v.checkOrderingZone, v.checkFaults, v.checkProtocol, v.checkPolicies, v.checkParts, v.checkClockRange} {
		if err := check(); err != nil {
			return err
		}
	}
	return cache.check(r)
}

// validator checks the constraints between the settings of one run, except those of its workload.
type validator struct {
	run *Run
	// protocol is nil if the run's protocol is not registered.
	protocol *txnproto.Protocol
}

// checkLimits checks the simple bounds that one setting places on another.
func (v *validator) checkLimits() error {
	r := v.run
	switch {
	case r.Replicas > r.Machines && r.Replication != "none":
		return conflictf([]string{"replicas", "machines"}, "%d exceeds the number of nodes: want at most %d, or raise %v",
			r.Replicas, r.Machines, message.Setting("nodes"))
	case r.Requests == 0 && r.Duration == 0:
		return message.ErrorIn("duration", "0s is not allowed without requests: want one of them above 0")
	case r.Rate > 0 && r.Rate < minRate:
		return message.ErrorIn("rate", "%v is not allowed: want 0 for a closed loop, or at least %v", r.Rate, minRate)
	case r.Duration > 0 && r.Duration <= r.Warmup:
		return conflictf([]string{"duration", "warmup"}, "%s is not longer than the warm-up: want more than %s", units.Duration(r.Duration), units.Duration(r.Warmup))
	case r.MaxVirtualTime <= r.Warmup:
		return conflictf([]string{"max-virtual-time", "warmup"}, "%s is not longer than the warm-up: want more than %s", units.Duration(r.MaxVirtualTime), units.Duration(r.Warmup))
	case r.MaxVirtualTime < r.Duration:
		return conflictf([]string{"max-virtual-time", "duration"}, "%s is shorter than the duration: want at least %s", units.Duration(r.MaxVirtualTime), units.Duration(r.Duration))
	case r.BackoffMax < r.Backoff && retryReads(r, "backoff") && retryReads(r, "backoff-max"):
		return conflictOf([]string{"backoff", "backoff-max", "retry"},
			message.ErrorIn("backoff-max", "%s is shorter than %v: want at least %s", units.Duration(r.BackoffMax), message.Name("backoff", ""), units.Duration(r.Backoff)))
	case r.DataDir != "" && r.Replication != "raft":
		return conflictf([]string{"data-dir", "replication"}, "%s cannot be used with replication %s: want replication raft", r.DataDir, r.Replication)
	case r.History != "" && !r.Check:
		return conflictf([]string{"history", "check"}, "%s cannot be written with check=false: want check=true", r.History)
	}
	return nil
}

// checkProtocol validates the protocol's parameters, and that the run cannot overflow the epoch
// counter of a sequenced protocol.
func (v *validator) checkProtocol() error {
	r, p := v.run, v.protocol
	params, err := r.Design().Params()
	if err != nil {
		return message.ErrorIn("param", "%w", err)
	}
	if p == nil {
		return nil
	}
	if epoch, ok := execmode.Epoch(p, params); ok {
		// Allow only half the range, since clients start after time 0 and can overrun the limit.
		if limit := epoch * (txnproto.MaxEpoch / 2); r.MaxVirtualTime > limit {
			return conflictf([]string{"max-virtual-time", "param.epoch", "param." + p.Name + ".epoch"}, "%s would overflow the epoch counter with epoch %s: want at most %s, or a longer epoch",
				units.Duration(r.MaxVirtualTime), units.Duration(epoch), units.Duration(limit))
		}
	}
	return nil
}

func (v *validator) checkParts() error { return checkCompatibility(v.run) }

// ElectionBound is the time limit for electing the first leaders.
const ElectionBound = time.Minute

func (v *validator) checkZones() (err error) {
	if namesZones(v.run.Leaders) || namesZones(v.run.ClientZones) {
		_, err = v.run.Geography().Zones()
	}
	return err
}

// checkFaults validates the fault plan and the timeouts.
func (v *validator) checkFaults() error {
	if _, err := v.run.Faults().Plan(); err != nil || !v.run.Faults().Detected() {
		return err
	}
	return delaysOf(v.run).check(v.run.Faults().Timeouts())
}

func (v *validator) checkClockRange() error { return CheckClockRange(v.run) }

// CheckClockRange checks that timestamps from clocks cannot overflow during the run.
func CheckClockRange(r *Run) error {
	if p, ok := txnproto.ProtocolNamed(r.Protocol); !ok || r.Timestamps != client.FromClock || p.Draws == 0 {
		return nil
	}
	if span := r.MaxVirtualTime + ElectionBound + 2*r.ClockSkew; span > client.LongestClocked(r.Clients) {
		return conflictf([]string{"max-virtual-time", "clients", "clock-skew"}, "%s would overflow clock timestamps with %d clients and clock-skew %s: want at most %v",
			units.Duration(r.MaxVirtualTime), r.Clients, units.Duration(r.ClockSkew), client.LongestClocked(r.Clients)-ElectionBound-2*r.ClockSkew)
	}
	return nil
}

// workloadCache validates workloads. Building one can take seconds, so it skips a run that has the
// same workload as the previous one, as runs that differ in seed or protocol do.
type workloadCache struct{ last *Run }

func (c *workloadCache) check(r *Run) error {
	if c.last != nil && sameWorkload(r, c.last) {
		return nil
	}
	if err := checkWorkload(r); err != nil {
		return err
	}
	c.last = new(r.Clone())
	return nil
}

// checkWorkload builds the run's workload, and checks it against the load, the placement and the
// priorities.
func checkWorkload(r *Run) error {
	switch info := workloadInfo(r.Workload); {
	case info.Clients > 0 && r.Rate > 0:
		return inapplicablef("rate", "workload", "%v is not allowed with workload %s: want 0, a closed loop", r.Rate, r.Workload)
	case info.Clients > 0 && r.Clients != info.Clients:
		return inapplicablef("clients", "workload", "%d is not allowed with workload %s: want %d", r.Clients, r.Workload, info.Clients)
	}
	set, err := r.Traffic().NewWorkloads()
	if err == nil {
		err = checkWorkloadUse(new(atStart(r)), set)
	}
	if err == nil && changesOverTime(r) {
		err = checkPhaseInserts(r)
	}
	if c, ok := errors.AsType[*workloads.Clash](err); ok {
		return conflictOf(workloadParamKeys(c.Params), err)
	}
	return err
}

func checkWorkloadUse(r *Run, set *phases.Set) error {
	for _, w := range set.Instances {
		placement, err := storage.Place(w, r.Placement, r.Shards)
		if err != nil {
			return err
		}
		if err := checkWorkloadHomes(r, w, placement); err != nil {
			return err
		}
	}
	w := set.Main()
	if _, err := r.Traffic().Priorities(w); err != nil {
		return err
	}
	if err := checkDeadlines(r, w); err != nil || !r.DedicatedClients {
		return err
	}
	return checkDedicatedClients(r, dedicated.Classes(w))
}

// checkDedicatedClients checks that the clients can be divided among a number of classes.
func checkDedicatedClients(r *Run, classes int) error {
	switch {
	case r.Rate > 0: // the setting is unused
		return nil
	case classes < 2:
		return conflictf([]string{dedicatedName, "classes", "workload"}, "workload %s has no mix of classes to divide the clients among: want at least two weighted classes or scripts", r.Workload)
	case r.Clients < classes:
		return conflictf([]string{"clients", dedicatedName}, "%d is too few for dedicated clients: want at least %d, one for each class", r.Clients, classes)
	default:
		return nil
	}
}

// sameWorkload reports whether two runs agree in everything that checkWorkload reads.
func sameWorkload(r, o *Run) bool {
	samePace := r.CPUs == o.CPUs && r.Machines == o.Machines && r.CPUMessage == o.CPUMessage && r.Think.Mean() == o.Think.Mean()
	if r.Deadline != "" && !samePace {
		return false
	}
	return r.Workload == o.Workload && r.Clients == o.Clients && r.Rate == o.Rate && r.Priority == o.Priority && r.DedicatedClients == o.DedicatedClients &&
		r.phases.text == o.phases.text && r.Deadline == o.Deadline && r.Placement == o.Placement && r.Shards == o.Shards && maps.Equal(r.WorkloadParam, o.WorkloadParam) && sameHomes(r, o)
}
