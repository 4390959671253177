package regress

import (
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// The names of the two sides in caveats.
const OldSide, NewSide = "the baseline", "the new side"

func caveatSides(pairs []pair) (old, new caveat.Side) {
	was, is := sides(pairs)
	return caveat.Side{Name: OldSide, Runs: was}, caveat.Side{Name: NewSide, Runs: is}
}

// workChange says how the two sides of a configuration differ in the work that they did. It is zero if they did the same.
type workChange struct {
	finding.Caveat
	repair bool // only the old side lost requests, so the difference is no fault of the new one
}

// workChangeOf returns the difference that explains the others: a side that loses requests also commits another mix.
func workChangeOf(pairs []pair) (w workChange) {
	old, new := caveatSides(pairs)
	for _, c := range slices.Concat(caveat.Against(new, old), caveat.Against(old, new)) {
		if c.Kind == finding.OtherMix && old.Dedicated() && new.Dedicated() {
			continue // a class has become faster or slower, which its own tests show
		}
		if c.OtherWork() && (w.Kind == "" || w.Kind == finding.OtherMix && c.Kind != finding.OtherMix) {
			w.Caveat = c
		}
	}
	attempted := w.Group == "" || slices.ContainsFunc(pairs, func(p pair) bool {
		k := p.old.MeasuredClass(w.Group)
		return k != nil && k.Requests() > 0
	})
	w.repair = w.Side == OldSide && w.Kind != finding.OtherMix && w.Kind != finding.FewerWrites && attempted
	return w
}

// caveatsOf returns the caveats of both sides, except for a failed run, a lost peak or a lost guarantee that is a finding.
func caveatsOf(pairs []pair, work workChange) finding.Caveats {
	old, new := caveatSides(pairs)
	was, is := caveat.Of(old), caveat.Of(new)
	if slices.ContainsFunc(pairs, pair.newlyFailed) || pairs[0].lostPeak() {
		is = is.Without(finding.Failed, finding.Unstable, finding.NoPeak)
	}
	between := slices.DeleteFunc(slices.Concat(caveat.Against(new, old).Without(finding.Weaker, finding.Async, finding.Unlogged), caveat.Against(old, new)), finding.Caveat.OtherWork)
	if work.Kind != "" {
		between = append(between, work.Caveat)
	}
	return slices.Concat(is, was, between)
}

// caveatOf returns a side's first caveat of one of the kinds.
func (r *ChangedConfiguration) caveatOf(side string, kinds ...note.Kind) (finding.Caveat, bool) {
	for _, c := range r.Caveats {
		if c.Side == side && slices.Contains(kinds, c.Kind) {
			return c, true
		}
	}
	return finding.Caveat{}, false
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
func (r *ChangedConfiguration) compareLikeWithLike(weakened bool) (failures finding.Caveats) {
	failed := slices.ContainsFunc(r.pairs, pair.newlyFailed) || r.pairs[0].lostPeak() // already a finding
	otherWork := r.work.Kind != ""
	if otherWork && !failed && (!r.work.repair || r.where((*Change).fails) != nil) {
		failures = append(failures, r.work.Caveat)
	}
	_, wasUnstable := r.caveatOf(OldSide, finding.ShutOut, finding.Unstable, finding.Failed)
	if c, unstable := r.caveatOf(NewSide, finding.ShutOut, finding.Unstable); unstable && !wasUnstable {
		failures = append(failures, c)
	}
	_, disqualified := r.caveatOf(NewSide, finding.Failed, finding.ShutOut, finding.Unstable, finding.NoPeak)
	gainsCount := !failed && !disqualified && !weakened && failures == nil
	// Giving up more requests is no excuse for serving the others worse.
	lossesCount := !otherWork || r.work.Kind == finding.GivenUp && r.work.Side == NewSide
	for i := range r.Changes {
		switch c := &r.Changes[i]; {
		case !gainsCount && c.Assessment == Improvement, !lossesCount && (c.fails() || c.tolerated):
			c.withdraw()
		case c.owedToBias() && (c.Assessment == Improvement || c.fails() || c.tolerated):
			if c.fails() || c.Assessment == Improvement { // The gain may hide a loss.
				r.biased = append(r.biased, c)
			}
			c.withdraw()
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

// withdraw replaces the assessment of a change whose sides are not comparable.
func (c *Change) withdraw() {
	c.Assessment = NotComparable
	c.tolerated, c.inDoubt = false, false
}

// owedToBias reports whether the side with the better value understates it, and the other side does not.
func (c *Change) owedToBias() bool {
	worse, better := sides(c.pairs)
	if c.worsened() {
		worse, better = better, worse
	}
	return gate.BiasOverSeeds(c.id, better...) != 0 && gate.BiasOverSeeds(c.id, worse...) == 0
}

// failFor turns a caveat of a configuration into a finding.
func (rep *Report) failFor(run *ChangedConfiguration, c finding.Caveat) {
	f := newFinding(DifferentWork, run.New...)
	if c.Kind == finding.ShutOut || c.Kind == finding.Unstable {
		f.Kind = BecameUnstable
	}
	f.Caveat = c
	run.Caveats = slices.DeleteFunc(run.Caveats, func(o finding.Caveat) bool {
		return o.Kind == c.Kind && o.Group == c.Group || f.Kind == BecameUnstable && o.Kind == finding.Unstable
	})
	// Other costs or defaults can overload a system or shift its mix, but they do not break a transaction.
	broken := c.Side == NewSide && (c.Kind == finding.MissingClass || c.Kind == finding.RolledBack)
	if !rep.OtherModel || broken {
		rep.Findings = append(rep.Findings, f)
	} else {
		rep.Unconfirmed = append(rep.Unconfirmed, f)
	}
}
