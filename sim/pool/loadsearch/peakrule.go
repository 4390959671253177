package loadsearch

import (
	"math"
	"slices"

	"interleave/reports/analysis/peakload"
	"interleave/reports/result"
)

// These are shares of the highest throughput.
const (
	tolerance = 0.02             // a load with a smaller loss is within noise of the peak
	precision = 0.012            // the standard error to which the candidates for the peak are measured
	minGain   = peakload.MinGain // a smaller gain is not worth a higher load, or a look between two loads
	kneeGain  = 0.05             // a smaller gain does not justify another doubling of clients that mostly wait in backoff
	decline   = 0.1              // a larger loss at a higher load is thrashing
)

const (
	// minSeeds is the number of seeds from which their variation is trusted.
	minSeeds, maxSeeds = 4, 16
	// A load with enoughCommits gets no more seeds. It is then known better than the reported run will be, and under
	// convoys a precise throughput would take many times as long.
	enoughCommits = 2 * peakload.Requests
	// A livelock can set in at any time, so the loads just below one often survive a short run. If the search has seen a
	// livelock, the chosen load must last for enduranceCommits, or for enduranceSeeds runs if those commit little.
	enduranceCommits, enduranceSeeds = 5 * peakload.Requests, 128
	// backoffShare is the share of latency above which clients count as mostly waiting in backoff.
	backoffShare = 0.5
	// shortRun is the number of commits below which a run costs next to nothing.
	shortRun = 5000
	// loadResolution is the ratio between the chosen load and the next lower one that was measured.
	loadResolution = 1.25
	// unlimitedLoad is the load from which a curve that no limit will bend is not followed further.
	unlimitedLoad = 4096
)

// estimates is in ascending order of load.
type estimates []estimate

// peakRule chooses the measurements of a search for the peak. It takes the first of these steps that applies:
//
//  1. Raise the load, until throughput stays level, falls, has passed its knee or has reached the capacity of a resource,
//     or the load is no longer eligible. The load doubles, except near that capacity.
//  2. Add seeds to the loads that may be the best, until their throughput is precise.
//  3. Bisect the gap below the smallest load that is within tolerance of the best.
//  4. Bisect a gap beside the best load if it can hide a higher throughput.
//  5. If a higher load has stopped making progress, add seeds to the chosen load until it has proved its endurance.
//
// Every step is considered again after each measurement, so more seeds can undo a decision that noise has caused.
// The rule assumes that the curve has one maximum, and that it is concave below it.
//
// The first load is unit, which is normally one client in each zone. The last is the first above half of MaxLoad,
// such as 65,536 clients in one zone; a curve that still rises there has no peak. A load is eligible only if it meets the
// condition by a margin of one standard deviation, because half of the reported runs would miss a bound that only the
// mean meets. The search's own runs are short. The reported runs have an automatic window of at least
// peakload.Requests, or a third of that each if their seeds are pooled.
type peakRule struct {
	unit int // the lowest load; loads are multiples of it where possible, so that all zones have their share of clients
}

func (r peakRule) next(all estimates) []probe {
	if len(all) == 0 {
		return []probe{{r.unit, 1}}
	}
	if all.rises() && all.outOfReach() {
		return nil
	} else if all.rises() {
		return []probe{{r.above(all[len(all)-1].load, all.step()), 1}}
	}
	best := all.best()
	if best < 0 {
		return nil
	}
	if probes := all.moreSeeds(best); probes != nil {
		return probes
	}
	chosen := all.chosen(best)
	peaked := !all.mayCreep(best) // otherwise the maximum is above all the gaps
	gaps := []struct {
		from int
		open bool
	}{
		{chosen - 1, chosen > 0 && all.mayHideSmallerLoad(chosen, best)},
		{best - 1, peaked && all.mayHidePeak(best-1, best)},
		{best, peaked && all.mayHidePeak(best, best)},
	}
	for _, gap := range gaps {
		if !gap.open {
			continue
		}
		if load := r.between(all[gap.from].load, all[gap.from+1].load); load > 0 {
			return []probe{{load, 1}}
		}
	}
	return all.endurance(chosen)
}

