package result

import (
	"slices"

	"interleave/reports/analysis/metric"
)

// Threshold is the response time beyond which a request of one class is late.
type Threshold struct {
	UncontendedNS int64 `json:"uncontended_ns"` // the mean latency of the class with a single client; 0 if unknown
	AfterNS       int64 `json:"after_ns"`       // the threshold; if 0 (unknown), no response time counts as late
	// RareDelayNS is the latency that packet loss or the long tail of a service time can explain, if that is well above
	// the threshold. A faster request is late only if its class has aborts and conflicts took most of its time. It is
	// passed over only if they aborted it at least five times; since version 0.10.
	RareDelayNS int64 `json:"rare_delay_ns,omitempty"`
}

// Starvation describes the late and the starved requests of a run or a class. A request is late if it reached the retry limit, or if its
// response time (age, if unfinished) exceeds the threshold of its class. The rule says which of them are starved.
type Starvation struct {
	// Rule is "overtaken" if only the late requests that reached the retry limit or were passed over are starved, and "late" if all are.
	// Results before version 0.9 lack it, and have the rule "late".
	Rule           string `json:"rule,omitempty"`
	Late           uint64 `json:"late,omitempty"`            // the number of late requests; since version 0.9
	LateUnfinished uint64 `json:"late_unfinished,omitempty"` // late requests still in progress at the end; since version 0.9
	SlowestNS      int64  `json:"slowest_ns,omitempty"`      // the response time or age of the slowest starved request; since version 0.9

	Threshold     *Threshold `json:"threshold,omitempty"` // the threshold, unless the requests belong to several classes
	OverThreshold uint64     `json:"over_threshold"`      // requests that exceeded the threshold of their class
	// BlockingNS is the time of the starved requests in lock waits, except short ones that add up only because of
	// restarts.
	BlockingNS int64  `json:"blocking_ns"`
	RestartsNS int64  `json:"restarts_ns"`          // their time in backoff, and in the rest of aborted attempts
	OtherNS    int64  `json:"other_ns"`             // their time in queueing, service, network and replication
	Cause      string `json:"cause,omitempty"`      // the largest of the three: "blocking", "restarts" or "other"
	ByAttempts uint64 `json:"by_attempts"`          // requests, starved or not, with more attempts than --starvation-attempts
	Unfinished uint64 `json:"unfinished,omitempty"` // starved requests still in progress at the end; since version 0.5
	// Censored is true if the run or the deadline was too short for the slow requests of a class to starve. The
	// starved share is then undefined, and its stored value is only a lower bound; since version 0.7.
	Censored bool `json:"censored,omitempty"`
}

// The values of Starvation.Cause.
const (
	CauseBlocking = "blocking"
	CauseRestarts = "restarts"
	CauseOther    = "other"
)

// The values of Starvation.Rule.
const (
	RuleOvertaken = "overtaken"
	RuleLate      = "late"
)

// StarvationRule returns the rule by which the run's requests count as starved. Shares under different rules are not
// comparable. It returns "" for a result without Starvation, which counts attempts.
func (r *Result) StarvationRule() string {
	if r.Starvation == nil {
		return ""
	}
	return r.Starvation.Rule
}

// LateRequests returns the number of late requests, and how many of them are unfinished.
func (k *Class) LateRequests() (all, unfinished uint64) {
	if k.Starvation == nil {
		return k.Starved, 0
	}
	return k.Starvation.Late, k.Starvation.LateUnfinished
}

func lateCount(k *Class) uint64 {
	n, _ := k.LateRequests()
	return n
}

// HasClasses reports whether the workload has several transaction classes.
func (r *Result) HasClasses() bool { return len(r.Classes) > 1 }

// starvedCensored reports whether the run was too short to count the starved requests of k.
func starvedCensored(_ *Result, k *Class) bool { return k.Starvation != nil && k.Starvation.Censored }

// lateCensored reports whether the run was too short even to count the late requests of k.
func lateCensored(r *Result, k *Class) bool {
	noneLate := func(k Class) bool { return starvedCensored(r, &k) && lateCount(&k) == 0 }
	if r.Class(k.Name) != nil {
		return noneLate(*k)
	}
	return starvedCensored(r, k) && slices.ContainsFunc(r.Classes, noneLate)
}

// MarkCensored sets Starvation.Censored in each class whose starvation the end of the run may hide, and then also in
// the groups that mix the classes.
func (r *Result) MarkCensored() {
	length := r.WarmupNS + r.WindowNS
	anyHidden := false
	for i := range r.Classes {
		k := &r.Classes[i]
		if s := k.Starvation; s != nil && s.Threshold != nil {
			belowThreshold := k.Starved == 0 && k.Unfinished > 0 && length/metric.ThresholdsPerRun < s.Threshold.AfterNS
			s.Censored = s.Censored || belowThreshold && r.OldestNS > length/metric.AgesPerRun
			anyHidden = anyHidden || s.Censored
		}
	}
	if !anyHidden {
		return
	}
	for _, k := range append(r.mixedClasses(), Class{Starvation: r.Starvation}) {
		if k.Starvation != nil {
			k.Starvation.Censored = true
		}
	}
}

// mixedClasses returns the groups of clients, the zones and the localities. Each has requests of all transaction classes.
func (r *Result) mixedClasses() (all []Class) {
	for _, g := range r.ClientGroups {
		all = append(all, g.Class)
	}
	if r.Zones != nil {
		all = slices.Concat(all, r.Zones.Clients, r.Zones.Locality)
	}
	return all
}
