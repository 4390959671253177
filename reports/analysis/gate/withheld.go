package gate

import (
	"slices"

	"interleave/internal/base/note"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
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

// Reason says why an answer is withheld. It is zero if the answer stands.
type Reason struct {
	Finding string          // the kind of a critical finding: that of a caveat or a note, Incomplete or PooledClasses
	Bias    outcome.Outcome // the symptoms by which the value looks better than the runs are
}

// Incomplete is the kind of the finding that runs of a comparison are missing.
const Incomplete = "incomplete"

// PooledClasses is the kind of the finding that a stored share may hide a rare class; see result.Result.PoolsClasses.
const PooledClasses = "classes-pooled-by-an-earlier-release"

// Stands reports whether there is no reason to withhold the answer.
func (r Reason) Stands() bool { return r == Reason{} }

// LastingBias reports whether the value has a bias that more requests would not remove.
func (r Reason) LastingBias() bool { return r.Bias&^tooFewRequests != 0 }

// NeedsLongerRuns reports whether the answer is withheld only because the runs had too few requests.
func (r Reason) NeedsLongerRuns() bool {
	return !r.Stands() && !r.LastingBias() && (r.Finding == "" || r.Finding == string(caveat.NeverRan))
}

// An extent is the answers that a caveat invalidates. Each includes those before it.
type extent int

const (
	noAnswers  extent = iota
	ownLead           // that the side leads
	ownRate           // that its throughput or goodput is high
	ownAnswers        // all answers about the side
	allAnswers        // also that another side beats it, because it did not run the intended experiment
)

// extents has the kinds that always invalidate an answer.
var extents = map[caveat.Kind]extent{
	caveat.UnequalSettings: ownLead,
	caveat.PhaseChange:     ownLead,
	caveat.ShutOut:         ownRate,
	caveat.Collapsed:       ownRate,
	caveat.NotRecovered:    ownRate,
	caveat.Failed:          ownAnswers,
	caveat.NoFault:         allAnswers,
	caveat.NeverRan:        allAnswers,
	caveat.OwnHotSets:      allAnswers,
}

func extentOf(c caveat.Caveat) extent {
	switch {
	case c.Kind == caveat.MissingClass && c.Group == "":
		return ownAnswers
	case c.Critical && c.Kind == caveat.ClientLimit: // It only makes values worse, so a bound that they meet is valid.
		return ownLead
	case c.Critical:
		return max(extents[c.Kind], ownRate)
	default:
		return extents[c.Kind]
	}
}

// Critical reports whether a caveat invalidates an answer.
func Critical(c caveat.Caveat) bool { return extentOf(c) != noAnswers }

// Withheld returns the reason why an answer must not be given, if there is one. It depends only on the results, so it is
// the same after they have been stored and read again.
func Withheld(c Claim) Reason {
	why := Reason{Finding: c.finding()}
	if !c.High && c.Metric.Name != "" {
		why.Bias = Flatters(c.Metric, c.Side.Runs...)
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

// finding returns the kind of the first finding that invalidates the claim, or "".
func (c Claim) finding() string {
	for _, r := range c.Side.Runs {
		if r.MissingRuns() > 0 {
			return Incomplete
		}
		if !c.High && r.PoolsClasses(c.Metric) {
			return PooledClasses
		}
		if at := slices.IndexFunc(r.NoteDetails, isCritical); at >= 0 {
			return string(r.NoteDetails[at].Kind)
		}
	}
	least, own := ownAnswers, caveat.Of(c.Side)
	isHighRate := c.High && c.Metric.Unit == metric.Rate
	switch {
	case c.Behind != nil:
		least, own = ownLead, append(own, c.Advantages()...)
	case isHighRate:
		least = ownRate
	}
	for _, x := range own {
		// The caveat of an unstable side is critical only if no side is ranked.
		if extentOf(x) >= least || isHighRate && x.Kind == caveat.Unstable {
			return string(x.Kind)
		}
	}
	for _, rival := range c.Behind {
		for _, r := range rival.Runs { // Such a rival ran another workload.
			if _, static := note.Find(r.NoteDetails, note.HotSetStatic); static {
				return string(note.HotSetStatic)
			}
		}
		for _, x := range caveat.Of(rival) {
			if extentOf(x) == allAnswers || x.Kind == caveat.ClientLimit && x.Critical {
				return string(x.Kind)
			}
		}
	}
	return ""
}

// Advantages returns what a leader has that the sides behind it lack, and that may explain its lead.
func (c Claim) Advantages() caveat.List {
	all := slices.Concat([]caveat.Side{c.Side}, c.Level, c.Behind)
	return slices.Concat(caveat.OfLead(c.Side, c.Behind, all), caveat.OfPolicies(c.Side, c.Behind), caveat.OfLatches(c.Side, c.Behind))
}

func isCritical(n note.Note) bool { return note.SeverityOf(n) == note.SeverityCritical }
