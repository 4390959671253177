package rank

import (
	"slices"

	"interleave/internal/analysis/runset"
)

// nearLimit is the utilization from which queueing for a resource starts to decide throughput.
const nearLimit = 0.7

// LatencyBound reports whether the configuration ranks several variants in a closed loop that is so lightly loaded that
// their throughput is only the number of clients divided by their latency.
func (conf *Configuration) LatencyBound() bool {
	return len(conf.Variants) > 1 && !slices.ContainsFunc(conf.Variants, func(v Variant) bool { return !v.latencyBound() })
}

func (v *Variant) latencyBound() bool {
	r := v.Runs[0]
	closedLoop := r.Settings().Rate == 0 && r.Settings().PerClient == 0 && r.Unfinished > 0 // a finite workload finishes
	if !closedLoop || r.Peak != nil || r.Measured != nil || v.faulted() || v.Exclusion() == Collapsed {
		return false
	}
	return !runset.Bottlenecked(r) && v.Mean(runset.HighestUtilization) < nearLimit && v.Mean(runset.ConflictShare) < runset.Contended
}

// PeaksAlong removes a swept setting, given by its index. It returns a configuration for each combination of the other
// settings, in which each ranked, serializable variant has its best value over the removed setting.
func (c *Comparison) PeaksAlong(axis int) (all []Configuration) {
	for i := range c.Configurations {
		others := slices.Delete(slices.Clone(c.Configurations[i].Values), axis, axis+1)
		for _, v := range c.Configurations[i].Variants {
			if !v.Ranked() || !v.Serializable() {
				continue
			}
			at := slices.IndexFunc(all, func(conf Configuration) bool { return slices.Equal(conf.Values, others) })
			if at < 0 {
				at, all = len(all), append(all, Configuration{Values: others})
			}
			if best := all[at].Variant(v.Name); best == nil {
				all[at].Variants = append(all[at].Variants, v)
			} else if c.By.Sign()*v.Value.Mean > c.By.Sign()*best.Value.Mean {
				*best = v
			}
		}
	}
	return all
}
