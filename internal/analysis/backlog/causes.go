package backlog

import (
	"fmt"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/result"
)

// ends returns the time before the first fault, and the final period.
func (r *Recorder) ends(a *result.Availability) (before, final totals) {
	return r.at(time.Duration(a.Faults[0].FromNS)), r.finalPeriod(a, 0, r.now.elapsed)
}

// Thrashes reports whether an open or closed loop ends up losing much more of its time to conflicts than before the first
// fault. A mere loss of capacity slows down the work too, so it does not explain the loss of such a run.
func (r *Recorder) Thrashes(a *result.Availability) bool { return thrashes(r.ends(a)) }

// ClosedLoopCollapse describes the collapse of a closed loop, or returns nil. That needs think time: a fault then draws in
// the clients that were thinking, and their conflicts can keep them in the system. Their arrivals slow down, so the loss
// shows only against the earlier throughput.
func (r *Recorder) ClosedLoopCollapse(a *result.Availability) *result.LastingLoss {
	before, final := r.ends(a)
	expected := float64(before.perSecond(before.served) * final.elapsed.Seconds())
	was, is := before.perSecond(before.waited), final.perSecond(final.waited)
	conclusive := before.served >= minRequests && final.elapsed >= aftermath && !unavailable(a, final, r.now.elapsed)
	drawnIn := is >= max(float64(toleratedSlowdown*was), was+minRequests) // a few clients can all stall on one lock by chance
	if !conclusive || !drawnIn || !thrashes(before, final) || !significant(expected-final.served, final) {
		return nil
	}
	state := "the system collapsed"
	if faultLasts(a, r.now.elapsed) { // only a loss that outlasts its cause shows a collapse
		state = "the system thrashes while the fault lasts"
	}
	return &result.LastingLoss{
		Before: before.perSecond(before.served), After: final.perSecond(final.served),
		Cause: fmt.Sprintf("%s: %s requests are in progress instead of %s, and conflicts take %s of their time",
			state, units.Digits(is), units.Digits(was), units.Share(1-final.timeShare(final.working))),
	}
}
