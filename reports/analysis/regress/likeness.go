package regress

import (
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/result"
)

// The names of the two sides in caveats.
const OldSide, NewSide = "the baseline", "the new side"

func caveatSides(pairs []pair) (old, new caveat.Side) {
	was, is := sides(pairs)
	return caveat.Side{Name: OldSide, Runs: was}, caveat.Side{Name: NewSide, Runs: is}
}

// workChange says how the two sides of a configuration differ in the work that they did. It is zero if they did the same.
type workChange struct {
	caveat.Caveat
	repair bool // only the old side lost requests, so the difference is no fault of the new one
}

// workChangeOf returns the difference that explains the others: a side that loses requests also commits another mix.
func workChangeOf(pairs []pair) (w workChange) {
	old, new := caveatSides(pairs)
	for _, c := range slices.Concat(caveat.Against(new, old), caveat.Against(old, new)) {
		if c.Kind == caveat.OtherMix && old.Dedicated() && new.Dedicated() {
			continue // a class has become faster or slower, which its own tests show
		}
		if c.OtherWork() && (w.Kind == "" || w.Kind == caveat.OtherMix && c.Kind != caveat.OtherMix) {
			w.Caveat = c
		}
	}
	attempted := w.Group == "" || slices.ContainsFunc(pairs, func(p pair) bool {
		k := p.old.MeasuredClass(w.Group)
		return k != nil && k.Requests() > 0
	})
	w.repair = w.Side == OldSide && w.Kind != caveat.OtherMix && w.Kind != caveat.FewerWrites && attempted
	return w
}

// caveatsOf returns the caveats of both sides, except for a failed run, a lost peak or a lost guarantee that is a finding.
func caveatsOf(pairs []pair, work workChange) caveat.List {
	old, new := caveatSides(pairs)
	was, is := caveat.Of(old), caveat.Of(new)
	if slices.ContainsFunc(pairs, pair.newlyFailed) || pairs[0].lostPeak() {
		is = is.Without(caveat.Failed, caveat.Unstable, caveat.NoPeak)
	}
	between := slices.DeleteFunc(slices.Concat(caveat.Against(new, old).Without(caveat.Weaker, caveat.Async, caveat.Unlogged), caveat.Against(old, new)), caveat.Caveat.OtherWork)
	if work.Kind != "" {
		between = append(between, work.Caveat)
	}
	return slices.Concat(is, was, between)
}

// caveatOf returns a side's first caveat of one of the kinds.
func (r *ChangedConfiguration) caveatOf(side string, kinds ...caveat.Kind) (caveat.Caveat, bool) {
	for _, c := range r.Caveats {
		if c.Side == side && slices.Contains(kinds, c.Kind) {
			return c, true
		}
	}
	return caveat.Caveat{}, false
}

// Old returns the runs of the baseline.
func (r *ChangedConfiguration) Old() []*result.Result {
	old, _ := sides(r.pairs)
	return old
}

// Repaired reports whether the new side completes requests that the old one lost.
func (r *ChangedConfiguration) Repaired() bool { return r.work.repair }

// compareLikeWithLike withdraws the assessments that the differences between the sides make meaningless. It returns the
// caveats that keep the configuration from passing.
func (r *ChangedConfiguration) compareLikeWithLike(weakened bool) (failures caveat.List) {
	failed := slices.ContainsFunc(r.pairs, pair.newlyFailed) || r.pairs[0].lostPeak() // already a finding
	otherWork := r.work.Kind != ""
	if otherWork && !failed && (!r.work.repair || r.where((*Change).fails) != nil) {
		failures = append(failures, r.work.Caveat)
	}
	_, wasUnstable := r.caveatOf(OldSide, caveat.ShutOut, caveat.Unstable, caveat.Failed)
	if c, unstable := r.caveatOf(NewSide, caveat.ShutOut, caveat.Unstable); unstable && !wasUnstable {
		failures = append(failures, c)
	}
	_, disqualified := r.caveatOf(NewSide, caveat.Failed, caveat.ShutOut, caveat.Unstable, caveat.NoPeak)
	gainsCount := !failed && !disqualified && !weakened && failures == nil
	// Giving up more requests is no excuse for serving the others worse.
	lossesCount := !otherWork || r.work.Kind == caveat.GivenUp && r.work.Side == NewSide
	for i := range r.Changes {
		switch c := &r.Changes[i]; {
		case !gainsCount && c.Assessment == Improvement, !lossesCount && (c.fails() || c.suspect() || c.tolerated):
			c.Assessment, c.tolerated = NotComparable, false
		case c.owedToBias() && (c.Assessment == Improvement || c.fails() || c.suspect() || c.tolerated):
			if c.fails() || c.Assessment == Improvement { // The gain may hide a loss.
				r.biased = append(r.biased, c)
			}
			c.Assessment, c.tolerated = NotComparable, false
		case c.Assessment == Improvement && r.where(c.hides) != nil:
			c.Assessment = GroupLoses
		case c.Assessment == Improvement:
			old, new := caveatSides(c.pairs)
			if costs := caveat.OfVictims(c.id, new, old); costs != nil {
				c.Assessment = TradeOff
				r.Caveats = append(r.Caveats, costs...)
			}
		}
	}
	return failures
}

// owedToBias reports whether the side with the better value understates it, and the other side does not.
func (c *Change) owedToBias() bool {
	worse, better := sides(c.pairs)
	if c.worsened() {
		worse, better = better, worse
	}
	return gate.Flatters(c.id, better...) != 0 && gate.Flatters(c.id, worse...) == 0
}

// failFor turns a caveat of a configuration into a finding.
func (rep *Report) failFor(run *ChangedConfiguration, c caveat.Caveat) {
	f := newFinding(DifferentWork, run.New...)
	if c.Kind == caveat.ShutOut || c.Kind == caveat.Unstable {
		f.Kind = BecameUnstable
	}
	f.Caveat = c
	run.Caveats = slices.DeleteFunc(run.Caveats, func(o caveat.Caveat) bool {
		return o.Kind == c.Kind && o.Group == c.Group || f.Kind == BecameUnstable && o.Kind == caveat.Unstable
	})
	// Other costs or defaults can overload a system or shift its mix, but they do not break a transaction.
	broken := c.Side == NewSide && (c.Kind == caveat.MissingClass || c.Kind == caveat.RolledBack)
	if rep.Comparable() || broken {
		rep.Findings = append(rep.Findings, f)
	} else {
		rep.Unconfirmed = append(rep.Unconfirmed, f)
	}
}
