package gate

import (
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Claim is a positive answer that runs are to support: that a side meets a bound, leads its rivals, or has not regressed.
type Claim struct {
	Side caveat.Side
	// Metric is what the answer is about. If it is zero, only the findings that invalidate every answer count.
	Metric metric.Metric
	// High is set if the answer is that the value is high, as with a lower bound or a lead in throughput.
	High bool
	// Behind has the sides that Side is said to beat, and Level those that share its lead. Both are nil for other answers.
	Behind, Level []caveat.Side
}

// Reason says why an answer is withheld. It is zero if the answer is valid.
type Reason struct {
	Finding note.Kind       // the kind of a finding that invalidates the answer
	Bias    outcome.Outcome // the symptoms by which the value looks better than the runs are
}

// Valid reports whether there is no reason to withhold the answer.
func (r Reason) Valid() bool { return r == Reason{} }

// LastingBias reports whether the value has a bias that more requests would not remove.
func (r Reason) LastingBias() bool { return r.Bias&^tooFewRequests != 0 }

// NeedsLongerRuns reports whether the answer is withheld only because the runs had too few requests.
func (r Reason) NeedsLongerRuns() bool {
	return !r.Valid() && !r.LastingBias() && (r.Finding == "" || r.Finding == finding.NeverRan)
}

// Withheld returns the reason why an answer must not be given, if there is one. It depends only on the results, so it is
// the same after they have been stored and read again.
func Withheld(c Claim) Reason {
	why := Reason{Finding: c.invalidatedBy()}
	if !c.High && c.Metric.Name != "" {
		why.Bias = BiasOverSeeds(c.Metric, c.Side.Runs...)
	}
	return why
}

// Against returns the reason why runs that differ only in their seeds do not meet a bound, whatever their values are.
func Against(bound metric.Comparison, runs ...*result.Result) Reason {
	m := bound.Metric
	why := Withheld(Claim{Side: caveat.Side{Runs: runs}, Metric: m, High: bound.Op[0] == '>'})
	// A bound on a share may allow for all the requests that the clients which are shut out would have sent.
	exceeded := func(r *result.Result) bool { return !bound.Holds(r.ShutOutShare(m.Class)) }
	if why.Bias == outcome.ShutOut && m.Unit == metric.Share && !bound.Relative && !slices.ContainsFunc(runs, exceeded) {
		why.Bias = 0
	}
	return why
}

// invalidatedBy returns the kind of the first finding that invalidates the claim, or "".
func (c Claim) invalidatedBy() note.Kind {
	for _, r := range c.Side.Runs {
		if r.MissingRuns() > 0 {
			return finding.Incomplete
		}
		if !c.High && r.PoolsClasses(c.Metric) {
			return finding.PooledClasses
		}
	}
	answers, caveats := finding.AnyValue, caveat.Of(c.Side)
	if c.High && c.Metric.Unit == metric.Rate {
		answers |= finding.HighRate
	}
	if c.Behind != nil {
		answers |= finding.Lead
		caveats = append(caveats, c.Advantages()...)
	}
	if kind := firstAgainst(answers, c.Side.Runs, caveats); kind != "" {
		return kind
	}
	for _, rival := range c.Behind {
		if kind := firstAgainst(finding.Defeat, rival.Runs, caveat.Of(rival)); kind != "" {
			return kind
		}
	}
	return ""
}

// firstAgainst returns the kind of the first note or caveat of a side that invalidates any of the answers, or "".
func firstAgainst(answers finding.Answers, runs []*result.Result, caveats finding.Caveats) note.Kind {
	for _, r := range runs {
		for _, n := range r.NoteDetails {
			if finding.InvalidatedBy(n).Has(answers) {
				return n.Kind
			}
		}
	}
	for _, c := range caveats {
		if c.Invalidates().Has(answers) {
			return c.Kind
		}
	}
	return ""
}

// Advantages returns what a leader has that the sides behind it lack, and that may explain its lead.
func (c Claim) Advantages() finding.Caveats {
	all := slices.Concat([]caveat.Side{c.Side}, c.Level, c.Behind)
	return slices.Concat(caveat.OfLead(c.Side, c.Behind, all), caveat.OfPolicies(c.Side, c.Behind), caveat.OfLatches(c.Side, c.Behind))
}