// outcome returns the index of the load to report. REQUIRES: next returns nil.
func (peakRule) outcome(all estimates) (chosen int, shape result.PeakShape) {
	best := all.best()
	if best < 0 {
		return 0, result.PeakNone
	}
	chosen, above := all.chosen(best), all[best+1:]
	switch {
	case all.rises():
		return len(all) - 1, result.PeakRising
	case slices.ContainsFunc(above, func(e estimate) bool { return e.excluded == result.LoadCondition }) && !all.levelAbove(chosen):
		return chosen, result.PeakBounded
	case all.mayCreep(best):
		return chosen, result.PeakKnee
	case all.declines(best, len(all)-1):
		return chosen, result.PeakThrashing
	default:
		return chosen, result.PeakPlateau
	}
}

// above returns a round load of at least factor times the given one, and at most twice that one.
func (r peakRule) above(load int, factor float64) int {
	multiple := r.unit
	for 100*multiple <= load {
		multiple *= 10
	}
	return min(int(math.Ceil(factor*float64(load)/float64(multiple)))*multiple, 2*load)
}

// between returns a round load near the geometric mean of two, or 0 if no load is between them.
func (r peakRule) between(low, high int) int {
	mean := math.Sqrt(float64(low) * float64(high))
	for _, step := range []int{100 * r.unit, 10 * r.unit, r.unit, 1} {
		load := int(math.Round(mean/float64(step))) * step
		if low < load && load < high && (step <= r.unit || 3*step <= high-low) {
			return load
		}
	}
	return 0
}

// upToFailure drops the loads above the lowest one that has failed. If their runs did not fail, that was luck.
func (all estimates) upToFailure() estimates {
	if i := slices.IndexFunc(all, func(e estimate) bool { return e.excluded == result.LoadFailed }); i >= 0 {
		return all[:i+1]
	}
	return all
}

// endurance returns the next seeds that the chosen load must survive, if the highest load has failed.
func (all estimates) endurance(chosen int) []probe {
	e := all[chosen]
	if all[len(all)-1].excluded != result.LoadFailed || e.commits >= enduranceCommits || e.seeds >= enduranceSeeds {
		return nil
	}
	// A run that livelocks is slow to simulate, and one is enough, so the seeds come in small batches.
	return []probe{{e.load, e.seeds + minSeeds}}
}

// below returns the throughput at 1/factor of the highest load, or 0 if that is below all loads.
func (all estimates) below(factor int) float64 {
	return all.interpolate(factor, func(e estimate) float64 { return e.throughput })
}

// interpolate is like below, for any value of a load.
func (all estimates) interpolate(factor int, value func(estimate) float64) float64 {
	load := float64(all[len(all)-1].load) / float64(factor)
	i := slices.IndexFunc(all, func(e estimate) bool { return float64(e.load) >= load })
	switch {
	case float64(all[i].load) == load:
		return value(all[i])
	case i == 0:
		return 0
	default:
		low, high := all[i-1], all[i]
		share := (load - float64(low.load)) / float64(high.load-low.load)
		return float64((1-share)*value(low)) + float64(share*value(high))
	}
}

// rises reports whether a load above the highest may give an eligible higher throughput.
func (all estimates) rises() bool {
	top := all[len(all)-1]
	highest := 0
	for i, e := range all {
		if e.throughput > all[highest].throughput {
			highest = i
		}
	}
	switch {
	case !top.sustained(), !top.eligible() && all.best() >= 0, all.declines(highest, len(all)-1), all.atCapacity():
		return false
	case top.backingOff:
		// Backoff acts as admission control, so the curve can creep upwards for many doublings. Each of them costs
		// several times as much as the last, because requests need more attempts and runs take longer to settle.
		return top.credited() > (1+kneeGain)*all.below(2)
	case top.saturated, top.truncated:
		return top.credited() > (1+minGain)*all.below(2)
	default:
		// While runs are short, one more doubling after the curve has levelled off tells a plateau from thrashing.
		short := top.commitsPerRun() < shortRun
		return (short || top.throughput+top.excessError() > (1+minGain)*all.below(2)) && top.throughput > (1+minGain)*all.below(4)
	}
}

// outOfReach reports whether the search gives up on a rising curve. It does so early if, in proportion to the load, no
// resource and no conflicts would limit throughput even at MaxLoad.
func (all estimates) outOfReach() bool {
	top := all[len(all)-1]
	return 2*top.load > MaxLoad || top.load >= unlimitedLoad && float64(top.pressure*MaxLoad) < float64(top.load)/2 &&
		top.throughput > 2*(1-minGain)*all[max(len(all)-2, 0)].throughput
}

