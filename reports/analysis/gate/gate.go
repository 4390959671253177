// Package gate decides whether runs support a positive answer: a met bound, a lead, a confirmed load, a gain or a solved
// exercise. Every command asks [Withheld] before it gives one, directly or through [Against] or [Judge].
//
// An answer is withheld if a finding invalidates it, or if [Bias] shows that its value looks better than the runs
// are. [Judge] then finds a bound missed if the same evidence refutes it, and otherwise inconclusive.
package gate

import (
	"math"
	"slices"
	"strings"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// Verdict says whether runs meet a bound. That of several runs or bounds is the largest.
type Verdict int

// The verdicts.
const (
	Met Verdict = iota
	Inconclusive
	Missed
)

// EndedTooSoon has the biases that a longer run may remove.
const EndedTooSoon = outcome.NoRecovery | tooFewRequests

const tooFewRequests = outcome.TooShort | outcome.Trend | outcome.ShortWindow

// Judge tests one run against a bound. An undefined value misses it. If the value alone would meet the bound, Judge also
// returns the reason that keeps it from doing so. A class that never ran can neither meet nor miss a bound.
func Judge(c metric.Comparison, r *result.Result) (Verdict, Reason) {
	if neverRan(c.Metric.Class, r) {
		return Inconclusive, Reason{Finding: finding.NeverRan}
	}
	if value, defined := c.Metric.Of(r); !defined || !c.Holds(value) {
		return Missed, Reason{}
	}
	switch why := Against(c, r); {
	case c.Op[0] != '>' && failedRefute(c, r):
		return Missed, Reason{Bias: outcome.FailedRequests}
	case why.Valid():
		return Met, why
	case why.Bias == 0, !growsWithoutBound(c.Metric), why.Bias.Has(EndedTooSoon) && !unfinishedRefute(c, r):
		return Inconclusive, why
	default:
		return Missed, why
	}
}

func neverRan(class string, r *result.Result) bool {
	k := r.MeasuredClass(class)
	return k != nil && k.Requests() == 0 &&
		slices.ContainsFunc(caveat.Of(caveat.Side{Runs: []*result.Result{r}}).Only(finding.NeverRan), func(c finding.Caveat) bool { return c.Group == k.Name })
}

// BiasOverSeeds returns the biases of a metric over runs that differ only in their seeds. As in steady.Of, the signs of a short
// run have false positives, so they need half of the runs.
func BiasOverSeeds(m metric.Metric, runs ...*result.Result) (symptoms outcome.Outcome) {
	biased := 0
	for _, r := range runs {
		if bias := Bias(m, r); bias != 0 {
			symptoms |= bias
			biased++
		}
	}
	if 2*biased < len(runs) {
		symptoms &^= outcome.Trend | outcome.ShortWindow
	}
	return symptoms
}

// Bias returns the symptom by which a metric is lower than the run deserves, or 0.
func Bias(m metric.Metric, r *result.Result) outcome.Outcome {
	tail, isLatency := m.Tail()
	if !isLatency {
		tail = 0
	}
	k, o := r.MeasuredClass(m.Class), r.Outcome()
	if c := censoringOf(m); c != 0 && k != nil {
		return c.bias(r, k)
	}
	if symptom := r.CensoredBy(m); symptom != 0 || k == nil || !isLatency && !m.CountsStarved() && !m.CountsLate() {
		return symptom
	}
	// A client that is shut out would have sent its share of the requests.
	omitsClients := r.ShutOutShare(m.Class) > tail
	_, stuck := k.LateRequests()
	if _, isPercentile := metric.ParsePercentile(m.Name); !isPercentile {
		tail = 0 // One request can raise a mean or a maximum without bound, and its client adds no further victims.
	}
	unsettled := (o & (outcome.GrowingBacklog | tooFewRequests)).Cause()
	switch open := r.Settings().Rate > 0; {
	case omitsClients && o.Has(outcome.ShutOut):
		return outcome.ShutOut
	case unsettled == outcome.GrowingBacklog: // CensoredBy has exempted a class that keeps up.
		return 0
	case open && unsettled == 0 && mayExceedCapacity(r, m.Class):
		return outcome.ShortWindow
	case open, omitsClients, float64(stuck) > tail*float64(k.Requests()): // The queue of an open loop has no limit.
		return unsettled
	case isLatency && unsettled != 0 && float64(longUnfinished(r, k)) > tail*float64(k.Requests()):
		return unsettled
	default:
		return 0
	}
}

// longUnfinished returns the number of unfinished requests that have lasted for over half of the run. In a run that is too short
// for any request to be late, only they show that the committed ones are the fast ones.
func longUnfinished(r *result.Result, k *result.Class) uint64 {
	_, unfinished := r.Histograms(k)
	return longerThan(float64(lengthOf(r))/2, unfinished).Count()
}

func longerThan(ns float64, h percentile.Histogram) percentile.Histogram {
	return slices.DeleteFunc(h, func(b percentile.Bucket) bool { return float64(b.Max()) <= ns })
}

// mayExceedCapacity reports whether an open loop looks steady, but has too few requests to show that it keeps up. Its queue
// starts empty, and takes a while to grow if the load is slightly too high. Of several phases, only the last is cut short.
func mayExceedCapacity(r *result.Result, class string) bool {
	const (
		// The utilization of the clients has a relative standard error of about 1/√n after n requests.
		standardErrors = 4
		// Conflicts lower the capacity as requests accumulate, which takes a chance burst of arrivals.
		fewestContended = 1000
	)
	if r.Faulted() || r.TurnedAway+r.GivenUp > 0 { // The first varies the load, and the second sheds it.
		return false
	}
	s, k, rate := r.Settings(), r.MeasuredClass(metric.All), r.Settings().Rate
	if r.Phases != nil {
		last := &r.Phases[len(r.Phases)-1]
		if isEarlier := strings.HasPrefix(class, metric.PhasePrefix) && class != metric.PhasePrefix+last.Name; isEarlier {
			return false
		}
		k, rate = &last.Class, last.Rate
	}
	ended, servers := float64(k.Requests()-k.Unfinished), s.Clients
	if s.MPL > 0 {
		servers = min(servers, s.MPL)
	}
	service := float64(k.Latency.MeanNS) * (1 - k.Breakdown.Share(wire.PartAdmission)) / 1e9
	utilization := rate * service / float64(servers)
	isContended := !r.ChangesOverTime() && runset.ConflictShare(r) >= result.Contended // The conflicts may be those of an earlier phase.
	return (1-utilization)*math.Sqrt(ended) < standardErrors || ended < fewestContended && isContended
}

// failedRefute reports whether the failed requests, together with the committed ones that exceed a bound on a percentile,
// are more than its tail.
func failedRefute(c metric.Comparison, r *result.Result) bool {
	const resolution, roundingError = 1.001, 1e-9 // The first is that of a histogram.
	p, isPercentile := metric.ParsePercentile(c.Metric.Name)
	failed, _ := r.Measure(c.Metric.Class, metric.Failed)
	if !isPercentile || failed == 0 {
		return false
	}
	committed, _ := r.Histograms(r.MeasuredClass(c.Metric.Class))
	all := committed.Count()
	slow := longerThan(resolution*c.Bound, committed)
	return all > 0 && failed+float64((1-failed)*stats.Ratio(slow.Count(), all)) > (100-p)/100+roundingError
}

// unfinishedRefute reports whether a latency would miss its bound even if the unfinished requests that are already older
// than the bound ended at once.
func unfinishedRefute(c metric.Comparison, r *result.Result) bool {
	if _, isLatency := c.Metric.Tail(); !isLatency {
		return false
	}
	committed, unfinished := r.Histograms(r.MeasuredClass(c.Metric.Class))
	unfinished = longerThan(c.Bound, unfinished)
	all := percentile.Merge(committed, unfinished)
	switch p, isPercentile := metric.ParsePercentile(c.Metric.Name); {
	case len(unfinished) == 0:
		return false
	case isPercentile:
		return !c.Holds(float64(all.At(p)))
	case c.Metric.Name == result.MeanLatencyMetric.Name:
		return !c.Holds(all.Mean())
	default: // the maximum
		return true
	}
}
