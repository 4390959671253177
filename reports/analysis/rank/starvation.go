package rank

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result"
)

// Victim is a transaction class of which a variant starves some requests.
type Victim struct {
	Variant *Variant
	Class   string
	Share   float64 // the starved share of the class, as a mean over the seeds
	// Unbounded says that the backlog of a run grew, with starved requests of the class still unfinished. Each counts
	// once, however long it holds up its client, so Share understates the starvation.
	Unbounded bool
	SlowestNS int64          // the response time or age of the slowest starved request, over all seeds; 0 if it is unknown
	Cause     string         // a value of result.Starvation.Cause, over all seeds; "" if it is unknown
	Run       *result.Result // the seed with the worst starvation of the class
}

// worseFirst orders victims: unbounded starvation first, and then by descending share.
func worseFirst(x, y Victim) int {
	switch {
	case x.Unbounded == y.Unbounded:
		return cmp.Compare(y.Share, x.Share)
	case x.Unbounded:
		return -1
	default:
		return 1
	}
}

// victim returns the starvation of a class, whose share may be 0.
func (v *Variant) victim(class string) Victim {
	var worst Victim
	var shares float64
	var observed []*result.Class
	for _, r := range v.Runs {
		k := cmp.Or(r.Class(class), &result.Class{})
		s := cmp.Or(k.Starvation, &result.Starvation{})
		seed := Victim{Variant: v, Class: class, Run: r, Share: stats.Ratio(k.Starved, k.Requests())}
		seed.Unbounded = s.Unfinished > 0 && steady.Of(r).Stuck()
		shares += seed.Share
		if worst.Run == nil || worseFirst(seed, worst) < 0 {
			worst = seed
		}
		if r.Measured == nil { // the clients of a real server cannot observe the causes
			observed = append(observed, k)
		}
	}
	worst.Cause = runset.StarvationCause(observed...)
	worst.SlowestNS = runset.SlowestVictim(class, v.Runs...)
	worst.Share = shares / float64(len(v.Runs))
	return worst
}

// Victims returns the classes that starve under each variant, ranked or not, with the worst first.
func (conf *Configuration) Victims() (all []Victim) {
	for i := range conf.Variants {
		v := &conf.Variants[i]
		for _, k := range v.Runs[0].Classes {
			if victim := v.victim(k.Name); victim.Share > 0 {
				all = append(all, victim)
			}
		}
	}
	slices.SortStableFunc(all, worseFirst)
	return all
}

// WorstStarvation returns the worst victim of the runs without faults, and its configuration. That is nil if no request
// starved, or if the rules of starvation differ. Runs with faults are compared apart, because an outage makes every open
// request late.
func (c *Comparison) WorstStarvation() (worst Victim, in *Configuration) { return c.worstVictim(false) }

// WorstStarvationWithFaults is like WorstStarvation, for the runs with faults.
func (c *Comparison) WorstStarvationWithFaults() (worst Victim, in *Configuration) {
	return c.worstVictim(true)
}

func (c *Comparison) worstVictim(faulted bool) (worst Victim, in *Configuration) {
	if runset.MixedRules(c.Results) {
		return Victim{}, nil
	}
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		for _, v := range conf.Victims() {
			if v.Variant.faulted() == faulted && worseFirst(v, worst) < 0 {
				worst, in = v, conf
			}
		}
	}
	return worst, in
}

// Unremarkable reports whether a caveat already states a victim, or it is Minor.
func (v Victim) Unremarkable() bool {
	for _, c := range caveat.Of(caveat.Side{Runs: v.Variant.Runs}) {
		statesAll := c.Kind == finding.MissingClass || c.Kind == finding.GivenUp && Negligible(metric.Share, c.Value, v.Share)
		if statesAll && (c.Group == "" || c.Group == v.Class) {
			return true
		}
	}
	return v.Minor()
}

// Minor reports whether a victim's share is too small to matter, and not what is ranked.
func (v Victim) Minor() bool {
	return v.Share <= NegligibleShare && !v.Unbounded && !v.Variant.By.Metric().CountsStarved()
}
