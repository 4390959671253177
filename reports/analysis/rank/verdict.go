package rank

import (
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
)

// Verdict reduces a standing to what a cell of a map or of a table can say.
type Verdict string

// The verdicts. The CSV file of a map has these names.
const (
	Won           Verdict = "winner"          // one variant beats all others
	Tied          Verdict = "tie"             // the best value is only negligibly ahead of the next
	TooLittleData Verdict = "too-little-data" // it is further ahead, but not significantly, or it cannot be tested
	Incomparable  Verdict = "not-comparable"  // there are no two valid values, or the best is biased, invalid or from other work
)

// Verdict says whether the configuration has a winner and, if not, whether more data could give it one.
func (s Standing) Verdict() Verdict {
	switch {
	case s.Best() != "":
		return Won
	case s.Outcome == Uncontested, s.Outcome == Unranked, s.Outcome == Unlike, s.Outcome == Withheld:
		return Incomparable
	case s.Tied() != nil:
		return Tied
	case s.Contenders()[0].Bias()&^gate.EndedTooSoon != 0: // More data would have the same bias.
		return Incomparable
	default:
		return TooLittleData
	}
}

// Tied returns the contenders that tie for first place, best first, or nil if there is no such tie.
func (s Standing) Tied() []Variant {
	if s.Outcome != Tie && s.Outcome != Undecided && len(s.Leaders) < 2 {
		return nil
	}
	all := s.Contenders()
	top := all[0]
	if all = slices.DeleteFunc(all, func(v Variant) bool { return !v.Ranked() || top.Differs(&v) }); len(all) < 2 {
		return nil
	}
	return all
}

// IsTied reports whether v is one of the contenders that tie for first place.
func (s Standing) IsTied(v *Variant) bool { return v.among(s.Tied()) }

// Front divides the leaders. If some tie for first place, the others are trailing: further behind, but not significantly.
func (s Standing) Front() (front, trailing []Variant) {
	tied := s.Tied()
	for _, v := range s.Leaders {
		if tied == nil || v.among(tied) {
			front = append(front, v)
		} else {
			trailing = append(trailing, v)
		}
	}
	return front, trailing
}

// ShadeLimits returns the margins from which a lead has the second and the third shade of a map. They are differences
// for a share, and factors for any other metric.
func (by By) ShadeLimits() [2]Margin {
	if by.Metric().Unit == metric.Share {
		return [2]Margin{{Difference: 0.05}, {Difference: 0.2}}
	}
	return [2]Margin{{Factor: 1.3}, {Factor: 2}}
}

// Unopposed reports whether the leaders are the only contenders that can be ranked, so that their lead has no size.
func (s Standing) Unopposed() bool { return s.Outcome == Decided && !s.Others[0].Ranked() }

// Shade grades the size of a lead from 0 to 2, and is 0 if it has none. REQUIRES: the outcome is Decided.
func (s Standing) Shade() (shade int) {
	const rounding = 0.005 // A factor is shown with two decimals, and its shade must agree with that.
	m, bounded := s.Margin()
	for _, limit := range s.Leaders[0].By.ShadeLimits() {
		if bounded && m.Difference >= limit.Difference && (m.Factor+rounding >= limit.Factor || m.Factor == 0) {
			shade++
		}
	}
	return shade
}

// TradeOff returns the index of the configuration that best shows the price of a lead: of those with a winner, the
// one in which rivals win the most other metrics, and then that with the largest margin. ok is false if none has a winner.
func (c *Conclusion) TradeOff(others []*Conclusion) (at int, ok bool) {
	var highest []float64
	for i, s := range c.Standings {
		if s.Best() == "" || s.passedOver() != nil {
			continue
		}
		margin, _ := s.Margin()
		interest := []float64{0, margin.Factor, margin.Difference}
		for _, other := range others {
			if v := other.Standings[i].FairWinner(); v != nil && v.Name != s.Best() {
				interest[0]++
			}
		}
		if slices.Compare(interest, highest) > 0 {
			at, highest = i, interest
		}
	}
	return at, highest != nil
}

// FairWinner returns the variant that beats all others, or nil if there is none, or if a contender that is not ranked has a
// better value.
func (s Standing) FairWinner() *Variant {
	if s.Best() == "" || s.passedOver() != nil {
		return nil
	}
	return &s.Leaders[0]
}
