package gate

import (
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
)

// This file has the metrics, other than latency and starvation, that the end of a run censors.

// A censoring is the way in which a metric would grow in a longer run.
type censoring int

const (
	censoredWait   censoring = iota + 1 // with the ages of the unfinished requests, like the maximum latency
	censoredLoss                        // as those requests reach their deadlines, or fill the queue
	censoredOutage                      // with an outage that has not ended
	censoredDegradation
)

var censorings = map[string]censoring{
	"longest_wait_ns": censoredWait, "oldest_unfinished_ns": censoredWait, "age_ratio": censoredWait,
	metric.Missed: censoredLoss, metric.Failed: censoredLoss, "given_up": censoredLoss, "turned_away": censoredLoss,
	result.UnavailableMetric.Name: censoredOutage, "longest_outage_ns": censoredOutage,
	result.DegradedMetric.Name: censoredDegradation,
}

func censoringOf(m metric.Metric) censoring {
	return censorings[strings.TrimSuffix(m.Name, metric.PerCommitSuffix)]
}

// bias returns the symptom by which a metric of class k would be higher in a longer run, or 0.
func (c censoring) bias(r *result.Result, k *result.Class) outcome.Outcome {
	_, stuck := k.LateRequests()
	var symptoms outcome.Outcome
	switch {
	case c == censoredDegradation:
		symptoms = outcome.Collapse | outcome.OverCapacity | outcome.NoRecovery
	case c == censoredLoss && r.Settings().Rate == 0 && !result.HasDeadlines(r): // Nothing ends a request that waits.
		return 0
	case c == censoredOutage:
	case stuck > 0:
		symptoms = outcome.FallsBehind | outcome.ShutOut | outcome.Trend | outcome.ShortWindow
	case r.SharesBacklog(k):
		symptoms = outcome.FallsBehind
	}
	if symptom := (r.Outcome() & symptoms).Cause(); symptom != 0 || !endsInOutage(r) {
		return symptom
	}
	return outcome.NoRecovery
}

// growsWithoutBound reports whether a biased metric exceeds every bound in a run that falls behind. The others may stay within
// any bound that they have not reached.
func growsWithoutBound(m metric.Metric) bool {
	c := censoringOf(m)
	return c == 0 || c == censoredWait
}

func endsInOutage(r *result.Result) bool {
	return r.Availability != nil && slices.ContainsFunc(r.Availability.Outages, func(o result.Outage) bool { return o.ToNS >= r.WarmupNS+r.WindowNS })
}
