package audit

import (
	"math"
	"slices"
	"time"

	"interleave/internal/kernel/event"
)

const (
	// RecoveredShare of the baseline throughput counts as recovered.
	RecoveredShare = 0.7
	// A drop is certain if it is also below certainShare of the baseline's lower confidence bound.
	certainShare = 0.8
	// minBaseline is the number of completions needed to estimate a throughput.
	minBaseline = 30
	// standardErrors is the width of the one-sided confidence bounds on a throughput.
	standardErrors = 3
	// A drop loses at least as much as a stall of minDrop would.
	minDrop = 100 * time.Millisecond
	// dropThreshold times the index of dispersion is the shortfall that noise does not reach.
	// With independent increments, an excursion reaches x times the index with probability about
	// exp(-2(1-RecoveredShare)x), here 3e-7.
	dropThreshold = 25
	// A drop that starts more than aftermath after a fault has healed is not its effect.
	aftermath = 500 * time.Millisecond
	// LastingShare of the baseline throughput is the most that a lasting loss leaves.
	LastingShare = 0.9
	// earlyRequests of each client complete before contention has built up.
	earlyRequests = 2
)

// Recovery is how throughput responded to the faults.
type Recovery struct {
	Baseline float64 // completions per second before the first fault
	// Conclusive is false if the baseline is too short to determine the next four fields.
	Conclusive bool
	Recovered  bool          // from every fault, before the end of the run
	Time       time.Duration // the longest from the start of a drop to the recovery from it
	Degraded   time.Duration // in drops, but not in outages
	At         []event.Time  // the end of each drop from which throughput recovered

	// Final is the throughput after the last fault, election and outage. LastingLoss is set if it
	// is significantly below the baseline.
	Final       float64
	LastingLoss bool

	// Loss is the largest share of the baseline that was lost during a fault, or after the last. It is 0 unless it is significant.
	Loss float64
}

// Recovery finds the drops in throughput: periods below RecoveredShare of the baseline, whose loss
// exceeds the run's noise. The baseline is itself an estimate, so the result is conclusive only if
// the drops are, for the most part, certain. A drop that the protocol's timers could cause is not,
// and the baseline must be longer than such a stall.
func (s *Service) Recovery(run Interval, d Disruptions, outages []Interval) Recovery {
	c := &s.completions
	before, after := Interval{run.From, d.Faults[0].From}, Interval{d.Faults[0].From, run.To}
	ownStall := timerFactor * s.timerWait(run, d)
	if c.count(before) < minBaseline || before.Length() < ownStall {
		return Recovery{}
	}
	r, noise := Recovery{Baseline: c.rate(before)}, c.dispersion(run, d, outages)
	dispersion := max(1, noise) // at least that of a Poisson process
	low := c.lowerBound(before, dispersion, len(s.requests))
	if final := (Interval{d.last(outages), run.To}); c.count(final) >= minBaseline {
		r.Final = c.rate(final)
		margin := marginOfError(r.Final, final, dispersion)
		r.LastingLoss = final.Length() >= aftermath && r.Final+margin < float64(LastingShare*low)
		low = max(low, min(r.Baseline, r.Final-margin)) // a return to the baseline confirms it
	}
	r.Loss = c.largestLoss(&r, before, d.Faults, noise)
	drops := func(rate float64, stall time.Duration) []Interval {
		all := c.drops(after, rate, max(float64(dropThreshold*dispersion), float64(rate*stall.Seconds())))
		all = slices.DeleteFunc(all, func(i Interval) bool {
			return !d.during(i, max(aftermath, s.minOutage)) && !d.elects(i) && !slices.ContainsFunc(outages, i.overlaps)
		})
		return union(append(all, outages...))
	}
	recovered := func(drops []Interval) bool {
		return len(drops) == 0 || c.count(Interval{drops[len(drops)-1].To, run.To}) >= minBaseline
	}
	rate := float64(RecoveredShare * r.Baseline)
	found, certain := drops(rate, minDrop), drops(min(rate, float64(certainShare*low)), max(minDrop, ownStall))
	hiddenByNoise := slices.ContainsFunc(d.Faults, func(f Fault) bool {
		return f.Length() >= aftermath && c.rate(f.Interval) < rate && !slices.ContainsFunc(found, f.overlaps)
	})
	if hiddenByNoise || !agree(totalLength(found), totalLength(certain), recovered(found) == recovered(certain)) {
		return r
	}
	r.Conclusive, r.Recovered, r.Degraded = true, recovered(found), totalLength(found)-totalLength(outages)
	for i, drop := range found {
		r.Time = max(r.Time, drop.To.Sub(s.onset(drop, d, rate)))
		if r.Recovered || i < len(found)-1 {
			r.At = append(r.At, drop.To)
		}
	}
	return r
}

