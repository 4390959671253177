package rank

import (
	"math"
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/result/note"
)

// Outcome says whether any variant of a configuration leads the others.
type Outcome int

// The outcomes.
const (
	Uncontested Outcome = iota // there are no two variants to compare
	Unranked                   // no variant is ranked
	Untested                   // there is too little data: a value or a confidence interval is missing, or a value is biased or a lower bound
	Tie                        // all differences from the best value are negligible
	Undecided                  // the values differ, but no variant or group has a significant lead
	Decided                    // one variant leads, or several share the lead
	Unlike                     // the variant with the best value did other work than a rival, so that none leads
	Withheld                   // a critical finding invalidates the lead or the tie that the values show
)

// Standing is the outcome of the tests in one configuration. The marks of every table and the sentences of every
// conclusion derive from it, and from no other test.
type Standing struct {
	*Configuration
	Outcome Outcome
	// Leaders holds the variant with the best value, followed by those that it does not beat. It is empty unless the
	// outcome is Decided.
	Leaders []Variant
	Others  []Variant // the remaining contenders, best first
	// Finding is the kind of the critical finding, if the outcome is Withheld.
	Finding note.Kind

	claims []gate.Claim // of the variants whose values lead, even if that lead is withheld or untested
}

// Standing tests the contender with the best value against each of the others.
func (conf *Configuration) Standing() Standing {
	all := conf.Contenders()
	s := Standing{Configuration: conf, Others: all}
	rivals := slices.DeleteFunc(slices.Clone(all), func(v Variant) bool { return !v.competes() })
	switch {
	case len(all) > 0 && !all[0].Ranked() && all[0].Exclusion() != NoIsolation:
		s.Outcome = Unranked
	case slices.ContainsFunc(all, func(v Variant) bool { return v.LacksSamples() }), conf.missesPeak:
		s.Outcome = Untested
	case len(rivals) > 1:
		var leaders int
		s.Outcome, leaders = outcomeOf(rivals, conf.beats)
		if leaders > 1 && !conf.separates(rivals) {
			s.Outcome, leaders = Undecided, 0
		}
		s.claims = claimsOf(all[:leaders], all[leaders:])
		if s.Outcome, s.Finding = gated(s.Outcome, &all[0], s.claims); s.Outcome != Decided {
			leaders = 0
		}
		s.Leaders, s.Others = all[:leaders], all[leaders:] // ranked variants come first in both lists
		if s.Outcome == Untested && s.claims == nil && conf.faulted() {
			s.claims = apparentLead(rivals)
		}
	}
	return s
}

// outcomeOf returns the outcome among two or more variants in rank order, and the number of leaders.
func outcomeOf(rivals []Variant, beats func(v, o *Variant) bool) (outcome Outcome, leaders int) {
	top := &rivals[0]
	// The variants that top does not beat are level with it.
	level := slices.DeleteFunc(slices.Clone(rivals), func(v Variant) bool { return beats(top, &v) })
	differs := func(v Variant) bool { return top.Differs(&v) }
	untested := func(v Variant) bool {
		return differs(v) && !v.Value.Known() || v.TooShort() || v.LowerBound() && len(level) > 1
	}
	switch n := len(level); {
	case slices.ContainsFunc(level[1:], func(v Variant) bool { return top.Unlike(&v) }):
		return Unlike, 0
	case !top.Value.Known(), slices.ContainsFunc(level, untested):
		return Untested, 0
	case n == len(rivals) && !slices.ContainsFunc(level, differs):
		return Tie, 0
	case n == len(rivals):
		return Undecided, 0
	case level[n-1].Name != rivals[n-1].Name: // a noisy variant cannot share the lead from behind a beaten one
		return Undecided, 0
	default:
		return Decided, n
	}
}

// claimsOf returns the claim of each leader.
func claimsOf(leaders, behind []Variant) (all []gate.Claim) {
	for i := range leaders {
		c := leaders[i].claim(behind...)
		c.Level = slices.Delete(sidesOf(leaders), i, i+1)
		all = append(all, c)
	}
	return all
}

// apparentLead returns the claim that a reader takes from one seed with faults, whose values have no confidence
// interval however long the runs are: that the first variant beats those from which it differs.
func apparentLead(rivals []Variant) []gate.Claim {
	top := &rivals[0]
	isBehind := func(v Variant) bool { return top.Differs(&v) && !(top.Value.Known() && v.Value.Known()) }
	behind := slices.DeleteFunc(slices.Clone(rivals[1:]), func(v Variant) bool { return !isBehind(v) })
	c := top.claim(behind...)
	c.Level = sidesOf(slices.DeleteFunc(slices.Clone(rivals[1:]), isBehind))
	return []gate.Claim{c}
}

// gated returns what remains of an outcome after the gate has judged the claims of its leaders. top has the best value.
func gated(o Outcome, top *Variant, claims []gate.Claim) (_ Outcome, withheldFor note.Kind) {
	if o == Tie || o == Undecided {
		claims = []gate.Claim{{Side: top.side()}}
	}
	for _, c := range claims {
		switch why := gate.Withheld(c); {
		case why.Finding != "":
			return Withheld, why.Finding
		case why.Bias != 0:
			return Untested, ""
		}
	}
	return o, ""
}

// Best returns the name of the variant that beats all other contenders, or "".
func (s Standing) Best() string {
	if len(s.Leaders) != 1 {
		return ""
	}
	return s.Leaders[0].Name
}

// Mark is the place of a variant in a standing.
type Mark string

// The marks.
const (
	MarkBest     Mark = "best"     // it beats all other contenders
	MarkShared   Mark = "shared"   // it shares the lead
	MarkBehind   Mark = "behind"   // another variant leads, and beats it
	MarkLevel    Mark = "level"    // no variant leads
	MarkWeaker   Mark = "weaker"   // it is not compared with the contenders, which guarantee more isolation
	MarkUnranked Mark = "unranked" // Variant.Exclusion gives the reason
)

// Mark returns the place of v, which is a variant of the configuration.
func (s Standing) Mark(v *Variant) Mark {
	switch {
	case !v.Ranked():
		return MarkUnranked
	case s.Best() == v.Name:
		return MarkBest
	case v.among(s.Leaders):
		return MarkShared
	case !v.among(s.Others):
		return MarkWeaker
	case s.Outcome == Decided:
		return MarkBehind
	default:
		return MarkLevel
	}
}

// Margin is the size of a lead over the runner-up.
type Margin struct {
	Difference float64 // in the unit of the metric
	Factor     float64 // the larger value over the smaller; 0 unless both are positive
}

// Margin returns the size of the lead. ok is false if there is no lead, or if no other contender is ranked.
func (s Standing) Margin() (m Margin, ok bool) {
	if s.Outcome != Decided || !s.Others[0].Ranked() {
		return Margin{}, false
	}
	x, y := s.Leaders[0].Value.Mean, s.Others[0].Value.Mean
	if m.Difference = math.Abs(x - y); min(x, y) > 0 {
		m.Factor = max(x, y) / min(x, y)
	}
	return m, true
}
