package loadsearch

import (
	"slices"
	"strconv"

	"interleave/internal/base/exit"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/sim/spec"
)

const (
	// A load gets firstSeeds runs, and the rest of its confirmingSeeds only if it passes on those.
	firstSeeds, confirmingSeeds = 2, 5
	// The first step down from the boundary is load/firstStep, and each further one is twice the last. The confirmation
	// then bisects until the gap above its load is at most load/confirmedResolution, or 1.
	firstStep, confirmedResolution = 50, 20
)

// confirmation finds a load that holds, at or below the boundary that a Limit has found. A load holds if all its runs on
// fresh seeds are sustained, and the confidence interval of a metric of the condition lies clear of its bound. As
// under --require, the gate must not withhold that in any of the runs.
//
// The runs are as long as those at a peak, unless the user has fixed their length. Near its limit, a system is calm for
// long periods between bursts of conflicts, so shorter runs understate its tail latency.
type confirmation struct {
	Search
	limit     *Limit
	until     metric.Conjunction
	seeds     int      // at each load that holds
	firstSeed rng.Seed // follows the highest of the given seeds
}

func newConfirmation(l *Limit) *confirmation {
	c := &confirmation{limit: l, seeds: max(confirmingSeeds, len(l.runs))}
	c.until, _ = metric.Until.Parse(result.KnownMetrics(), l.condition.Text) // the text of a parsed condition
	for i := range l.runs {
		c.firstSeed = max(c.firstSeed, l.runs[i].Seed+1)
	}
	c.next, c.runAt = c.probes, c.runOnSeed
	return c
}

func (c *confirmation) probes() []probe {
	found := c.limit.boundary()
	if found.Carried == 0 || found.Passed == 0 || c.limit.probes() != nil {
		return nil
	}
	boundary := found.Carried
	low, high := 0, 0 // the highest load that holds, and the lowest above it that does not
	for _, p := range slices.Backward(c.curve) {
		if len(p.results) < c.seeds && len(c.usable(p)) > 0 {
			return []probe{{p.load, c.seeds}}
		}
		if c.holds(p) {
			low = p.load
			break
		}
		high = p.load
	}
	load := 0
	switch {
	case len(c.curve) == 0:
		load = boundary
	case low == 0:
		step := max(1, boundary/firstStep) + boundary - high
		load = max(high-step, high/2) // This is 0 if not even load 1 holds.
	case high-low > max(1, low/confirmedResolution):
		load = (low + high) / 2
	}
	if load == 0 {
		return nil
	}
	return []probe{{load, firstSeeds}}
}

// usable returns the comparisons that the runs at a load may show to be false.
func (c *confirmation) usable(p *point) metric.Conjunction {
	if c.limit.condition.Holds(p.results) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.until), func(x metric.Comparison) bool {
		return slices.ContainsFunc(p.results, func(r *result.Result) bool { return !gate.Against(x.Negated(), r).Valid() })
	})
}

func (c *confirmation) holds(p *point) bool {
	return len(p.results) >= c.seeds && slices.ContainsFunc(c.usable(p), func(x metric.Comparison) bool {
		i := intervalOf(x.Metric, p.results)
		return i.Known() && !x.Holds(i.Mean) && !x.Holds(max(i.Mean-i.Half, 0)) && !x.Holds(i.Mean+i.Half)
	})
}

// intervalOf returns the 95% confidence interval of a metric over the seeds. It is unknown if the metric is undefined.
func intervalOf(m metric.Metric, results []*result.Result) result.Interval {
	values := make([]float64, len(results))
	for i, r := range results {
		var defined bool
		if values[i], defined = m.Of(r); !defined {
			return result.Interval{Half: stats.NoInterval}
		}
	}
	return result.Interval(stats.Mean95(values))
}

// outcome returns the highest load that holds, and the lowest above it at which the condition was met on any seeds.
func (c *confirmation) outcome() loadlimit.Limit {
	limit := c.limit.boundary()
	limit.Carried, limit.At = 0, nil
	for _, p := range slices.Backward(c.curve) {
		if c.holds(p) {
			limit.Carried, limit.At = p.load, p.results
			for _, x := range c.until {
				limit.Confirmed = append(limit.Confirmed, intervalOf(x.Metric, p.results))
			}
			break
		}
		if c.limit.condition.Holds(p.results) {
			limit.Passed, limit.Beyond = p.load, p.results
		}
	}
	return limit
}

func (c *confirmation) runOnSeed(load, seed int) (spec.Run, error) {
	r, err := c.limit.atLoad(c.limit.runs[0].Clone(), load)
	r.Seed = c.firstSeed + rng.Seed(seed)
	if r.AddsClients() { // Each run would double them from the start again.
		for _, atBoundary := range c.limit.boundary().At {
			r.RaiseClients(max(r.Clients, atBoundary.Settings().Clients))
		}
	}
	// A total grows with the window, so a longer one would change the meaning of its bound.
	if err != nil || !r.Length().ExtendsRequests() || slices.ContainsFunc(c.until.Metrics(), func(m metric.Metric) bool { return m.Total }) {
		return r, err
	}
	extend := r.Get("extend")
	requests := strconv.Itoa(max(r.Requests, peakload.Requests))
	for _, s := range [][2]string{{"requests", requests}, {"extend", extend}, {"run-length", "pooled"}} {
		if err := r.Set(s[0], s[1]); err != nil {
			return r, err
		}
	}
	return r, exit.Bad(r.Validate())
}