// declines reports whether the load with the index to is not sustained, or has clearly less throughput than that with
// the index from.
func (all estimates) declines(from, to int) bool {
	return !all[to].sustained() || all[to].throughput+all[to].stdErr < (1-decline)*all[from].throughput
}

// levelAbove reports whether the curve is known to be level or falling above the load with the index i, up to at least
// one and a half times that load or to the capacity. A condition that fails only there does not bound the peak.
func (all estimates) levelAbove(i int) bool {
	top := len(all) - 1
	known := 2*all[top].load >= 3*all[i].load || all.declines(i, top) || all.atCapacity()
	return known && !slices.ContainsFunc(all[i+1:], func(e estimate) bool {
		return e.sustained() && e.throughput-e.stdErr > (1+minGain)*all[i].throughput
	})
}

// best returns the index of the eligible load with the highest throughput, or -1.
func (all estimates) best() int {
	best := -1
	for i, e := range all {
		if e.eligible() && (best < 0 || e.credited() > all[best].credited()) {
			best = i
		}
	}
	return best
}

// chosen returns the index of the smallest eligible load that is within tolerance of the best. If the best is less
// precise than intended, the excess of its standard error is tolerated too.
func (all estimates) chosen(best int) int {
	b := all[best]
	least := float64((1-tolerance)*b.throughput) - b.excessError()
	return slices.IndexFunc(all, func(e estimate) bool { return e.eligible() && e.throughput >= least })
}

// moreSeeds doubles the seeds of the best and the chosen load, and of any that noise may have kept from being clearly
// better, until their throughput is precise. At the bound of a condition, the metric of the condition needs seeds too.
func (all estimates) moreSeeds(best int) (probes []probe) {
	chosen, highest := all.chosen(best), all[best].throughput
	bounded := slices.ContainsFunc(all[best:], func(e estimate) bool { return e.excluded == result.LoadCondition })
	wanted := precision * highest
	if all.mayCreep(best) {
		wanted *= 2 // The outcome will be only a lower bound, and these loads are the costliest to simulate.
	}
	for i, e := range all {
		mayBeBetter := e.credited()+float64(2*e.stdErr) > (1+tolerance)*highest
		candidate := e.eligible() && (i == best || i == chosen || mayBeBetter)
		atBound := bounded && (i == chosen || i == best || i == best+1 && all.near(best, i))
		if e.seeds < maxSeeds && e.commits < enoughCommits && (candidate && e.stdErr > wanted || atBound && e.borderline) {
			probes = append(probes, probe{e.load, 2 * e.seeds})
		}
	}
	return probes
}

// mayHideSmallerLoad reports whether the gap below the chosen load is worth a bisection. If throughput hardly falls
// across the gap, noise would decide where in it the plateau begins, so the gap may be wider.
func (all estimates) mayHideSmallerLoad(chosen, best int) bool {
	low, high := all[chosen-1], all[chosen]
	if low.throughput > (1-2*minGain)*all[best].throughput {
		return 2*high.load > 3*low.load
	}
	return !all.near(chosen-1, chosen)
}

// near reports whether the loads with two indexes are within loadResolution.
func (all estimates) near(low, high int) bool {
	return float64(all[high].load) <= loadResolution*float64(all[low].load)
}

// mayHidePeak reports whether the gap above the load with the index i can hold a throughput that is noticeably higher
// than the best. A concave curve stays below the line through two earlier points. Those are some way apart, so that
// noise does not determine the slope. The curve also stays below the capacity.
func (all estimates) mayHidePeak(i, best int) bool {
	if i < 0 || i+1 >= len(all) || all[i+1].eligible() && all.near(i, i+1) && !all.declines(i, i+1) {
		return false
	}
	from, origin := all[i], estimate{}
	for _, e := range all[:i] {
		if float64(loadResolution*float64(e.load)) < float64(from.load) {
			origin = e
		}
	}
	slope := (from.throughput - origin.throughput - origin.stdErr) / float64(from.load-origin.load)
	line := from.throughput + float64(slope*float64(all[i+1].load-from.load))
	return min(line, max(from.capacity(), all[i+1].capacity())) > (1+minGain)*all[best].throughput
}
