package loadsearch

import "cmp"

// The search leaves a curve at its knee if higher loads are too costly or too slow to measure. This file decides whether
// such a curve may still rise, and how far.

// mayCreep reports whether the search has ended without evidence that the curve has reached its maximum.
func (all estimates) mayCreep(best int) bool {
	top := all[len(all)-1]
	endedEarly := top.undecided || top.eligible() && (top.backingOff || top.truncated)
	return endedEarly && !top.saturated && all.holdsUp(best) && all.recentGain() > 1+minGain
}

// holdsUp reports whether the highest load may be sustained, with a throughput that is within noise of the best or higher.
func (all estimates) holdsUp(best int) bool {
	top := all[len(all)-1]
	return (top.sustained() || top.undecided) && top.throughput+top.stdErr >= (1-tolerance)*all[best].throughput
}

// recentGain returns the factor by which throughput rose over the last two doublings of the load, or over the whole
// curve if that is shorter.
func (all estimates) recentGain() float64 {
	before := cmp.Or(all.below(4), all[0].throughput)
	if before == 0 {
		return 1
	}
	return all[len(all)-1].throughput / before
}

// headroom estimates the share by which a higher load may exceed the throughput of the chosen one. It assumes that all
// further doublings together gain no more than the last two did, which holds if each gains at most 70% as much as the
// one before.
func (all estimates) headroom(chosen int) float64 {
	if all[chosen].throughput == 0 {
		return 0
	}
	top := all[len(all)-1]
	highest := max(all[all.best()].throughput, top.throughput+top.stdErr)
	return highest*all.recentGain()/all[chosen].throughput - 1
}
