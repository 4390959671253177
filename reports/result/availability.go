package result

import (
	"encoding/json"
	"slices"

	"interleave/internal/base/settingtable"
)

// Availability describes the effect of a run's faults on its clients. Times count from the start of the
// clients, as in a fault plan. docs/concepts/faults.md has the definitions.
type Availability struct {
	Faults []Fault `json:"faults"` // the faults that started, in order

	UnavailableNS int64    `json:"unavailable_ns"` // total length of Outages
	Outages       []Outage `json:"outages"`
	// MinOutageNS is the shortest gap between completed transactions that counts as an outage. If there was no
	// outage, it is an upper bound on every gap since the first fault.
	MinOutageNS int64 `json:"min_outage_ns"`

	// DegradedNS is the time, outside Outages, in which throughput was below 70% of Baseline by more
	// than the run's noise. It is nil if Baseline is 0, and in results from before version 0.4.0.
	DegradedNS *int64 `json:"degraded_ns,omitempty"`
	// RecoveryNS is the time to recover, and 0 if there was neither an outage nor degraded time. It is
	// nil if throughput did not recover, or if Baseline is 0.
	RecoveryNS *int64 `json:"recovery_ns"`
	// Baseline is the completed transactions per second before the first fault. It is 0 if that
	// period is too short to determine DegradedNS and RecoveryNS.
	Baseline    float64      `json:"baseline_throughput"`
	LastingLoss *LastingLoss `json:"lasting_loss,omitempty"`

	Failovers []Failover `json:"failovers"`
	// Transfers are the leader changes that returned a shard to a preferred zone.
	Transfers []Failover `json:"leader_transfers,omitempty"`
	// ElectionTimeoutNS is the election timeout setting in effect. Each actual timeout is drawn at random between
	// this value and twice this value.
	ElectionTimeoutNS int64 `json:"election_timeout_ns"`

	// ThroughputLost is 1 - (throughput / throughput of the same run without faults). Because it depends on
	// another run, it is nil until WithLosses sets it for output.
	ThroughputLost *float64 `json:"throughput_lost,omitempty"`
	faultFree      float64  // the throughput of the same run without faults
}

// Fault is one fault that was injected.
type Fault struct {
	Name    string `json:"name"`    // kind and target, as in the plan
	Targets string `json:"targets"` // the affected nodes, with roles such as leader0 resolved
	FromNS  int64  `json:"from_ns"`
	ToNS    int64  `json:"to_ns"` // when it healed, or the end of the window
}

// Outage is a period in which clients waited for a shard that completed no transaction.
type Outage struct {
	FromNS int64 `json:"from_ns"`
	ToNS   int64 `json:"to_ns"`
}

// LastingLoss is a loss of throughput that outlasted the faults, and whose cause is known.
type LastingLoss struct {
	Before float64 `json:"throughput_before"` // before the first fault
	After  float64 `json:"throughput_after"`  // after the last fault, failover and outage
	Cause  string  `json:"cause"`
}

// Failover is one leader change.
type Failover struct {
	Shard      string `json:"shard"`
	From       string `json:"from"` // the old leader
	To         string `json:"to"`
	ElectedNS  int64  `json:"elected_ns"`
	DurationNS int64  `json:"duration_ns"` // since the old leader stopped committing
}

// SetAvailability stores a in r. If a fault was injected, the run is not expected to reach a steady state.
// SetAvailability then discards its batch-means confidence intervals, and clears Unsteady, Unstable and
// Overloaded.
func (r *Result) SetAvailability(a *Availability) {
	r.Availability = a
	if r.Faulted() {
		r.Unsteady, r.Unstable, r.Overloaded = "", false, false
		r.Confidence.Withdraw()
	}
}

// Faulted reports whether a fault was injected during the run.
func (r *Result) Faulted() bool { return r.Availability != nil && len(r.Availability.Faults) > 0 }

// baselineKey returns a key that is equal for runs whose settings differ only in their faults, and in the
// settings that have no effect without faults.
func (r *Result) baselineKey() string {
	var settings map[string]json.RawMessage
	if json.Unmarshal(r.Spec, &settings) != nil {
		return string(r.Spec)
	}
	for _, row := range settingtable.Rows {
		if row.Name == "fault" || row.Name == "crash" || slices.Contains(row.Requires, "fault") {
			delete(settings, row.Name)
		}
	}
	key, _ := json.Marshal(settings) // cannot fail: the value was decoded from JSON
	return string(key)
}

// WithLosses returns the results with ThroughputLost set for each run with faults, provided that the same run
// without faults is also in results and both passed their checks. It changes copies, not the original results.
func WithLosses(results []*Result) []*Result {
	if !slices.ContainsFunc(results, (*Result).Faulted) {
		return results
	}
	baselines := map[string]*Result{}
	for _, r := range results {
		if r.Availability == nil && !r.Verdict.Failed() && r.Throughput > 0 {
			baselines[r.baselineKey()] = r
		}
	}
	results = slices.Clone(results)
	for i, r := range results {
		if !r.Faulted() {
			continue
		}
		run, a := *r, *r.Availability
		a.ThroughputLost, a.faultFree = nil, 0
		if base := baselines[r.baselineKey()]; base != nil && !r.Verdict.Failed() {
			a.ThroughputLost, a.faultFree = new(1-r.Throughput/base.Throughput), base.Throughput
		}
		run.Availability, results[i] = &a, &run
	}
	return results
}

// FaultFreeThroughput returns the throughput of the run without faults from which ThroughputLost was computed, or
// 0 if ThroughputLost was not computed.
func (a *Availability) FaultFreeThroughput() float64 { return a.faultFree }

// longestFailover returns the duration of the longest failover, or nil if there was none.
func (a *Availability) longestFailover() (longest *int64) {
	for i := range a.Failovers {
		if ns := &a.Failovers[i].DurationNS; longest == nil || *ns > *longest {
			longest = ns
		}
	}
	return longest
}

// Degraded reports whether the run ended before its throughput had recovered.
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
