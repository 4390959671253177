package spec

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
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

// checkParts refuses a commit protocol, write path, read path or other part that does not work with the run's
// other parts. Its errors come from Run.incompatible, so that a sweep skips the run.
func (r *Run) checkParts() error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok {
		return nil // checkProtocol reports it
	}
	if err := r.checkCommit(p); err != nil {
		return err
	}
	return cmp.Or(r.checkSystem(), r.checkWritePath(p), r.checkReadPath(p), r.checkPageWrites(), r.checkTimestampSource(p))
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
