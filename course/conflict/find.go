package conflict

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/render/label"
	"interleave/reports/timeline"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	// reach is how far from a conflict the user may click, as a fraction of the timeline's width.
	reach = 0.02
	// maxOfKind limits the waits, and the aborts, that Find prefers. After them, it returns up to maxFurtherWaits others.
	maxOfKind, maxFurtherWaits = 25, 200
)

// A Place is a point of a timeline, as fractions of its width and its height.
type Place struct {
	X float64 `json:"x"`
	Y float64 `json:"y"`
}

// An incident is a wait of an attempt, or its abort if wait is nil.
type incident struct {
	attempt *timeline.Attempt
	wait    *timeline.Wait
}

// period returns the part of a row that shows the incident.
func (c incident) period() (from, to event.Time) {
	if c.wait != nil {
		return c.wait.Begin, c.wait.End
	}
	return c.attempt.Begin, c.attempt.End
}

func (c incident) length() time.Duration {
	from, to := c.period()
	return to.Sub(from)
}

func (c incident) distance(t event.Time) event.Time {
	from, to := c.period()
	return max(from-t, t-to, 0)
}

// Check returns an error if the conflicts of a run cannot be shown as schedules.
func Check(run *spec.Run) error {
	p, err := spec.ProtocolNamed(run.Protocol)
	if err == nil && p.System != nil {
		return fmt.Errorf("%s models a whole distributed system, so its conflicts cannot be shown as schedules", label.ProtocolTitle(run.Protocol))
	}
	return err
}

// Find returns the candidates for the conflict at a place of a run's timeline, followed by those for the nearest other
// conflicts. Without a place, it prefers long waits or aborts, whichever cost the run more time.
func Find(run *spec.Run, s *timeline.Stretch, place *Place) (*Candidates, error) {
	if err := Check(run); err != nil {
		return nil, err
	}
	waits, aborts := incidentsOf(s)
	if len(waits)+len(aborts) == 0 {
		return nil, errors.New("this timeline has no conflict: no transaction waits for another, and none aborts")
	}
	var incidents []incident
	if place == nil {
		incidents = byCost(waits, aborts)
	} else if incidents = byDistance(run, s, *place, slices.Clone(waits), aborts); incidents == nil {
		return nil, errors.New("there is no conflict here: click a wait (violet) or an aborted attempt (red)")
	}
	// Under early lock release, nearly all long waits are for a commit, which no schedule can show. The shorter
	// ones are a last resort.
	slices.SortStableFunc(waits, func(a, b incident) int { return cmp.Compare(a.length(), b.length()) })
	for _, c := range first(waits, maxFurtherWaits) {
		if !slices.Contains(incidents, c) {
			incidents = append(incidents, c)
		}
	}
	found := &Candidates{Protocol: run.Protocol, Selected: place != nil}
	for i, c := range incidents {
		for _, candidate := range candidatesOf(c, s.Attempts) {
			candidate.Substitute = place != nil && i > 0
			found.Conflicts = append(found.Conflicts, candidate)
		}
	}
	return found, nil
}

// incidentsOf returns the waits for other transactions and the aborts that a timeline shows.
func incidentsOf(s *timeline.Stretch) (waits, aborts []incident) {
	for _, a := range s.Attempts {
		for i := range a.Waits {
			if w := &a.Waits[i]; len(w.For) > 0 && !w.Refused && w.Begin < s.To && w.End > s.From {
				waits = append(waits, incident{a, w})
			}
		}
		if a.Lost() {
			aborts = append(aborts, incident{a, nil})
		}
	}
	return waits, aborts
}

func byCost(waits, aborts []incident) []incident {
	var waited time.Duration
	for _, c := range waits {
		waited += c.length()
	}
	var wasted time.Duration // The backoff after an abort takes about as long again as the attempt.
	for _, c := range aborts {
		wasted += 2 * c.length()
		for i := range c.attempt.Waits {
			wasted -= 2 * c.attempt.Waits[i].Lasted()
		}
	}
	slices.SortStableFunc(waits, func(a, b incident) int { return cmp.Compare(b.length(), a.length()) })
	// A schedule shows a conflict with a pending commit only approximately, so those come last.
	isPending := func(c incident) bool { return c.attempt.Reason == txnproto.Pending }
	pending := slices.DeleteFunc(slices.Clone(aborts), func(c incident) bool { return !isPending(c) })
	aborts = slices.Concat(first(slices.DeleteFunc(aborts, isPending), maxOfKind), first(pending, maxOfKind))
	if waited > wasted {
		return slices.Concat(first(waits, maxOfKind), aborts)
	}
	return slices.Concat(aborts, first(waits, maxOfKind))
}

// byDistance returns the incident at a place, and then the others that are nearest in time, those of its own kind first.
// It returns nil if there is none at the place.
func byDistance(run *spec.Run, s *timeline.Stretch, place Place, waits, aborts []incident) []incident {
	clients, span := timeline.Shown(run.Clients), float64(s.To.Sub(s.From))
	client := clients[min(max(int(place.Y*float64(len(clients))), 0), len(clients)-1)]
	at := s.From + event.Time(place.X*span)
	nearer := func(a, b incident) int { return cmp.Compare(a.distance(at), b.distance(at)) }

	// A wait is drawn over its attempt, so it wins a tie.
	inRow := slices.DeleteFunc(slices.Concat(waits, aborts), func(c incident) bool {
		return c.attempt.Client != client || c.distance(at) > event.Time(reach*span)
	})
	if len(inRow) == 0 {
		return nil
	}
	selected := slices.MinFunc(inRow, nearer)
	sameKind, otherKind := waits, aborts
	if selected.wait == nil {
		sameKind, otherKind = aborts, waits
	}
	sameKind = slices.DeleteFunc(sameKind, func(c incident) bool { return c == selected })
	slices.SortStableFunc(sameKind, nearer)
	slices.SortStableFunc(otherKind, nearer)
	return slices.Concat([]incident{selected}, first(sameKind, maxOfKind), first(otherKind, maxOfKind))
}

func first[T any](list []T, n int) []T { return list[:min(len(list), n)] }

func attemptOf(txn txnproto.TxnID, attempts []*timeline.Attempt) *timeline.Attempt {
	if i := slices.IndexFunc(attempts, func(a *timeline.Attempt) bool { return a.Txn == txn }); i >= 0 {
		return attempts[i]
	}
	return nil
}
