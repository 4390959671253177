package rank

import (
	"cmp"
	"slices"

	"interleave/reports/result"
)

// WorstStarvation returns the run with the largest starved share and its class with the most
// starved requests, or nil. Runs with faults are left out: an outage starves every open request.
func (c *Comparison) WorstStarvation() (*result.Result, *result.Class) {
	var worst *result.Result
	for _, r := range c.Results {
		if r.StarvedCount > 0 && !r.Faulted() && (worst == nil || r.Starved > worst.Starved) {
			worst = r
		}
	}
	if worst == nil || len(c.Configurations) == 0 {
		return nil, nil
	}
	k := slices.MaxFunc(worst.Classes, func(x, y result.Class) int { return cmp.Compare(x.Starved, y.Starved) })
	return worst, &k
}

// StarvationRange is the best and the worst variant for the class that starves most.
type StarvationRange struct {
	Configuration *Configuration
	Best, Worst   VariantOutcome
	Tied          int // the number of variants that the one with the lowest starved share does not beat
}

// VariantOutcome is the outcome of a class under a variant.
type VariantOutcome struct {
	Variant *Variant
	ClassOutcome
}

// StarvationRange compares the variants for the class and configuration with the largest starved share. It
// returns nil unless the variant with the lowest starved share beats the one with the highest.
func (c *Comparison) StarvationRange() *StarvationRange {
	var in *Configuration
	class, most := "", 0.0
	for i := range c.Configurations {
		for _, v := range c.Configurations[i].Contenders() {
			for _, k := range v.Classes() {
				if k.Starved.Mean > most {
					in, class, most = &c.Configurations[i], k.Name, k.Starved.Mean
				}
			}
		}
	}
	if in == nil {
		return nil
	}
	var all []VariantOutcome
	for _, v := range in.Contenders() {
		if v.evaluate(ByStarved.OfClass(class)); v.Ranked() {
			all = append(all, VariantOutcome{&v, v.class(class)})
		}
	}
	if len(all) < 2 {
		return nil
	}
	slices.SortStableFunc(all, func(x, y VariantOutcome) int { return cmp.Compare(x.Starved.Mean, y.Starved.Mean) })
	s := &StarvationRange{Configuration: in, Best: all[0], Worst: all[len(all)-1], Tied: 1}
	if !all[0].Variant.Beats(s.Worst.Variant) {
		return nil
	}
	// The p99 latency breaks a tie for the lowest starved share.
	for _, o := range all[1:] {
		if !all[0].Variant.Beats(o.Variant) {
			if s.Tied++; o.P99NS.Mean < s.Best.P99NS.Mean {
				s.Best = o
			}
		}
	}
	return s
}