// largestLoss returns Recovery.Loss. Under contention a run starts faster than it goes on, so a loss must also be
// significant against the second half of the baseline, and against the throughput after the faults.
func (s *series) largestLoss(r *Recovery, before Interval, faults []Fault, dispersion float64) (loss float64) {
	normal := min(r.Baseline, s.rate(Interval{before.From.Add(before.Length() / 2), before.To}))
	if r.LastingLoss {
		loss = 1 - r.Final/r.Baseline
	} else if r.Final > 0 {
		normal = min(normal, r.Final)
	}
	for _, f := range faults {
		if f.Length() < minDrop {
			continue
		}
		rate := s.rate(f.Interval)
		own, ofBaseline := marginOfError(rate, f.Interval, dispersion), marginOfError(normal, before, dispersion)
		if normal-rate > math.Sqrt(float64(own*own)+float64(ofBaseline*ofBaseline)) {
			loss = max(loss, 1-rate/r.Baseline)
		}
	}
	return loss
}

// agree compares the total length of the drops with that of the certain ones.
func agree(found, certain time.Duration, sameOutcome bool) bool {
	tolerance := minDrop
	if sameOutcome {
		tolerance += certain / 4
	}
	return found == 0 || certain > 0 && found <= certain+tolerance
}

// onset returns the start of the fault from which a drop counts. An isolated drop long after that
// start, with normal throughput in between, counts from its own.
func (s *Service) onset(drop Interval, d Disruptions, rate float64) event.Time {
	onset := drop.From
	for _, f := range d.Faults {
		switch {
		case f.From >= min(drop.To, drop.From.Add(max(minDrop, s.minOutage))):
		case f.From >= drop.From:
			return f.From
		case s.completions.rate(Interval{f.From, drop.To}) < rate:
			onset = f.From
		default:
			onset = drop.From
		}
	}
	return onset
}

// last returns when the last fault or outage ended, or the last leader was elected.
func (d *Disruptions) last(outages []Interval) (t event.Time) {
	for _, f := range d.Faults {
		t = max(t, f.To)
	}
	for _, o := range outages {
		t = max(t, o.To)
	}
	return slices.Max(append([]event.Time{t}, d.Elections...))
}

// drops is a two-sided CUSUM test on the cumulative shortfall against rate. A drop lasts from a
// minimum of the shortfall to a maximum at least threshold above it, and is over when the shortfall
// has fallen by as much. So a random dip after it does not move its end.
func (s *series) drops(period Interval, rate, threshold float64) (drops []Interval) {
	var extreme float64 // the minimum, or in a drop the maximum
	var shortfall float64
	at, from, inDrop := period.From, period.From, false
	step := max(s.width(), (period.To-period.From)/maxBins)
	for t := period.From - period.From%step + step; t <= period.To; t += step {
		shortfall = float64(rate*t.Sub(period.From).Seconds()) - s.count(Interval{period.From, t})
		if math.Abs(shortfall-extreme) >= threshold && shortfall > extreme != inDrop {
			if inDrop {
				drops = append(drops, Interval{from, at})
			}
			from, inDrop = at, !inDrop
		}
		if shortfall > extreme == inDrop {
			extreme, at = shortfall, t
		}
	}
	if !inDrop {
		return drops
	}
	if extreme-shortfall < threshold/4 { // the period ends before any sign of recovery
		at = period.To
	}
	return append(drops, Interval{from, at})
}

// dispersion estimates the run's noise as the index of dispersion of its completions: the variance
// of a long period's count over its mean. It takes a quartile of the differences between adjacent
// batches, which a few changes of level do not affect.
func (s *series) dispersion(run Interval, d Disruptions, outages []Interval) float64 {
	const batches, upperQuartileOfChiSquared = 32, 1.323
	length := run.Length() / batches
	var samples []float64
	for i := range time.Duration(4 * (batches - 2)) {
		from := run.From.Add(i * length / 4)
		pair := Interval{from, from.Add(2 * length)}
		changes := slices.ContainsFunc(d.Faults, func(f Fault) bool { return pair.contains(f.From) || pair.contains(f.To) })
		if sum := s.count(pair); sum > 0 && !changes && !slices.ContainsFunc(outages, pair.overlaps) {
			difference := float64(2*s.count(Interval{from, from.Add(length)})) - sum
			samples = append(samples, float64(difference*difference)/sum)
		}
	}
	if samples == nil {
		return 1
	}
	slices.Sort(samples)
	return samples[len(samples)*3/4] / upperQuartileOfChiSquared
}

// lowerBound bounds the throughput that would have followed the baseline without faults. Under
// contention a run starts faster than it goes on, so the bound extrapolates a falling trend or, if
// that is more, discounts the clients' first requests.
func (s *series) lowerBound(baseline Interval, dispersion float64, clients int) float64 {
	mean, late := s.rate(baseline), s.rate(Interval{baseline.From.Add(baseline.Length() / 2), baseline.To})
	trend := float64(3 * (mean - late)) // to the middle of the next half
	early := float64(earlyRequests*clients) / baseline.Length().Seconds()
	return max(0, mean-max(trend, early)-marginOfError(mean, baseline, dispersion))
}

func marginOfError(rate float64, over Interval, dispersion float64) float64 {
	return float64(standardErrors * math.Sqrt(float64(dispersion*rate)/over.Length().Seconds()))
}
