package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/reports/analysis/replay"
)

// followed returns the transaction that the view follows, or nil if the run has none.
func (r *request) followed(h *history) (*transaction, error) {
	t := h.transaction(r.txn)
	switch {
	case r.edited == absent && r.txn != 0 && t == nil:
		return nil, fmt.Errorf("link: txn %d is not allowed: want one of the run's %d transactions", uint64(r.txn), len(h.Attempts))
	case t != nil && r.edited == absent:
		return t, nil
	case t != nil && t.Begin < r.edited && (!r.added || r.edited <= t.lastEvent()):
		// A transaction that begins after an edit is another one, whatever its number. A new fault replaces one whose
		// story is over.
		return t, nil
	}
	at := h.End * 2 / 5
	switch {
	case r.edited != absent:
		at = r.cursor
	case len(h.Faults) > 0:
		at = h.Faults[0].Begin
	default:
		if typical := h.typicalCommit(); typical != nil {
			return typical, nil
		}
	}
	return h.mostAffected(at), nil
}

// lastEvent returns the end of the story, which goes on after all know the outcome.
func (t *transaction) lastEvent() time.Duration {
	last := t.life().To
	for _, step := range tell(t).Steps {
		last = max(last, step.At)
	}
	for _, m := range t.messages { // The story omits an acknowledgement that a fault has delayed or lost.
		last = max(last, m.Begin)
		if m.End != replay.Never {
			last = max(last, m.End)
		}
	}
	return last
}

// mostAffected returns the transaction that a fault at the given time keeps in doubt for longest. If there is none, it
// returns the slowest of those that run at that time, or else the next one.
func (h *history) mostAffected(at time.Duration) *transaction {
	var best *transaction
	var bestDoubt time.Duration
	for i := range h.Attempts {
		t := h.transaction(h.Attempts[i].Txn)
		isLast := i == len(h.Attempts)-1
		if best != nil && t.Begin > at {
			break
		}
		if t.life().To < at && (best != nil || !isLast) {
			continue
		}
		var doubt time.Duration
		if d := t.prolongedDoubt(); d != nil {
			doubt = h.span(d.Span).length()
		}
		if best == nil || doubt > bestDoubt || doubt == bestDoubt && t.life().length() > best.life().length() {
			best, bestDoubt = t, doubt
		}
	}
	return best
}

// cursorIn returns where the cursor begins: at the time in the link, or else at the story's first fault or first event.
func (r *request) cursorIn(v *View) time.Duration {
	if r.cursor != absent {
		return min(r.cursor, v.Duration)
	}
	for _, step := range v.Story.Steps {
		if slices.ContainsFunc(v.Faults, func(f Fault) bool { return f.From == step.At }) {
			return step.At
		}
	}
	if len(v.Story.Steps) > 0 {
		return v.Story.Steps[0].At
	}
	return 0
}
