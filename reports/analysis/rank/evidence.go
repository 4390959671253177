package rank

import (
	"slices"

	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Too little data is neither a win nor a loss. A variant with too little data stays in the ranking, so that it keeps a
// rival from winning unless that rival is better than anything that more data could show.

// TooShort reports whether v is ranked, but has a run that is too short to tell whether it is stable. Its value then
// has no confidence interval.
func (v *Variant) TooShort() bool { return v.Ranked() && v.State().Has(outcome.TooShort) }

// LacksSamples reports whether v would be a contender, but has a run that is too short to give its percentile or its
// starved share. Its value could then be anything.
func (v *Variant) LacksSamples() bool {
	m := v.By.Metric()
	censored := (m.CountsStarved() || m.CountsLate()) && runset.StarvedUndefined(m.Class, v.Runs...)
	return v.Exclusion() == Undefined && !v.UpperBound() && (m.NeedsHistogram() || censored)
}

// LowerBound reports whether v's value is a peak throughput that a higher load may exceed.
func (v *Variant) LowerBound() bool {
	p := v.Runs[0].Peak
	return v.By.Default() && p != nil && (p.Shape == result.PeakKnee || p.Shape == result.PeakRising)
}

// MayCatchUp reports whether longer runs or a higher load could bring v level with o. It is false if v has enough data.
func (v *Variant) MayCatchUp(o *Variant) bool {
	switch p := v.Runs[0].Peak; {
	case v.TooShort() && !o.farAhead(v):
		return true
	case !v.LowerBound() || !v.Ranked():
		return false
	default:
		return p.Shape == result.PeakRising || o.Value.Mean <= (1+p.Headroom)*v.Value.Mean
	}
}

// farAhead reports whether v's lead is so large that o needs no confidence interval.
func (v *Variant) farAhead(o *Variant) bool {
	return v.By.Default() && v.Value.Mean > clearLead*o.Value.Mean
}

// SeedAdvice returns a note if a single run has no confidence interval for the ranked metric, and otherwise nil.
func (c *Comparison) SeedAdvice() []note.Note {
	single := func(v Variant) bool {
		return len(v.Runs) == 1 && v.Ranked() && !v.Unsteady() && !v.Value.Known() && !v.Runs[0].Faulted()
	}
	if c.By.Default() || !slices.ContainsFunc(c.Configurations, func(conf Configuration) bool { return slices.ContainsFunc(conf.Variants, single) }) {
		return nil
	}
	return []note.Note{finding.Note(finding.NoInterval, note.Args{Subject: c.By.Metric().String(), Changes: note.Changes{}.Set("seed", "1..5")})}
}
