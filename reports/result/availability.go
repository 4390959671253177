package result

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/stats"
)

// Availability describes the effect of a run's faults on its clients. Times count from the start of the
// clients, as in a fault plan. docs/concepts/model.md has the definitions.
type Availability struct {
	Faults []Fault `json:"faults"` // the faults that started, in order
	// SurgesOnly is true if the plan only adds load. Such a run has no outages or failovers.
	SurgesOnly bool `json:"surges_only,omitempty"`

	Verdict Recovery   `json:"verdict,omitempty"` // the state in which the run ended, since version 0.10
	Reason  LossReason `json:"reason,omitempty"`  // why service stayed worse, if that is known, since version 0.10

	UnavailableNS int64    `json:"unavailable_ns"` // the total length of the outages
	Outages       []Outage `json:"outages"`        // the periods in which clients waited for a shard that completed no transaction
	// MinOutageNS is the shortest gap between completed transactions that counts as an outage. If there was no
	// outage, it is an upper bound on every gap since the first fault.
	MinOutageNS int64 `json:"min_outage_ns"`

	// DegradedNS is the time, outside outages, in which throughput was below 70% of the baseline by more than the run's
	// noise. It is set since version 0.4, unless the baseline is 0 or a closed loop ends congested.
	DegradedNS *int64 `json:"degraded_ns,omitempty"`
	// RecoveryNS is the time to recover, and 0 if there was neither an outage nor degraded time. It is null if
	// throughput did not recover, or if the baseline is 0.
	RecoveryNS *int64 `json:"recovery_ns"`
	// RecoveredNS is each time at which throughput recovered. It is set since version 0.7, unless the baseline is 0.
	RecoveredNS []int64 `json:"recovered_ns,omitempty"`
	// Baseline is the number of completed transactions per second before the first fault. It is 0 if that period is too
	// short to determine the degraded time and the time to recover.
	Baseline float64 `json:"baseline_throughput"`
	// Drop is the largest share of the baseline throughput that was lost during a fault, or after the last, if that exceeds
	// the run's noise. It is set since version 0.12.
	Drop float64 `json:"throughput_drop,omitempty"`
	// Backlog is the verdict on an open loop, since version 0.9. Its degraded time and its time to recover then refer to
	// the backlog, the latency and the lost requests instead of throughput.
	Backlog     *Backlog     `json:"backlog,omitempty"`
	LastingLoss *LastingLoss `json:"lasting_loss,omitempty"` // set if throughput stayed low after the faults, for a known cause

	Failovers []Failover `json:"failovers"`                  // the leader changes
	Transfers []Failover `json:"leader_transfers,omitempty"` // the leader changes that returned a shard to a zone of --leaders
	// ElectionTimeoutNS is the election timeout setting in effect. Each actual timeout is drawn at random between
	// this value and twice this value.
	ElectionTimeoutNS int64 `json:"election_timeout_ns"`

	// ThroughputLost is 1 - (throughput / throughput of the same run without faults), which can be negative. It is set
	// only in the output of a comparison that has both runs, and not for a plan that has only surges.
	ThroughputLost *float64 `json:"throughput_lost,omitempty"`
	faultFree      float64  // the throughput of the same run without faults
}

// Fault is one fault that was injected.
type Fault struct {
	Name    string `json:"name"`    // its kind and target, as in the plan
	Targets string `json:"targets"` // the affected nodes or clients, with roles such as leader0 resolved
	FromNS  int64  `json:"from_ns"` // when it started
	ToNS    int64  `json:"to_ns"`   // when it healed, or the end of the window
}

// Outage is a period in which clients waited for a shard that completed no transaction.
type Outage struct {
	FromNS int64 `json:"from_ns"` // when the outage began
	ToNS   int64 `json:"to_ns"`   // when it ended
}

// endsInOutage reports whether clients still waited for an unavailable shard when the run ended.
func (r *Result) endsInOutage() bool {
	a := r.Availability
	return a != nil && len(a.Outages) > 0 && a.Outages[len(a.Outages)-1].ToNS >= r.WarmupNS+r.WindowNS
}

// LastingLoss is a loss of throughput that outlasted the faults, and whose cause is known.
type LastingLoss struct {
	Before float64 `json:"throughput_before"` // the throughput before the first fault
	After  float64 `json:"throughput_after"`  // the throughput after the last fault, failover and outage
	Cause  string  `json:"cause"`             // why it stayed low
	// Backlog is set if conflicts keep the clients of a closed loop in the system, since version 0.10.
	Backlog *Backlog `json:"backlog,omitempty"`
}

// Failover is one leader change.
type Failover struct {
	Shard      string `json:"shard"`       // the shard, or the elected service
	From       string `json:"from"`        // the old leader
	To         string `json:"to"`          // the new leader, which can be the same machine
	ElectedNS  int64  `json:"elected_ns"`  // when the new leader took over
	DurationNS int64  `json:"duration_ns"` // the failover time, since the old leader stopped committing
}

