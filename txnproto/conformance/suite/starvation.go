package suite

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/txnproto"
	"interleave/txnproto/internal/mockhost"
)

// starvationRounds is how many younger requests in a row must abort the oldest before that counts as starvation. It
// leaves room for a protocol that raises a request's priority only after a few attempts.
const starvationRounds = 50

// An ageConflict is a conflict on one row between the oldest request and a younger one.
type ageConflict struct {
	retried     bool // the oldest request is on a retry that began after the younger request
	oldestFirst bool // it accesses the row first
	// replay shows the same conflict. In those with a retry, T1 aborts T2, whose retry then meets the younger T3.
	replay replay
}

var ageConflicts = []ageConflict{
	{false, false, replay{steps: "b1 b2 w2(x) w1(x)"}},
	{false, true, replay{steps: "w1(x) w2(x)"}},
	{true, false, replay{steps: "w1(x) w2(x) w3(y) c1 w2(y) c3 c2", retry: true}},
	{true, true, replay{steps: "b1 w2(x) w1(x) b3 c1 w2(y) w3(y) c3 c2", retry: true}},
}

// oldestSurvives checks the promise of wait-die and wound-wait (Rosenkrantz, Stearns and Lewis, 1978): a retry keeps
// its timestamp, and only the younger transaction aborts, so every request eventually commits.
//
// Random runs cannot check this, because backoff lets even a starving request through, and many correct protocols
// make no such promise. The abort reasons WaitDie and Wounded make it: they say that the other transaction was older.
func oldestSurvives(p *txnproto.Protocol) error {
	var byAge, starves bool
	for _, c := range ageConflicts {
		oldest, younger, err := c.run(p)
		if err != nil {
			return &replayError{c.replay, err}
		}
		byAge = byAge || younger == txnproto.WaitDie || younger == txnproto.Wounded
		starves = starves || oldest != txnproto.NoReason
	}
	switch {
	case starves:
		return notExercised("it can abort the oldest request again and again")
	case !byAge:
		return notExercised("it uses neither wait-die nor wound-wait")
	default:
		return nil
	}
}

// Starves reports whether a protocol fails the property starvation under some valid parameters.
func Starves(p *txnproto.Protocol, params map[string]string) bool {
	for _, name := range slices.Sorted(maps.Keys(params)) {
		p = With(p, name, params[name])
	}
	_, failed := errors.AsType[*replayError](oldestSurvives(p))
	return failed
}

// run repeats the conflict with a new younger request each time, and fails if the oldest request always loses as the
// younger one. It returns the reasons for which the two were aborted in the last round, if they were.
func (c ageConflict) run(p *txnproto.Protocol) (ofOldest, ofYounger txnproto.AbortReason, _ error) {
	d := mockhost.NewDriver(mockhost.Config{Protocol: p, Shards: 1, Keys: 2, Present: []txnproto.Key{0, 1}})
	oldest := d.Begin(1, nil)
	var firstRound string
	lostAsYounger := true
	for round := range starvationRounds {
		younger := d.Begin(txnproto.RequestID(round+2), nil)
		if c.retried || round > 0 {
			d.GiveUp(oldest)
			oldest = d.Begin(1, oldest)
		}
		first, second := younger, oldest
		if c.oldestFirst {
			first, second = oldest, younger
		}
		d.Start(first, write(1))
		d.Start(second, write(1))
		// Wound-wait with a timestamp for each attempt is a deliberate variant, as in 2pl-woundwait and bamboo.
		declaredYoung := c.retried && d.Protocol.Draws&txnproto.DrawsBegin != 0 && !drawsUndeclared(p)
		lostAsYounger = lostAsYounger && (oldest.Reason == txnproto.WaitDie || oldest.Reason == txnproto.Wounded && !declaredYoung)
		if oldest.Reason == txnproto.NoReason || round == starvationRounds-1 && !lostAsYounger {
			return oldest.Reason, younger.Reason, nil
		}
		if round == 0 {
			mockhost.BlameRefusal(d, oldest, fmt.Sprintf("the request of %v is older than that of %v", oldest.ID, younger.ID))
			firstRound = d.Calls(oldest.ID, younger.ID)
		}
		d.GiveUp(younger)
	}
	advice := "Is the comparison of timestamps reversed? The smaller one is older."
	if c.retried {
		advice = "A retry must keep its age: compare " + mockhost.Term(p, "Txn.FirstTS, not Txn.TS or Txn.ID.", "first_ts, not ts or id.")
	}
	return 0, 0, fmt.Errorf("starvation: %d younger requests in a row aborted the oldest one, although the reason %q says that the other transaction is older.\n%s\n%s",
		starvationRounds, oldest.Reason, advice, firstRound)
}

func drawsUndeclared(p *txnproto.Protocol) bool {
	file := protofile.Named(p.Name)
	return file != nil && file.UndeclaredTimestamps
}
