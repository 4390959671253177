package result

// Recovery is the state in which a run ended after its faults.
type Recovery string

// The states.
const (
	Recovered     Recovery = "recovered"   // an open loop's backlog and latency, or a closed loop's throughput, returned to near the baseline
	Draining      Recovery = "draining"    // the backlog was still shrinking
	StillDegraded Recovery = "degraded"    // service was still worse than the baseline, without a clear trend
	Collapsed     Recovery = "collapsed"   // the system no longer served a load that it had served before the faults
	Overloaded    Recovery = "overloaded"  // it never served the load, or the faults took away the capacity to do so
	NoBaseline    Recovery = "no-baseline" // the first fault came too early to tell
)

// LossReason is why service was worse at the end of a run than before its faults.
type LossReason string

// The reasons. A collapse that a fault triggered has none, because it sustains itself.
const (
	DisplacedLeaders LossReason = "displaced-leaders" // failovers left the leaders worse placed
	LastingFault     LossReason = "lasting-fault"     // a fault was still in effect
	ExcessLoad       LossReason = "excess-load"       // no baseline shows that the system ever served the load
	Chance           LossReason = "chance"            // the loss began long after any fault or election
)

// Backlog is the evidence for a verdict. The backlog is the requests that are queued or in progress. The rates and
// shares describe the end of a run that did not recover: the second half of the time since the last fault or election.
type Backlog struct {
	Verdict Recovery `json:"verdict"` // recovered, draining, degraded, collapsed, overloaded or no-baseline
	Before  float64  `json:"before"`  // the mean backlog before the first fault; 0 if that came too early
	Final   uint64   `json:"final"`   // the backlog at the end of the run

	FromNS      int64  `json:"from_ns,omitempty"`     // when the lasting degradation began, unless that was before the first fault
	Spontaneous bool   `json:"spontaneous,omitempty"` // true if no fault or election preceded it closely
	Cause       string `json:"cause,omitempty"`       // the placement of the leaders, if that explains the degradation

	ArrivalRate float64 `json:"arrival_rate,omitempty"` // arrivals per second at the end of a run that did not recover
	Throughput  float64 `json:"throughput,omitempty"`   // requests that committed or rolled back, per second of that period
	Blocking    float64 `json:"blocking,omitempty"`     // lock waits in that period, as a share of the requests' time after admission
	Restarts    float64 `json:"restarts,omitempty"`     // backoff and aborted attempts without their lock waits, as such a share
}

// RecoveryVerdict returns the state in which a run ended after its faults. It is "" if no fault began, and for a
// measurement that has only outages.
func (r *Result) RecoveryVerdict() Recovery {
	if !r.Faulted() {
		return ""
	}
	return r.Availability.Verdict
}

// FinalBacklog returns the backlog of an open loop, or of a closed loop that ends up thrashing. It is nil for other runs.
func (a *Availability) FinalBacklog() *Backlog {
	if a.Backlog == nil && a.LastingLoss != nil {
		return a.LastingLoss.Backlog
	}
	return a.Backlog
}

// collapsed returns 1 for a collapse, and 0 if the run has recovered or is draining. Other verdicts do not rule out a
// collapse, and give nil.
func (a *Availability) collapsed() *int {
	switch a.Verdict {
	case Collapsed:
		return new(1)
	case Recovered, Draining:
		return new(0)
	default:
		return nil
	}
}

// Contended is the share of latency in lock waits, backoff and aborted attempts from which conflicts hold a run back.
const Contended = 0.2

// EndsContended reports whether a backlog, which may be nil, loses a notable share of its time to conflicts.
func (b *Backlog) EndsContended() bool { return b != nil && b.Blocking+b.Restarts >= Contended }