// SetAvailability stores a in r. If a fault was injected, the run is not expected to reach a steady state.
// SetAvailability then discards its batch-means confidence intervals, and its recovery decides its outcome.
func (r *Result) SetAvailability(a *Availability) {
	r.Availability = a
	if r.Faulted() {
		if !r.Verdict.Failed() {
			r.Evidence().Disturbed = true
		}
		r.Confidence.Withdraw()
		for i := range r.Phases {
			r.Phases[i].Throughput.Half = stats.NoInterval
		}
	}
}

// Faulted reports whether a fault was injected during the run.
func (r *Result) Faulted() bool { return r.Availability != nil && len(r.Availability.Faults) > 0 }

// HadFailures reports whether a fault was injected under a plan with more than surges.
func (r *Result) HadFailures() bool { return r.Faulted() && !r.Availability.SurgesOnly }

// faultSettings are those in which a run with faults may differ from its baseline. A baseline without failure detection,
// as up to version 0.6, also lacks the timeouts.
var faultSettings = []string{"fault", "crash", "failure-detection", "service-failover"}

// baselineKey returns a key that is equal for runs whose settings differ only in their faults, and in the ignored
// settings.
func (r *Result) baselineKey(ignored ...string) string {
	var settings map[string]json.RawMessage
	if json.Unmarshal(r.Spec, &settings) != nil {
		return string(r.Spec)
	}
	for _, name := range slices.Concat(faultSettings, ignored) {
		delete(settings, name)
	}
	// A measurement has the spec of its prediction, but neither is a baseline for the other.
	key, _ := json.Marshal([]any{settings, r.Measured != nil}) // cannot fail: the value was decoded from JSON
	return string(key)
}

// WithLosses returns the results with ThroughputLost set for each run with faults, provided that the same run
// without faults is also in results and both passed their checks. It changes copies, not the original results.
func WithLosses(results []*Result) []*Result {
	if !slices.ContainsFunc(results, (*Result).Faulted) {
		return results
	}
	withDetection, without := map[string]*Result{}, map[string]*Result{}
	for _, r := range results {
		switch {
		case r.Availability != nil || r.Verdict.Failed() || r.Throughput == 0:
		case r.Settings().FailureDetection:
			withDetection[r.baselineKey()] = r
		default:
			without[r.baselineKey(settingtable.Timeouts...)] = r
		}
	}
	results = slices.Clone(results)
	for i, r := range results {
		if !r.Faulted() {
			continue
		}
		base := cmp.Or(withDetection[r.baselineKey()], without[r.baselineKey(settingtable.Timeouts...)])
		results[i] = r.withLoss(base)
	}
	return results
}

// withLoss returns a copy of a run with faults, which has its loss against base, as do its follow-up runs. base may be nil.
func (r *Result) withLoss(base *Result) *Result {
	if !r.Faulted() { // Another seed may leave a fault without a target.
		return r
	}
	run, a := *r, *r.Availability
	a.ThroughputLost, a.faultFree = nil, 0
	if base != nil && !r.Verdict.Failed() {
		a.faultFree = base.Throughput
		if !a.SurgesOnly { // the further arrivals would count as a negative loss
			a.ThroughputLost = new(1 - r.Throughput/base.Throughput)
		}
	}
	run.Availability, run.FollowUps = &a, slices.Clone(r.FollowUps)
	for i, f := range run.FollowUps {
		run.FollowUps[i].Result = f.Result.withLoss(base)
	}
	return &run
}

// FaultFreeThroughput returns the throughput of the same run without faults, or 0 if WithLosses has found none.
func (a *Availability) FaultFreeThroughput() float64 { return a.faultFree }

// SignificantDrop returns Drop or, if the run alone shows none, a clear loss against the same run without faults.
func (a *Availability) SignificantDrop() float64 {
	const clearLoss = 0.1
	if a.Drop == 0 && a.ThroughputLost != nil && *a.ThroughputLost >= clearLoss {
		return *a.ThroughputLost
	}
	return a.Drop
}

// FaultLasts reports whether a fault was in effect up to the given time after the start of the clients.
func (a *Availability) FaultLasts(until time.Duration) bool {
	return slices.ContainsFunc(a.Faults, func(f Fault) bool { return f.FromNS < int64(until) && int64(until) <= f.ToNS })
}

// longestFailover returns the duration of the longest failover, or nil if there was none.
func (a *Availability) longestFailover() (longest *int64) {
	for i := range a.Failovers {
		if ns := &a.Failovers[i].DurationNS; longest == nil || *ns > *longest {
			longest = ns
		}
	}
	return longest
}

// Degraded reports whether the run ended before it had recovered.
func (r *Result) Degraded() bool {
	return r.Faulted() && r.Availability.Baseline > 0 && r.Availability.RecoveryNS == nil
}

func (a *Availability) longestOutage() *int64 {
	var longest int64
	for _, o := range a.Outages {
		longest = max(longest, o.ToNS-o.FromNS)
	}
	return &longest
}
