package rank

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// Context returns the facts about the comparison on which the severity of its notes depends.
func (c *Comparison) Context() finding.Context {
	return finding.Context{Runs: c.Results, Metric: c.By.Metric(), Swept: c.Swept, ChangesWinner: c.DependsOn}
}

// DependsOn reports whether a winner that the answer names could be another without a departure from a published design.
// That cannot be ruled out if its effect is unknown. An advantage matters if the protocol wins. A handicap matters if it is
// large enough to have cost the protocol the lead.
func (c *Comparison) DependsOn(departure note.Note) bool {
	if departure.Args.Effect == "" {
		return true
	}
	if choice := c.Choice(); choice != nil && !choice.OfValues && choice.Summarizes() && !c.JudgedByFaults() {
		c = choice.Comparison
	}
	for _, conf := range c.Configurations {
		contenders, winners := conf.Contenders(), c.winners(&conf)
		isRival := func(o Variant) bool { _, shared := o.costOf(departure); return !shared }
		changes := func(v Variant) bool {
			switch cost, found := v.costOf(departure); {
			case !found:
				return false
			case departure.Args.Effect == note.Advantage:
				return v.among(winners) && slices.ContainsFunc(contenders, isRival)
			case c.JudgedByFaults(): // Even a small cost can tip a run into collapse.
				return !v.among(winners) && slices.ContainsFunc(winners, isRival)
			default:
				return slices.ContainsFunc(winners, func(o Variant) bool { return isRival(o) && v.reaches(&o, cost) })
			}
		}
		if slices.ContainsFunc(contenders, changes) {
			return true
		}
	}
	return false
}

// winners returns the leaders of a configuration. If faults decide, they are those that recover where others do not.
func (c *Comparison) winners(conf *Configuration) []Variant {
	if !c.JudgedByFaults() {
		return conf.Standing().Leaders
	}
	recovered := slices.DeleteFunc(conf.Contenders(), func(v Variant) bool { return runset.Unrecovered(v.Runs) != nil })
	if len(recovered) == len(conf.Contenders()) {
		return nil
	}
	return recovered
}

// costOf returns the largest share of the latency that a departure costs in any run of v, and whether v has it at all.
func (v *Variant) costOf(departure note.Note) (cost float64, found bool) {
	for _, r := range v.Runs {
		for _, n := range r.NoteDetails {
			if n.Kind == departure.Kind && n.Args.Protocol == departure.Args.Protocol && n.Args.Detail == departure.Args.Detail {
				cost, found = max(cost, n.Args.Share), true
			}
		}
	}
	return cost, found
}

// reaches reports whether the value of v could improve noticeably, and at least to that of o, if its latency fell by a share.
func (v *Variant) reaches(o *Variant, share float64) bool {
	if !v.By.Default() { // A small share of all latency may be most of a tail, or of a class.
		return true
	}
	potential := v.Value.Mean / max(1-share, 1e-9)
	if offered := float64(max(v.Runs[0].Settings().Rate, o.Runs[0].Settings().Rate)); offered > 0 {
		potential = min(potential, max(offered, v.Value.Mean))
	}
	return !Negligible(metric.Rate, potential, v.Value.Mean) && (potential > o.Value.Mean || Negligible(metric.Rate, potential, o.Value.Mean))
}
