package loadsearch

import "math"

// By the utilization law, throughput is the utilization of a resource divided by the time that a commit needs of it. One
// run thus predicts the throughput at which its busiest resource saturates. This file uses that prediction to avoid the
// loads far beyond saturation, which cost the most to simulate and only lengthen a queue.

// capacity returns the throughput at which the busiest resource would be fully used, if a commit always needed as much
// of it as at this load.
func (e estimate) capacity() float64 {
	if e.utilization == 0 {
		return math.Inf(1)
	}
	return e.throughput / e.utilization
}

// capacityGain returns the factor, of at least 1, by which the last doubling of the load raised the capacity. That
// happens if commits share a fixed cost, as in a batch, or if some clients do not use the busiest resource. It is
// infinite if it is not known.
func (all estimates) capacityGain() float64 {
	if gain := all[len(all)-1].capacity() / all.interpolate(2, estimate.capacity); gain > 0 {
		return max(gain, 1)
	}
	return math.Inf(1)
}

// step returns the factor between the highest load and the next. It aims loadResolution beyond the load that would
// saturate the busiest resource if there were no queueing, and is at most 2. A smaller step saves nothing if the runs
// would be short even at twice the load.
func (all estimates) step() float64 {
	top := all[len(all)-1]
	if 2*top.commitsPerRun() < shortRun || all.capacityGain() > 1+minGain {
		return 2
	}
	return min(loadResolution/min(top.utilization, 1), 2)
}

// atCapacity reports whether the busiest resource leaves no room for a gain, and a load above the chosen one has
// confirmed that. If a fixed cost is shared, all further doublings together gain as much capacity as the last one did.
func (all estimates) atCapacity() bool {
	top, best := all[len(all)-1], all.best()
	if best < 0 || top.commitsPerRun() < shortRun { // In short runs, noise can hide a gain in capacity.
		return false
	}
	confirmed := float64(top.load) >= loadResolution*float64(all[all.chosen(best)].load)
	return confirmed && (top.capacity()+top.stdErr)*all.capacityGain() <= (1+minGain)*all[best].throughput
}
