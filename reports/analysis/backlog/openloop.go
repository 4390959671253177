package backlog

import (
	"slices"
	"time"

	"interleave/reports/result"
)

// openLoop stores the measurements of an open loop in a, and returns its ending. An excursion is a period after the
// baseline with an outage, a higher latency or more lost requests. The state is normal unless the run ends in one.
func (r *Recorder) openLoop(a *result.Availability, o Observations) ending {
	first := time.Duration(a.Faults[0].FromNS)
	before, final := r.ends(a)
	// The system starts empty, so the baseline omits its first quarter, unless too little would remain.
	from := r.index(first / 4)
	base := before.since(r.samples[from])
	short := base.arrived < minRequests || r.samples[from].served == 0
	switch {
	case short && before.served > 0 && inOutage(a, r.now.elapsed): // any baseline is better than an outage
		from, base = 0, before
	case short && significant(final.backlog(), final) && r.at(r.now.elapsed/2).served > 0:
		a.Backlog = r.describe(totals{}, final)
		return ending{state: alwaysBehind}
	case short && before.served < minRequests && !o.Throughput.Conclusive, short && before.served == 0:
		a.Backlog = r.describe(totals{}, totals{})
		return ending{state: unknown}
	case short:
		from, base = 0, before
	}
	a.Baseline = base.perSecond(base.served)
	if !short && overloaded(r.samples[from], base) {
		a.Backlog = r.describe(base, final)
		return ending{state: alwaysBehind}
	}

	end := ending{state: normal}
	var degraded, longest, lastingFrom time.Duration
	all := r.excursions(a, from, r.index(first), o.Throughput.Recovered)
	for i, e := range all {
		start, triggered := onset(a, e)
		switch {
		case e.lasts && !r.isBurst(a, base, e, all[:i]):
			end = r.endOf(a, base, e.from)
			lastingFrom, end.spontaneous = start, !triggered
		case e.lasts, !triggered:
			continue // near capacity, the backlog also swells and drains by chance
		default:
			longest = max(longest, e.to-start)
			a.RecoveredNS = append(a.RecoveredNS, int64(e.to))
		}
		degraded += e.to - max(e.from, first)
	}
	a.DegradedNS = new(max(0, int64(degraded)-a.UnavailableNS))
	a.Backlog = r.describe(base, end.final)
	if end.state == normal {
		a.RecoveryNS = new(int64(longest))
		return end
	}
	if short && end.state == fallingBehind { // such a baseline cannot show that the load was ever sustained
		end.state = worse
	}
	a.Backlog.FromNS, a.Backlog.Spontaneous = int64(lastingFrom), end.spontaneous
	end.displaced = o.Displaced && !o.Impaired && end.state != catchingUp && !thrashes(before, final)
	if end.displaced && end.state == fallingBehind && a.Backlog.Throughput < a.Baseline {
		a.LastingLoss = &result.LastingLoss{Before: a.Baseline, After: a.Backlog.Throughput}
	}
	return end
}

// isBurst reports whether the excursion in which a run ends is a fluctuation that the end has cut short. It must begin
// long after the last change. It must then be smaller than one that the run has overcome, or else be shorter than the
// time since the recovery and show no collapse.
func (r *Recorder) isBurst(a *result.Availability, base totals, last excursion, earlier []excursion) bool {
	calmSince, length := lastChange(a, r.now.elapsed), r.now.elapsed-last.from
	if last.from <= calmSince+aftermath || inOutage(a, r.now.elapsed) {
		return false
	}
	larger := func(t totals) bool { return t.backlog() > r.now.backlog() }
	for _, e := range earlier {
		if e.to-e.from > length && slices.ContainsFunc(r.samples[r.index(e.from):r.index(e.to)], larger) {
			return true
		}
	}
	if n := len(a.RecoveredNS); n > 0 {
		calmSince = max(calmSince, time.Duration(a.RecoveredNS[n-1]))
	}
	return length < last.from-calmSince && r.endOf(a, base, last.from).state != fallingBehind
}

// overloaded reports whether the system fell behind in its baseline, which follows the given start of the run. A deadline
// or a full queue keeps the backlog from growing, and the system then loses ever more requests, or most of them.
func overloaded(start, base totals) bool {
	expected := float64(toleratedShare * start.servedShare() * base.arrived)
	return significant(base.backlog(), base) || significant(expected-base.served, base) || base.served < base.arrived/2
}

// excursions returns those after the baseline, which lasts from one sample to another. If confirmed is set,
// throughput is known to have recovered.
func (r *Recorder) excursions(a *result.Availability, from, to int, confirmed bool) []excursion {
	baseline, after := r.samples[from:to+1], r.samples[to:]
	base := r.samples[to].since(r.samples[from])
	latency, share := base.waited/base.served, base.servedShare()
	slower := func(t totals) float64 {
		return (ratio(t.waited, latency) - float64(toleratedSlowdown*t.served)) / (toleratedSlowdown - 1)
	}
	losesMore := func(t totals) float64 {
		return (float64(toleratedShare*(t.served+t.lost)) - t.served/share) / (1 - toleratedShare)
	}
	all := slices.Concat(excursions(baseline, after, slower, confirmed), excursions(baseline, after, losesMore, confirmed))
	for _, o := range a.Outages {
		all = append(all, excursion{time.Duration(o.FromNS), time.Duration(o.ToNS), o.ToNS >= int64(r.now.elapsed)})
	}
	return merged(all)
}

// onset returns the time from which an excursion counts, and whether a fault or an election has triggered it. An
// excursion that begins long after the start of its fault, as at a node's restart, counts from its own start.
func onset(a *result.Availability, e excursion) (start time.Duration, triggered bool) {
	near := func(fromNS, toNS int64) bool { return fromNS < int64(e.to) && int64(e.from-aftermath) <= toNS }
	for _, f := range a.Faults {
		if near(f.FromNS, f.FromNS) && f.FromNS <= int64(e.from+aftermath) {
			return time.Duration(f.FromNS), true
		}
		triggered = triggered || near(f.FromNS, f.ToNS)
	}
	for _, f := range slices.Concat(a.Failovers, a.Transfers) {
		triggered = triggered || near(f.ElectedNS, f.ElectedNS)
	}
	return e.from, triggered
}
