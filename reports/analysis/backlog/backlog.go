// Package backlog decides whether a run has recovered from its faults. Simulated and measured runs share it.
//
// A detector compares the run with its baseline, the time before the first fault, and finds how it ends. One function,
// verdict, turns that ending into the verdict and its reason. Each kind of loop needs its own detector.
//
// The throughput of an open loop equals the arrival rate in a healthy system, and may do so in one whose queue is seconds
// long. Its detector therefore uses the backlog, the requests that are queued or in progress. By Little's law, the backlog
// divided by the throughput is the mean latency, and unlike that of the finished requests, it rises at once when
// requests get stuck.
//
// The backlog of a closed loop cannot exceed its clients, so it stops growing even in a collapse. Its detector therefore
// uses the drops in throughput that package audit finds. docs/evidence/simulator.md has the accuracy of both.
package backlog

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/txnproto/audit"
)

const (
	// toleratedSlowdown times the baseline's latency is normal. In a closed loop, it corresponds to about the 70% of
	// throughput that package audit tolerates.
	toleratedSlowdown = 1.5
	// toleratedShare of the baseline's share of served requests is normal.
	toleratedShare = 0.95
	// minRequests are needed for a baseline, and to tell an excursion from chance.
	minRequests = 30
	// aftermath is how long a fault or an election may take to show its effect.
	aftermath = 500 * time.Millisecond
)

// Observations are what a Recorder cannot see. The zero value describes an open loop whose only faults are surges.
type Observations struct {
	ClosedLoop bool
	Throughput audit.Recovery
	Displaced  bool // failovers have left the leaders worse placed than at the start
	Impaired   bool // a shard has no leader, or a fault other than a stopped node is still in effect
}

// A state is the service at the end of a run, compared with the baseline.
type state int

const (
	unknown       state = iota // the baseline is too short
	normal                     // as good as in the baseline
	worse                      // without a clear trend
	catchingUp                 // worse, but more requests are served than arrive
	fallingBehind              // a load that was served in the baseline no longer is
	alwaysBehind               // no baseline shows that the load was ever served
)

// An ending is a state, with the circumstances that can explain it.
type ending struct {
	state state
	final totals // the period that shows the state, unless that is normal or unknown

	displaced   bool // the placement of the leaders explains a loss
	faultLasts  bool // a fault that is still in effect explains it
	spontaneous bool // it began long after any fault or election
}

// Judge completes a with the baseline, the degraded time, the time to recover and the verdict. It leaves the texts of
// causes empty.
// REQUIRES: a has at least one fault, and its outages and failovers.
func (r *Recorder) Judge(a *result.Availability, now event.Time, o Observations) {
	r.advance(now)
	r.samples = append(r.samples, r.now)
	a.Drop = o.Throughput.Loss
	if o.ClosedLoop {
		a.Verdict, a.Reason = verdict(r.closedLoop(a, o))
	} else {
		a.Verdict, a.Reason = verdict(r.openLoop(a, o))
	}
	if b := a.FinalBacklog(); b != nil {
		b.Verdict = a.Verdict
	}
}

func verdict(e ending) (result.Recovery, result.LossReason) {
	var reason result.LossReason
	switch {
	case e.displaced:
		reason = result.DisplacedLeaders
	case e.faultLasts:
		reason = result.LastingFault
	case e.spontaneous:
		reason = result.Chance
	}
	switch e.state {
	case unknown:
		return result.NoBaseline, reason
	case normal:
		return result.Recovered, reason
	case worse:
		return result.StillDegraded, reason
	case catchingUp:
		return result.Draining, reason
	case alwaysBehind:
		return result.Overloaded, result.ExcessLoad
	case fallingBehind:
		if e.displaced || e.faultLasts { // the capacity is gone, so nothing needs to sustain the loss
			return result.Overloaded, reason
		}
		return result.Collapsed, reason
	default:
		panic("backlog: a state has no verdict")
	}
}
