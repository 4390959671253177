package audit

import "time"

// A protocol stalls on its own while it waits for a deadlock check or a lock timeout. Such stalls
// can be too rare to appear in the baseline, so they are recognized by the abort that ends them.

// timerFactor times a timer wait is the longest stall that it explains: one deadlock often leads to
// the next.
const timerFactor = 3

// timerWait returns the longest wait in period that ended with a deadlock abort or a lock timeout.
// It leaves out what a disruption may have added to the wait.
func (s *Service) timerWait(period Interval, d Disruptions) (longest time.Duration) {
	for _, w := range s.timerWaits.gaps {
		if !w.overlaps(period) || w.Length() <= longest || d.elects(w) {
			continue
		}
		longest = max(longest, min(w.Length()-d.disturbed(w, s.minOutage), d.Timer))
	}
	return longest
}

// ownStall reports whether the protocol's timers explain a gap.
func (s *Service) ownStall(gap Interval, d Disruptions) bool {
	return d.disturbed(gap, s.minOutage) < gap.Length()/gapFactor && gap.Length() <= timerFactor*s.timerWait(gap, d)
}

// disturbed returns for how much of i those faults are in effect that start or heal in i, or up to
// slack before it.
func (d *Disruptions) disturbed(i Interval, slack time.Duration) time.Duration {
	var parts []Interval
	near := Interval{i.From.Add(-slack), i.To}
	for _, f := range d.Faults {
		if f.overlaps(i) && (near.contains(f.From) || near.contains(f.To)) {
			parts = append(parts, Interval{max(f.From, i.From), min(f.To, i.To)})
		}
	}
	return totalLength(union(parts))
}
