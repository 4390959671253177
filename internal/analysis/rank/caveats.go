package rank

import (
	"slices"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// Caveats returns what keeps the standing, and the values of its variants, from being taken at face value. family is the
// number of configurations among which the tests of classes and zones share their error rate.
func (s Standing) Caveats(family int) caveat.List {
	unbeaten := s.Leaders
	switch s.Outcome {
	case Tie, Undecided:
		unbeaten = s.Others
	case Untested:
		unbeaten = s.Others[:1]
	case Decided, Uncontested, Unranked, Unlike:
	}
	return slices.Concat(caveatsAmong(s.InRankOrder()), hiddenGroups(unbeaten, s.Contenders(), Alpha/float64(family)))
}

func caveatsAmong(variants []Variant) (all caveat.List) {
	for i := range variants {
		v := &variants[i]
		all = append(all, caveat.Of(v.side())...)
		if v.Exclusion() == Undefined {
			all = append(all, caveat.Caveat{Kind: caveat.Undefined, Side: v.PlainName, Metric: v.By.Metric().String()})
		}
		for j := range variants {
			switch o := &variants[j]; {
			case i == j:
			case v.Ranked() && o.competes():
				all = append(all, v.against(o)...)
			default: // v cannot beat o anyway
				all = append(all, slices.DeleteFunc(v.against(o), caveat.Caveat.OtherWork)...)
			}
		}
	}
	return all
}

func (v *Variant) side() caveat.Side { return caveat.Side{Name: v.PlainName, Runs: v.Runs} }

// against is caveat.Against with the rule for totals, which favour the shorter runs if lower is better, and otherwise
// the longer ones.
func (v *Variant) against(o *Variant) caveat.List {
	all, m := caveat.Against(v.side(), o.side()), v.By.Metric()
	if !m.Total {
		return all
	}
	window := func(r *result.Result) float64 { return float64(r.WindowNS) }
	ended := func(r *result.Result) float64 { return float64(r.Requests() - r.Unfinished) }
	x, y := v.Mean(ended), o.Mean(ended)
	if !Negligible(metric.Count, x, y) && !Negligible(metric.Time, v.Mean(window), o.Mean(window)) && v.By.Sign()*(x-y) > 0 {
		all = append(all, caveat.Caveat{Kind: caveat.UnequalLength, Side: v.PlainName, Rival: o.PlainName, Metric: m.String(), Value: x, RivalValue: y})
	}
	return all
}

// OtherWork returns the respect in which v did less work than o, or other work, if there is one. It then cannot beat o,
// and the ratio of their values means nothing.
func (v *Variant) OtherWork(o *Variant) (c caveat.Caveat, found bool) {
	all := v.against(o)
	if at := slices.IndexFunc(all, caveat.Caveat.OtherWork); at >= 0 {
		return all[at], true
	}
	return c, false
}

// Unlike reports whether either variant did other work than the other.
func (v *Variant) Unlike(o *Variant) bool {
	return v.didOtherWork(o) || o.didOtherWork(v)
}

func (v *Variant) didOtherWork(o *Variant) bool {
	return slices.ContainsFunc(v.against(o), caveat.Caveat.OtherWork)
}

// hiddenGroups finds the classes and zones in which a rival beats a variant that is unbeaten in the total. The tests share
// the error rate alpha.
func hiddenGroups(unbeaten, rivals []Variant, alpha float64) (all caveat.List) {
	for _, v := range unbeaten {
		m, groups := v.By.Metric(), runset.Groups(v.Runs[0])
		if m.Class != metric.All || !m.PerClass {
			return nil
		}
		for _, group := range groups {
			own := v.ofGroup(group)
			for _, o := range rivals {
				other := o.ofGroup(group)
				if other.beatsInGroup(own, alpha/float64(len(groups)*len(unbeaten)*len(rivals))) {
					all = append(all, caveat.Caveat{
						Kind: caveat.HiddenGroup, Side: v.PlainName, Rival: o.PlainName, Group: group,
						Metric: m.String(), Value: own.Value.Mean, RivalValue: other.Value.Mean,
					})
				}
			}
		}
	}
	return all
}

func (v Variant) ofGroup(group string) *Variant {
	v.evaluate(v.By.OfClass(group))
	return &v
}

// beatsInGroup is like beats, but ignores a small lead, which does not change how the total reads. A group has no
// confidence interval within a run, and few seeds have little power at a corrected error rate. So a lead also counts if it
// exceeds clearLead on every seed, and rests on enough requests.
func (v *Variant) beatsInGroup(o *Variant, alpha float64) bool {
	const material, fewestRequests, deviations = 1.1, 100, 3
	ahead := func(x, y, factor float64) bool { return v.By.Sign()*(x-y) > 0 && max(x, y) > factor*min(x, y) }
	if !v.Ranked() || !o.Ranked() || !v.Differs(o) || !ahead(v.Value.Mean, o.Value.Mean, material) || v.Unlike(o) {
		return false
	}
	if v.beats(o, alpha) {
		return true
	}
	own, other := v.paired(o)
	for i := range own {
		if !ahead(own[i], other[i], clearLead) {
			return false
		}
	}
	m := v.By.Metric()
	requests := func(r *result.Result) float64 { return float64(r.MeasuredClass(m.Class).Requests()) }
	x, y := v.Mean(requests)*float64(len(own)), o.Mean(requests)*float64(len(own))
	switch {
	case m.Unit == metric.Rate:
		return x >= fewestRequests
	case min(x, y) < fewestRequests:
		return false
	case m.Unit == metric.Share:
		noise := stats.DifferenceError(v.Value.Mean, x, o.Value.Mean, y)
		return v.By.Sign()*(v.Value.Mean-o.Value.Mean) > deviations*noise
	default:
		return true
	}
}
