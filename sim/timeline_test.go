package sim_test

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/testutil/suite"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/txnproto"
)

// checkingKeeper is a timeline.Keeper that retains and validates every attempt.
type checkingKeeper struct {
	t        *testing.T
	attempts map[txnproto.ClientID][]timeline.Attempt
	named    int // number of waits whose blocker is known
	until    event.Time
	waited   time.Duration // total time of the waits that have ended
}

func (e *checkingKeeper) Enough(_, _ event.Time) bool { return false }

func (e *checkingKeeper) Keep(a *timeline.Attempt) {
	mine := e.attempts[a.Client]
	if n := len(mine); n > 0 && mine[n-1].End > a.Begin {
		e.t.Errorf("%v begins at %v, while %v of the same client is under way", a.Txn, a.Begin, mine[n-1].Txn)
	}
	last := a.Begin
	for i, s := range a.Steps {
		answered := s.Answered != 0
		if s.Sent < last || s.Reached < s.Sent || answered && (s.Left < s.Reached || s.Answered < s.Left || s.Answered > a.End) {
			e.t.Errorf("%v: step %d of %d out of order: %+v", a.Txn, i, len(a.Steps), s)
		}
		last = s.Sent
	}
	for _, w := range a.Waits {
		if w.Begin < a.Begin || w.End < w.Begin || w.End > a.End {
			e.t.Errorf("%v, %v to %v: a wait from %v to %v", a.Txn, a.Begin, a.End, w.Begin, w.End)
		}
		if w.End < e.until {
			e.waited += w.Lasted()
		}
		for _, who := range w.For {
			if who.Txn == a.Txn {
				e.t.Errorf("%v waits for itself", a.Txn)
			}
			if who.Request != 0 {
				e.named++
			}
		}
	}
	e.attempts[a.Client] = append(mine, *a)
}

// Recording a timeline does not change the run, and the timeline agrees with the result's counts.
func TestTimelineChangesNothing(t *testing.T) {
	quick := []string{"2pl", "calvin"}
	for _, protocol := range suite.Choose(t, quick, append(quick, "occ", "2pl-ordered", "2pl-woundwait", "to", "ssi", "occ-forward")) {
		for _, replication := range []string{"quorum", "raft"} {
			if replication == "raft" && (protocol != "2pl" || suite.Choose(t, true, false)) {
				continue // the timeline does not depend on the replication layer, so one protocol on raft is enough
			}
			t.Run(protocol+"/"+replication, func(t *testing.T) {
				run := specOf(t, "protocol="+protocol, "logic=client", "replication="+replication, "distribution=zipfian", "keys=300", "requests=500", "warmup=0s")[0]
				plain := runOne(t, run)
				kept := &checkingKeeper{t: t, until: event.Time(plain.WindowNS), attempts: map[txnproto.ClientID][]timeline.Attempt{}}
				recorded, err := sim.Run(context.Background(), run, optionsFor(run, sim.Options{Timeline: timeline.New(kept)}))
				if err != nil {
					t.Fatal(err)
				}
				want, _ := json.Marshal(plain)
				got, _ := json.Marshal(recorded)
				if string(got) != string(want) {
					t.Errorf("the recorder has changed the result:\n%s\n%s", got, want)
				}
				committed, aborted := uint64(0), uint64(0)
				for _, attempts := range kept.attempts {
					for i := range attempts {
						switch attempts[i].Ending {
						case timeline.Committed:
							committed++
						case timeline.Aborted:
							aborted++
						case timeline.RolledBack, timeline.Unfinished:
						}
					}
				}
				if committed < plain.Committed || aborted != plain.AbortedAttempts {
					t.Errorf("%d commits and %d aborts recorded, want %d (or, after the end, more) and %d", committed, aborted, plain.Committed, plain.AbortedAttempts)
				}
				if diff := math.Abs(float64(kept.waited) - float64(plain.LockWaitNS)); diff > 0.01*float64(plain.LockWaitNS) {
					t.Errorf("waits of %v recorded, %v reported", kept.waited, time.Duration(plain.LockWaitNS))
				}
				if plain.LockWaits > 50 && kept.named < 25 {
					t.Errorf("%d waits, and for whom is known %d times", plain.LockWaits, kept.named)
				}
			})
		}
	}
}

// Recording with a timeline.Stretch, which keeps the attempts that overlap a time interval, must end the run early,
// once those attempts have ended.
func TestStretchEndsTheRun(t *testing.T) {
	run := specOf(t, "protocol=occ", "replication=quorum", "distribution=zipfian", "requests=100000")[0]
	s := &timeline.Stretch{From: event.Time(100 * time.Millisecond), To: event.Time(200 * time.Millisecond)}
	result, err := sim.Run(context.Background(), run, sim.Options{Timeline: timeline.New(s)})
	if !errors.Is(err, sim.ErrInterrupted) {
		t.Fatalf("error %v, want that the run is cut short", err)
	}
	if result.Committed == 0 || result.Committed > 1000 {
		t.Errorf("%d requests, want those of about 200ms", result.Committed)
	}
	if len(s.Attempts) == 0 {
		t.Fatal("no attempts kept")
	}
	for _, a := range s.Attempts {
		if a.End <= s.From || a.Begin >= s.To {
			t.Errorf("%v, %v to %v, is not in the stretch", a.Txn, a.Begin, a.End)
		}
		if a.Ending == timeline.Unfinished {
			t.Errorf("%v is cut off", a.Txn)
		}
	}
}
