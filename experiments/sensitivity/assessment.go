package sensitivity

import (
	"slices"
	"strings"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/finding"
)

// assessment is what a trial does to one lead.
type assessment struct {
	state     state
	reason    string                // why it is undecided
	untested  bool                  // it is undecided because its runs allow no test
	caveats   finding.Caveats       // of its runs, if they leave it undecided or it had all fresh seeds
	threshold *sensreport.Threshold // of a reversal along a numeric setting
}

type state uint8

const (
	open      state = iota // the screening needs more seeds
	holds                  // which includes a lead that the alternative does not affect
	refused                // by one of the rows, or not tried on this lead
	undecided              // a tie, a lead that does not count, or one that cannot be tested
	candidate              // the screening suggests a reversal
	reversed
)

// inconclusive returns the finding of a comparison in which neither row is shown to lead.
func inconclusive(c *comparison) assessment {
	f := assessment{state: undecided, reason: c.a.Name + " and " + c.b.Name + " do not differ significantly"}
	switch {
	case c.untestable():
		f = undecidedBy(c.test().Caveats)
		f.untested = true
	case overloaded(c.a) && overloaded(c.b):
		f.reason = "neither " + c.a.Name + " nor " + c.b.Name + " makes steady progress"
	case overloaded(c.a):
		f.reason = c.a.Name + " does not make steady progress on every seed"
	}
	return f
}

func undecidedBy(caveats finding.Caveats) assessment {
	var marks []string
	for _, same := range caveats.ByKind() {
		marks = append(marks, finding.Mark(same[0].Kind))
	}
	return assessment{state: undecided, reason: strings.Join(marks, ", "), caveats: caveats}
}

// disqualification returns why the second row of a pair cannot win whatever its lead. c compares the two. Among tied
// rows, a weaker guarantee is no obstacle, because there is no ranking that it would overturn.
func (q *question) disqualification(c *comparison, p pair) finding.Caveats {
	side := func(v *rank.Variant) caveat.Side { return caveat.Side{Name: v.Name, Runs: v.Runs} }
	return slices.DeleteFunc(caveat.AgainstIn(c.b.By.Metric(), side(c.b), side(c.a)), func(x finding.Caveat) bool { return q.isTie(p) && !x.OtherWork() })
}
