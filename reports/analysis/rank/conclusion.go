package rank

import (
	"slices"

	"interleave/reports/result"
)

// Conclusion says which variants lead in one metric, and where. It only groups the standings of the configurations,
// and makes no test of its own, so it agrees with the marks of every table.
type Conclusion struct {
	*Comparison
	Standings []Standing // one for each of Configurations
	// Leads covers exactly the standings that are Decided. It has one entry for each set of leaders, ordered by the
	// lowest values of the swept settings at which they lead.
	Leads []Lead
}

// Lead is a variant, or a group of variants that tie with each other, and the configurations in which it leads.
type Lead struct {
	Leaders   []Variant // as they ran in the first of the standings, in the order of its configuration
	Standings []Standing
}

// Conclude compares results by a metric, and returns the conclusion.
func Conclude(by By, results []*result.Result) *Conclusion {
	return Compare(by, results).Applicable().Conclusion()
}

// Conclusion tests the variants of every configuration.
func (c *Comparison) Conclusion() *Conclusion {
	out := &Conclusion{Comparison: c}
	for i := range c.Configurations {
		out.Standings = append(out.Standings, c.Configurations[i].Standing())
	}
	for _, i := range c.Ascending() {
		if s := out.Standings[i]; s.Outcome == Decided {
			out.addLead(s)
		}
	}
	return out
}

func (c *Conclusion) addLead(s Standing) {
	at := slices.IndexFunc(c.Leads, func(l Lead) bool { return l.IsOf(s.Leaders) })
	if at < 0 {
		leaders := slices.DeleteFunc(slices.Clone(s.Variants), func(v Variant) bool { return !v.among(s.Leaders) })
		at, c.Leads = len(c.Leads), append(c.Leads, Lead{Leaders: leaders})
	}
	c.Leads[at].Standings = append(c.Leads[at].Standings, s)
}

// Contested reports whether any configuration has two variants to compare.
func (c *Conclusion) Contested() bool { return len(c.Having(Uncontested, Unranked)) < len(c.Standings) }

// Having returns the standings that have one of the outcomes.
func (c *Conclusion) Having(outcomes ...Outcome) []Standing {
	return slices.DeleteFunc(slices.Clone(c.Standings), func(s Standing) bool { return !slices.Contains(outcomes, s.Outcome) })
}

// SoleLeads returns the leads of single variants. Tables mark these as best.
func (c *Conclusion) SoleLeads() []Lead {
	return slices.DeleteFunc(slices.Clone(c.Leads), func(l Lead) bool { return len(l.Leaders) > 1 })
}

// SharedLeads returns the leads that several variants share.
func (c *Conclusion) SharedLeads() []Lead {
	return slices.DeleteFunc(slices.Clone(c.Leads), func(l Lead) bool { return len(l.Leaders) == 1 })
}

// PassedOver returns the contenders that are not ranked, but whose value is at least as good as that of the leader of
// their configuration. If there is one, a lead holds only among the ranked contenders.
func (c *Conclusion) PassedOver() (all []Variant) {
	for _, s := range c.Having(Decided) {
		all = append(all, s.passedOver()...)
	}
	return all
}

// passedOver is Conclusion.PassedOver for one configuration. REQUIRES: the outcome is Decided.
func (s Standing) passedOver() (all []Variant) {
	leader := &s.Leaders[0]
	for _, v := range s.Others {
		if !v.Ranked() && !v.Undefined && leader.By.Sign()*v.Value.Mean >= leader.By.Sign()*leader.Value.Mean {
			all = append(all, v)
		}
	}
	return all
}

// IsOf reports whether the leaders are exactly these variants, in any order and from any configuration.
func (l Lead) IsOf(variants []Variant) bool {
	return len(variants) == len(l.Leaders) && !slices.ContainsFunc(variants, func(v Variant) bool { return !v.among(l.Leaders) })
}

// Margin returns the largest difference and the largest factor of the lead. ok is false unless it has a margin in every
// configuration. The factor is 0 unless every margin has one.
func (l Lead) Margin() (largest Margin, ok bool) {
	for i, s := range l.Standings {
		m, ok := s.Margin()
		if !ok {
			return Margin{}, false
		}
		if i == 0 || m.Factor == 0 || largest.Factor > 0 && m.Factor > largest.Factor {
			largest.Factor = m.Factor
		}
		largest.Difference = max(largest.Difference, m.Difference)
	}
	return largest, true
}
