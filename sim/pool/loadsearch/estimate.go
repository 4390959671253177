package loadsearch

import (
	"math"
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// estimate is what the search for a peak knows about one load.
type estimate struct {
	load, seeds int
	commits     uint64 // in the windows of all seeds
	throughput  float64
	stdErr      float64 // of throughput
	excluded    result.LoadExclusion
	borderline  bool // more seeds may change whether the load meets the condition
	truncated   bool // a run reached its longest warm-up or window before steady state, and overstates its throughput
	undecided   bool // the load is excluded only because its runs are too short to show that it is stable
	saturated   bool // a resource is saturated
	backingOff  bool // most clients wait to retry
	// utilization is that of the busiest resource.
	utilization float64
	// pressure is the highest utilization of a resource, or the share of latency that conflicts take if that is more.
	pressure float64
}

func (e estimate) eligible() bool { return e.excluded == "" }

func (e estimate) commitsPerRun() uint64 { return e.commits / uint64(e.seeds) }

// credited returns the throughput with which the load competes for the peak. A truncated one must lead by more than its
// likely bias.
func (e estimate) credited() float64 {
	if e.truncated {
		return (1 - decline) * e.throughput
	}
	return e.throughput
}

// excessError returns the amount by which the standard error of the throughput exceeds the intended precision.
func (e estimate) excessError() float64 { return max(e.stdErr-float64(precision*e.throughput), 0) }

// sustained reports whether the runs are stable, whether or not they meet the condition.
func (e estimate) sustained() bool { return e.eligible() || e.excluded == result.LoadCondition }

func estimateOf(p *point, condition metric.Conjunction) estimate {
	e := estimate{load: p.load, seeds: len(p.results), commits: commitsOf(p.results)}
	e.throughput, e.stdErr = throughputOf(p.results)
	_, resource := bottleneckOf(p.results)
	e.saturated = resource != ""
	e.truncated = slices.ContainsFunc(p.results, func(r *result.Result) bool { return steady.Of(r).Has(outcome.ShortWindow) })
	e.backingOff = meanOf(p.results, func(r *result.Result) float64 { return r.Breakdown.Share(wire.PartBackoff) }) > backoffShare
	e.utilization = meanOf(p.results, runset.HighestUtilization)
	e.pressure = meanOf(p.results, func(r *result.Result) float64 { return max(runset.HighestUtilization(r), runset.ConflictShare(r)) })
	switch state := steady.Under(condition, p.results...); {
	case state.Failure != nil:
		e.excluded = result.LoadFailed
	case !state.Sustained(): // With a deadline, more clients could otherwise raise goodput by abandoning all but the easy requests.
		e.excluded, e.undecided = result.LoadUnstable, state.Has(outcome.TooShort)
	default:
		for _, c := range condition {
			holds, borderline := test(c, p.results)
			if e.borderline = e.borderline || borderline; !holds {
				e.excluded = result.LoadCondition
			}
		}
	}
	return e
}

// throughputOf returns the throughput over the windows of all results, and its standard error. It weights each run by
// its window, because a run that meets a convoy extends its window, and a plain mean would overrate the others.
func throughputOf(results []*result.Result) (mean, stdErr float64) {
	window := meanOf(results, func(r *result.Result) float64 { return float64(r.WindowNS) })
	weight := func(r *result.Result) float64 { return (float64(r.WindowNS) + 1) / (window + 1) } // a window may be empty
	mean = meanOf(results, func(r *result.Result) float64 { return weight(r) * goodputOf(r) })
	seeds := float64(len(results))
	variance := meanOf(results, func(r *result.Result) float64 { return weight(r) * (goodputOf(r) - mean) * (goodputOf(r) - mean) })
	variance *= seeds / max(seeds-1, 1)
	if len(results) < minSeeds { // so few seeds can agree by chance
		variance = max(variance, meanOf(results, func(r *result.Result) float64 { return deviationOf(r) * deviationOf(r) }))
	}
	return mean, math.Sqrt(variance / seeds)
}

// goodputOf returns the throughput that counts for a peak, which leaves out the commits that missed their deadline.
func goodputOf(r *result.Result) float64 { return result.GoodputMetric.Value(r, metric.All) }

// deviationOf estimates the standard deviation of a run's throughput over seeds. Without conflicts, that of the number
// of commits is about 0.6 times a Poisson count's, and the run's own confidence interval is far too wide. With conflicts,
// it is twice a Poisson count's, or more if the interval says so.
func deviationOf(r *result.Result) float64 {
	const uncontended, contended, intervalInDeviations = 0.6, 2, 2.1
	poisson := goodputOf(r) / math.Sqrt(float64(max(r.Committed, 1)))
	switch {
	case runset.ConflictShare(r) < result.Contended:
		return uncontended * poisson
	case r.HasInterval():
		return max(contended*poisson, result.GoodputMetric.HalfWidth(r)/intervalInDeviations)
	default:
		return contended * poisson
	}
}

// test reports whether a comparison holds for the metric's mean with a margin, and whether it is too close to tell. At a
// load where only the mean meets a bound, half of the reported runs would miss it. The margin is therefore the standard
// deviation of the difference between that mean and a reported run, which is longer than these.
func test(c metric.Comparison, results []*result.Result) (holds, borderline bool) {
	// A rare class may be absent from these runs, but not from the reported ones.
	if why := gate.Against(c, results...); !why.Valid() && why != (gate.Reason{Finding: finding.NeverRan}) {
		return false, len(results) < minSeeds
	}
	values := make([]float64, len(results))
	for i, r := range results {
		var defined bool
		if values[i], defined = c.Metric.Of(r); !defined {
			return false, false
		}
	}
	mean, stdErr := stats.MeanAndError(values)
	margin := float64(stdErr * math.Sqrt(1+min(float64(commitsOf(results))/peakload.Requests, float64(len(results)))))
	holdsAt := func(offset float64) bool { return c.Holds(max(mean+offset, 0)) }
	doubt := margin + float64(2*stdErr)
	return holdsAt(margin) && holdsAt(-margin), len(results) < minSeeds || holdsAt(doubt) != holdsAt(-doubt)
}

func commitsOf(results []*result.Result) (commits uint64) {
	for _, r := range results {
		commits += r.Committed
	}
	return commits
}

func meanOf(results []*result.Result, of func(*result.Result) float64) (mean float64) {
	for _, r := range results {
		mean += float64(of(r))
	}
	return mean / float64(len(results))
}

// bottleneckOf returns the first saturated resource that a note of the results names.
func bottleneckOf(results []*result.Result) (limit result.PeakLimit, resource string) {
	for _, r := range results {
		for _, n := range r.NoteDetails {
			switch name := resourceNames[n.Kind]; {
			case n.Kind == finding.StageSaturated:
				return result.LimitStage, n.Args.Subject
			case n.Kind == finding.ServiceSaturated:
				return result.LimitResource, n.Args.Subject
			case name != "":
				return result.LimitResource, name
			}
		}
	}
	return "", ""
}

// resourceNames has the values of result.Peak.Resource, other than the names of stages and services.
var resourceNames = map[note.Kind]string{
	finding.CPUSaturated:       "cpu",
	finding.OracleSaturated:    "oracle",
	finding.LogDiskSaturated:   "log-disk",
	finding.DataDiskSaturated:  "data-disk",
	finding.LinkSaturated:      "network",
	finding.LatchSaturated:     "latch",
	finding.AdmissionSaturated: "mpl",
}

// logLimitOf names the limit of the log for which requests wait, unless they also conflict. Such waits begin long before
// throughput levels off, so they explain a peak but do not end the search for it.
func logLimitOf(results []*result.Result) string {
	noted := func(kind note.Kind) bool {
		return slices.ContainsFunc(results, func(r *result.Result) bool {
			_, found := note.Find(r.NoteDetails, kind)
			return found
		})
	}
	switch {
	case meanOf(results, runset.ConflictShare) >= result.Contended:
		return ""
	case noted(finding.LogPipelineFull):
		return "log-pipeline"
	case noted(finding.LogBatchesFull):
		return "log-batch"
	case noted(finding.LogWritesBlock):
		return "log-writes"
	default:
		return ""
	}
}

// limitAt returns what limits the throughput of the point with the index best. A resource may reach saturation only at
// the next load. That counts if throughput stays level there: under thrashing, aborted attempts use the resource up.
func limitAt(c curve, all estimates, best int) (result.PeakLimit, string) {
	next := min(best+1, len(c)-1)
	switch {
	case all[best].saturated:
		return bottleneckOf(c[best].results)
	case all[next].saturated && !all.declines(best, next):
		return bottleneckOf(c[next].results)
	case logLimitOf(c[best].results) != "":
		return result.LimitResource, logLimitOf(c[best].results)
	case all[len(all)-1].backingOff && all.holdsUp(best):
		return result.LimitBackoff, ""
	case !all[next].sustained() && slices.ContainsFunc(c[next].results, func(r *result.Result) bool { return len(r.Aborts) > 0 }),
		meanOf(c[len(c)-1].results, runset.ConflictShare) >= result.Contended:
		return result.LimitContention, ""
	default:
		return "", ""
	}
}
