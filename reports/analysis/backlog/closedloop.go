package backlog

import (
	"interleave/reports/result"
	"interleave/txnproto/audit"
)

// closedLoop stores the measurements of a closed loop in a, and returns its ending.
func (r *Recorder) closedLoop(a *result.Availability, o Observations) ending {
	drops, lasts := o.Throughput, a.FaultLasts(r.now.elapsed)
	before, final := r.ends(a)
	// There is no baseline if the time before the fault was too short to show the stalls of the protocol's own timers.
	congested := drops.Baseline > 0 && drawnIn(before, final) && !unavailable(a, final, r.now.elapsed)
	if congested && thrashes(before, final) {
		b := r.describe(before, final)
		if all := r.excursions(a, 0, r.index(before.elapsed), false); len(all) > 0 && all[len(all)-1].lasts {
			start, triggered := onset(a, all[len(all)-1])
			b.FromNS, b.Spontaneous = int64(start), !triggered
		}
		a.Baseline = before.perSecond(before.served)
		a.LastingLoss = &result.LastingLoss{Before: a.Baseline, After: b.Throughput, Backlog: b}
		return ending{state: fallingBehind, faultLasts: lasts, spontaneous: b.Spontaneous}
	}

	// The test on drops discounts the first requests of every client, and so misses losses if there are many clients.
	after := final.perSecond(final.served)
	congestedBelow := func(share float64) bool { return congested && after < float64(share*drops.Baseline) }
	switch {
	case !o.Displaced, thrashes(before, final):
	case drops.LastingLoss:
		a.LastingLoss = &result.LastingLoss{Before: drops.Baseline, After: drops.Final}
	case congestedBelow(audit.LastingShare) && !o.Impaired:
		a.LastingLoss = &result.LastingLoss{Before: drops.Baseline, After: after}
	}
	displaced, endsInDrop := a.LastingLoss != nil, drops.Conclusive && !drops.Recovered
	if congestedBelow(audit.RecoveredShare) && !endsInDrop { // the loss is certain, although its length is not
		a.Baseline = drops.Baseline
		return ending{state: worse, displaced: displaced, faultLasts: lasts}
	}
	if !drops.Conclusive {
		return ending{state: unknown, displaced: displaced}
	}
	a.Baseline, a.DegradedNS = drops.Baseline, new(int64(drops.Degraded))
	for _, at := range drops.At {
		a.RecoveredNS = append(a.RecoveredNS, int64(at.Sub(r.began)))
	}
	if !drops.Recovered {
		return ending{state: worse, displaced: displaced, faultLasts: lasts}
	}
	a.RecoveryNS = new(int64(drops.Time))
	return ending{state: normal, displaced: displaced}
}

// drawnIn reports whether clients that used to be thinking now stay in the system. Their arrivals then slow down, so
// the loss shows only against the earlier throughput, and it can be too small to count as a drop.
func drawnIn(before, final totals) bool {
	expected := float64(before.perSecond(before.served) * final.elapsed.Seconds())
	was, is := before.perSecond(before.waited), final.perSecond(final.waited)
	conclusive := before.served >= minRequests && final.elapsed >= aftermath
	crowded := is >= max(float64(toleratedSlowdown*was), was+minRequests) // a few clients can all stall on one lock by chance
	return conclusive && crowded && significant(expected-final.served, final)
}
