package audit

import (
	"cmp"
	"slices"
	"time"

	"interleave/sim/event"
)

const (
	// recoveredShare of the throughput before the first fault counts as recovered.
	recoveredShare = 0.7
	// An outage is at least gapFactor times as long as any gap before the first fault.
	gapFactor = 2
	// minBaseline is the number of completions needed to estimate a throughput.
	minBaseline = 30
)

// Outages returns the periods, in order and disjoint, in which some shard was in demand and
// completed no transaction, and the length from which such a gap counts: minOutage, or twice
// the longest gap before the first fault if that is more.
func (s *Service) Outages(firstFault, now event.Time) (outages []Interval, threshold time.Duration) {
	gaps := slices.Clone(s.gaps)
	for i := range s.shards {
		gaps = append(gaps, s.shards[i].openGap(now))
	}
	threshold = s.minOutage
	for _, g := range gaps {
		if g.To <= firstFault {
			threshold = max(threshold, gapFactor*g.Length())
		}
	}
	slices.SortFunc(gaps, func(a, b Interval) int { return cmp.Compare(a.From, b.From) })
	for _, g := range gaps {
		switch n := len(outages); {
		case g.Length() < threshold || g.To <= firstFault:
		case n > 0 && g.From <= outages[n-1].To:
			outages[n-1].To = max(outages[n-1].To, g.To)
		default:
			outages = append(outages, Interval{max(g.From, firstFault), g.To})
		}
	}
	return outages, threshold
}

// Recovery is how throughput responded to the faults.
type Recovery struct {
	Baseline  float64       // completions per second before the first fault; 0: too few to tell
	Recovered bool          // from every fault, before the end of the run
	Time      time.Duration // the longest from the start of a fault to the recovery from it
}

// Recovery measures the time to recover from faults that start at the given times, in order,
// within the run. outages and threshold are those of Outages. A fault that starts before the recovery from an earlier one prolongs that one.
func (s *Service) Recovery(run Interval, starts []event.Time, outages []Interval, threshold time.Duration) Recovery {
	before, _ := slices.BinarySearch(s.completions, starts[0])
	if before < minBaseline || starts[0] == run.From {
		return Recovery{}
	}
	r := Recovery{Baseline: float64(before) / starts[0].Sub(run.From).Seconds()}
	from := starts[0]
	for _, to := range append(slices.Clone(starts[1:]), run.To) {
		var at event.Time
		if at, r.Recovered = s.recoveredAt(Interval{from, to}, float64(recoveredShare*r.Baseline), outages, threshold); r.Recovered {
			r.Time, from = max(r.Time, at.Sub(from)), to
		}
	}
	if !r.Recovered {
		r.Time = max(r.Time, run.To.Sub(from))
	}
	return r
}

// recoveredAt returns the time in period at which the cumulative shortfall against rate peaks,
// as in a CUSUM estimate of a change point. From then on, mean throughput up to any later time
// is at least rate, so a random dip after the recovery does not move it. An outage does. It
// reports false unless minBaseline completions follow within the period.
func (s *Service) recoveredAt(period Interval, rate float64, outages []Interval, threshold time.Duration) (event.Time, bool) {
	first, _ := slices.BinarySearch(s.completions, period.From)
	end, _ := slices.BinarySearch(s.completions, period.To)
	at, peak := period.From, 1.0 // one completion is always outstanding
	for i, t := range append(slices.Clone(s.completions[first:end]), period.To) {
		if shortfall := float64(rate*t.Sub(period.From).Seconds()) - float64(i); shortfall > peak {
			at, peak = t, shortfall
		}
	}
	for _, o := range outages {
		if o.From.Add(threshold) <= period.To { // a later one is the next fault's: it starts at the last commit before it
			at = max(at, o.To)
		}
	}
	next, _ := slices.BinarySearch(s.completions, at)
	return at, end-next >= minBaseline
}
