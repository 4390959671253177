package audit

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
)

// Fault is the period in which a fault was in effect.
type Fault struct {
	Interval
	// Interrupts is set if the fault can stop service when it starts or heals, as a crash can.
	// Other faults only slow service down.
	Interrupts bool
}

// Disruptions are the events that can explain a loss of service.
type Disruptions struct {
	Faults    []Fault // at least one, in order of their starts
	Elections []event.Time
	Timer     time.Duration // bounds the protocol's lock timeouts and deadlock detection delays
}

const (
	// An outage is at least gapFactor times as long as the run's ordinary gaps.
	gapFactor = 2
	// A gap is ordinary if it recurs this often without an interruption.
	recurringGaps = 3
	// longGap is the length from which slow service counts as no service.
	longGap = time.Second
	// maxGaps is how many gaps are kept at least. A run with more discards its shortest gaps, which then do not count
	// as unavailable time.
	maxGaps = 8192
)

// gapLog keeps the longest gaps.
type gapLog struct {
	gaps  []Interval
	floor time.Duration // shorter gaps are not kept
}

func longerFirst(a, b Interval) int {
	return cmp.Or(cmp.Compare(b.Length(), a.Length()), cmp.Compare(a.From, b.From))
}

func (l *gapLog) add(gap Interval) {
	if gap.Length() < l.floor {
		return
	}
	if l.gaps = append(l.gaps, gap); len(l.gaps) == 2*maxGaps {
		slices.SortFunc(l.gaps, longerFirst)
		l.gaps, l.floor = l.gaps[:maxGaps], l.gaps[maxGaps].Length()
	}
}

// Outages returns the periods, in order and disjoint, in which some shard was unavailable, and the
// length from which the gap at an interruption counts. Without an outage, that length is raised to
// exceed every gap.
//
// A shard in demand that completes no transaction is in a gap. Slow service and contention cause
// gaps too, so a gap is an outage only if it is gapFactor times as long as the ordinary ones, and
// either coincides with an interruption or lasts for longGap. A stall that the protocol's
// timers explain is an outage only if it contains an election.
func (s *Service) Outages(d Disruptions, now event.Time) (outages []Interval, threshold time.Duration) {
	gaps := slices.Clone(s.gaps.gaps)
	for i := range s.shards {
		gaps = append(gaps, s.shards[i].openGap(now))
	}
	first, normal := d.Faults[0].From, max(s.minOutage, s.gaps.floor)
	for i := range gaps {
		g := &gaps[i]
		n := gapFactor * min(g.To, first).Sub(g.From)
		threshold = max(threshold, n)
		// A stall of the protocol must not hide a failover, and a gap that the fault cuts into may be one.
		if n > normal && g.To <= first && !s.ownStall(*g, d) {
			normal = n
		}
		g.From = max(g.From, first)
	}
	slices.SortFunc(gaps, longerFirst)
	threshold = max(threshold, normal)
	long := max(longGap, gapFactor*threshold)
	threshold = max(threshold, gapFactor*d.recurringGap(gaps, long, s.minOutage))
	for _, g := range gaps {
		n := g.Length()
		if n < normal {
			break
		}
		if d.elects(g) || n >= threshold && (n >= long || d.interrupts(g, s.minOutage)) && !s.ownStall(g, d) {
			outages = append(outages, g)
		}
	}
	if outages == nil {
		threshold = max(threshold, justAbove(gaps[0].Length()))
	}
	return union(outages), threshold
}

// justAbove returns the next duration with three significant digits, which reports print exactly.
func justAbove(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 1000 {
		unit *= 10
	}
	return d.Truncate(unit) + unit
}

// recurringGap returns the length that recurringGaps disjoint gaps reach without an interruption
// or, if they are long, any fault. REQUIRES: gaps are sorted by longerFirst.
func (d *Disruptions) recurringGap(gaps []Interval, long, slack time.Duration) time.Duration {
	var found []Interval
	for _, g := range gaps {
		if g.Length() <= 0 {
			break
		}
		if d.interrupts(g, slack) || d.elects(g) || g.Length() >= long && d.during(g, slack) || slices.ContainsFunc(found, g.overlaps) {
			continue
		}
		if found = append(found, g); len(found) == recurringGaps {
			return g.Length()
		}
	}
	return 0
}

// interrupts reports whether an interrupting fault starts or heals in i, or up to slack before it,
// while replies are still on their way.
func (d *Disruptions) interrupts(i Interval, slack time.Duration) bool {
	i.From = i.From.Add(-slack)
	return slices.ContainsFunc(d.Faults, func(f Fault) bool { return f.Interrupts && (i.contains(f.From) || i.contains(f.To)) })
}

func (d *Disruptions) elects(i Interval) bool { return slices.ContainsFunc(d.Elections, i.contains) }

// during reports whether a fault is in effect in i, or was up to slack before it.
func (d *Disruptions) during(i Interval, slack time.Duration) bool {
	i.From = i.From.Add(-slack)
	return slices.ContainsFunc(d.Faults, func(f Fault) bool { return f.From < i.To && i.From <= f.To })
}

func (i Interval) contains(t event.Time) bool { return i.From <= t && t < i.To }

func (i Interval) overlaps(o Interval) bool { return i.From < o.To && o.From < i.To }

// union merges the intervals that overlap or touch, and returns them in order. It sorts all.
func union(all []Interval) (merged []Interval) {
	slices.SortFunc(all, func(a, b Interval) int { return cmp.Compare(a.From, b.From) })
	for _, i := range all {
		if n := len(merged); n > 0 && i.From <= merged[n-1].To {
			merged[n-1].To = max(merged[n-1].To, i.To)
		} else {
			merged = append(merged, i)
		}
	}
	return merged
}

func totalLength(disjoint []Interval) (sum time.Duration) {
	for _, i := range disjoint {
		sum += i.Length()
	}
	return sum
}
