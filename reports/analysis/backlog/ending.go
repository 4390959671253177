package backlog

import (
	"math"
	"slices"
	"time"

	"interleave/reports/result"
)

// endOf returns the ending of an open loop whose last excursion began at the given time.
func (r *Recorder) endOf(a *result.Availability, base totals, since time.Duration) ending {
	end := r.trend(a, base, since, r.now.elapsed)
	// A late fault leaves too little time to judge, but the system may have collapsed before it.
	for _, f := range slices.Backward(a.Faults) {
		if start := time.Duration(f.FromNS); end.state == worse && start > since && r.now.backlog() >= r.at(start).backlog()/2 {
			if earlier := r.trend(a, base, since, start); earlier.state == fallingBehind && !earlier.faultLasts {
				return earlier
			}
		}
	}
	return end
}

// ends returns the time before the first fault, and the final period of the run.
func (r *Recorder) ends(a *result.Availability) (before, final totals) {
	return r.at(time.Duration(a.Faults[0].FromNS)), r.finalPeriod(a, 0, r.now.elapsed)
}

// finalPeriod returns the second half of the time until end from the last change, or from since if that is later.
func (r *Recorder) finalPeriod(a *result.Availability, since, end time.Duration) totals {
	return r.at(end).since(r.at((max(since, lastChange(a, end)) + end) / 2))
}

// lastChange returns the last time before end at which a fault started or healed, or a leader was elected.
func lastChange(a *result.Availability, end time.Duration) (last time.Duration) {
	change := func(ns int64) {
		if at := time.Duration(ns); at < end {
			last = max(last, at)
		}
	}
	for _, f := range a.Faults {
		change(f.FromNS)
		change(f.ToNS)
	}
	for _, f := range a.Failovers {
		change(f.ElectedNS)
	}
	return last
}

// trend returns the ending of an excursion as it appears at the time end.
func (r *Recorder) trend(a *result.Availability, base totals, since, end time.Duration) ending {
	final := r.finalPeriod(a, since, end)
	shortfall := float64(base.servedShare()*final.arrived) - final.served
	switch {
	case significant(-shortfall, final):
		return ending{state: catchingUp, final: final}
	case !significant(shortfall, final), unavailable(a, final, end), final.elapsed < min(aftermath, base.elapsed):
		if final.elapsed < aftermath { // a moment says nothing about the rates that are reported
			final = r.at(end).since(r.at(max(0, end-aftermath)))
		}
		return ending{state: worse, final: final, faultLasts: a.FaultLasts(end)}
	default:
		return ending{state: fallingBehind, final: final, faultLasts: a.FaultLasts(end) && !thrashes(base, final)}
	}
}

func inOutage(a *result.Availability, end time.Duration) bool {
	return slices.ContainsFunc(a.Outages, func(o result.Outage) bool { return o.FromNS < int64(end) && int64(end) <= o.ToNS })
}

// unavailable reports whether a period ends in an outage that is no collapse, because its fault lasts or there has been no
// time for an election.
func unavailable(a *result.Availability, final totals, end time.Duration) bool {
	stopped := !a.SurgesOnly && final.served == 0 || inOutage(a, end)
	return stopped && (a.FaultLasts(end) || int64(final.elapsed) < 2*a.ElectionTimeoutNS)
}

// significant reports whether a number of requests exceeds three standard deviations of a period's Poisson arrivals.
func significant(requests float64, period totals) bool { return requests > 3*math.Sqrt(period.arrived) }

// thrashes reports whether conflicts leave much less of the requests' time for work in one period than in an earlier one.
// A mere loss of capacity slows down the work too, so it does not explain such a change.
func thrashes(before, final totals) bool {
	return float64(toleratedSlowdown*final.timeShare(final.working)) < before.timeShare(before.working)
}

func (r *Recorder) describe(base, final totals) *result.Backlog {
	return &result.Backlog{
		Before: base.perSecond(base.waited), Final: uint64(r.now.backlog()),
		ArrivalRate: final.perSecond(final.arrived), Throughput: final.perSecond(final.served),
		Blocking: final.timeShare(final.blocked), Restarts: final.timeShare(final.restarting),
	}
}
