package rank

import (
	"math"
	"slices"
	"strings"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Caveats returns what keeps the standing, and the values of its variants, from being taken at face value. family is the
// number of configurations among which the tests of classes and zones share their error rate.
func (s Standing) Caveats(family int) finding.Caveats {
	examined := s.Leaders
	switch s.Outcome {
	case Tie, Undecided:
		examined = s.Others
	case Untested, Withheld:
		examined = s.Others[:1]
	case Decided, Uncontested, Unranked, Unlike:
	}
	if s.Outcome != Unlike && len(s.Others) > 0 && s.Others[0].By.Default() { // a zone that is shut out also makes the latency of a loser look too low
		examined = s.Contenders()
	}
	alpha := Alpha / float64(family)
	all := slices.Concat(caveatsAmong(s.InRankOrder()), hiddenGroups(examined, s.Contenders(), alpha), tradeOffs(s.Leaders, s.Others, alpha))
	for i := range examined {
		all = append(all, examined[i].LongerWaits(s.Contenders()...)...)
	}
	for _, c := range s.claims {
		all = append(all, c.Advantages()...)
	}
	all = all.Judged(finding.Context{NoneRanked: s.Outcome == Unranked && family == 1})
	compared := family > 1 || len(s.Variants) > 1
	for _, v := range s.InRankOrder() {
		if compared && len(v.Runs) == 1 && v.faulted() && v.Runs[0].Availability.Backlog != nil {
			all = append(all, finding.Caveat{Kind: finding.OneSeed, Side: v.PlainName, Backlog: v.Runs[0].Availability.Backlog})
		}
	}
	return all
}

func caveatsAmong(variants []Variant) (all finding.Caveats) {
	for i := range variants {
		v := &variants[i]
		own := caveat.Of(v.side())
		if len(own) > 0 && v.Ranked() {
			own = own.Judged(finding.Context{Bias: v.Bias()})
		}
		all = append(all, own...)
		if v.Exclusion() == Undefined {
			all = append(all, finding.Caveat{Kind: finding.Undefined, Side: v.PlainName, Metric: v.By.Metric().String()})
		}
		for j := range variants {
			switch o := &variants[j]; {
			case i == j:
			case v.Ranked() && o.competes():
				all = append(all, v.against(o)...)
			default: // v cannot beat o anyway
				all = append(all, slices.DeleteFunc(v.against(o), finding.Caveat.OtherWork)...)
			}
		}
	}
	return all
}

// Bias returns the symptoms that make v's value look better than its runs are.
func (v *Variant) Bias() outcome.Outcome { return gate.BiasOverSeeds(v.By.Metric(), v.Runs...) }

// claim returns the claim that v has a good value, and beats some others.
func (v *Variant) claim(behind ...Variant) gate.Claim {
	return gate.Claim{Side: v.side(), Metric: v.By.Metric(), High: v.By.Sign() > 0, Behind: sidesOf(behind)}
}

// Supported reports whether the runs support the claim that v's value is good, and better than those of some others.
func (v *Variant) Supported(behind ...Variant) bool { return gate.Withheld(v.claim(behind...)).Valid() }

func (v *Variant) side() caveat.Side { return caveat.Side{Name: v.PlainName, Runs: v.Runs} }

func sidesOf(variants []Variant) (sides []caveat.Side) {
	for i := range variants {
		sides = append(sides, variants[i].side())
	}
	return sides
}

// against is caveat.AgainstIn with the rule for totals, which favour the shorter runs if lower is better, and otherwise
// the longer ones.
func (v *Variant) against(o *Variant) finding.Caveats {
	m := v.By.Metric()
	all := caveat.AgainstIn(m, v.side(), o.side())
	if !m.Total {
		return all
	}
	window := func(r *result.Result) float64 { return float64(r.WindowNS) }
	ended := func(r *result.Result) float64 { return float64(r.Requests() - r.Unfinished) }
	x, y := v.Mean(ended), o.Mean(ended)
	if !Negligible(metric.Count, x, y) && !Negligible(metric.Time, v.Mean(window), o.Mean(window)) && v.By.Sign()*(x-y) > 0 {
		all = append(all, finding.Caveat{Kind: finding.UnequalLength, Side: v.PlainName, Rival: o.PlainName, Metric: m.String(), Value: x, RivalValue: y})
	}
	return all
}

// OtherWork returns the respect in which v did less work than o, or other work, if there is one. It then cannot beat o,
// and the ratio of their values means nothing.
func (v *Variant) OtherWork(o *Variant) (c finding.Caveat, found bool) {
	all := v.against(o)
	if at := slices.IndexFunc(all, finding.Caveat.OtherWork); at >= 0 {
		return all[at], true
	}
	return c, false
}

// Unlike reports whether either variant did other work than the other.
func (v *Variant) Unlike(o *Variant) bool {
	return v.didOtherWork(o) || o.didOtherWork(v)
}

func (v *Variant) didOtherWork(o *Variant) bool {
	return slices.ContainsFunc(v.against(o), finding.Caveat.OtherWork)
}

// hiddenGroups finds the classes and zones in which a rival beats one of the variants by more than the totals suggest.
// The tests share the error rate alpha.
func hiddenGroups(examined, rivals []Variant, alpha float64) (all finding.Caveats) {
	for _, v := range examined {
		m, groups := v.By.Metric(), runset.Groups(v.Runs[0])
		if m.Class != metric.All || !m.PerClass {
			return nil
		}
		each := alpha / float64(len(groups)*len(examined)*len(rivals))
		for _, group := range groups {
			own := v.ofGroup(group)
			for _, o := range rivals {
				other := o.ofGroup(group)
				explained := 1.0
				if behind := o.Value.Mean / v.Value.Mean; m.Unit == metric.Rate && behind > 1 {
					explained = behind * min(behind, clearLead)
				}
				hasOwnTable := strings.HasPrefix(group, metric.PhasePrefix)
				if !hasOwnTable && other.beatsInGroup(own, explained, each) {
					all = append(all, own.behind(other, finding.HiddenGroup, m))
				} else {
					all = append(all, v.hiddenStarvation(&o, group, each)...)
				}
			}
		}
	}
	return all
}

// fewestRequests is the size from which the latencies of a group can be compared without a confidence interval.
const fewestRequests = 100

// hiddenStarvation returns a caveat if v does not lose to o, but starves far more of a rare group. A dozen requests say
// little about a percentile, but can show a large difference between two shares.
func (v *Variant) hiddenStarvation(o *Variant, group string, alpha float64) finding.Caveats {
	const materialShare, fewestVictims = 0.05, 5
	own, other := NewVariant(v.PlainName, ByStarved.OfClass(group), v.Runs), NewVariant(o.PlainName, ByStarved.OfClass(group), o.Runs)
	p, q := own.Value.Mean, other.Value.Mean
	if p < max(clearLead*q, q+materialShare) || !own.Ranked() || !other.Ranked() {
		return nil
	}
	x, y := own.requests(), other.requests()
	overall := ByMetric(result.StarvedOverallMetric.Metric)
	rare := min(x, y) < fewestRequests || !NewVariant("", overall, v.Runs).Differs(NewVariant("", overall, o.Runs))
	significant := p*x >= fewestVictims && y > 0 && stats.StudentAbove((p-q)/stats.DifferenceError(p, x, q, y), int(x+y)-2) < alpha
	if !rare || !significant || o.beats(v, Alpha) || v.Unlike(o) || runset.MixedRules(slices.Concat(v.Runs, o.Runs)) {
		return nil
	}
	return finding.Caveats{own.behind(other, finding.HiddenGroup, ByStarved.Metric())}
}

// requests returns the number of requests, over all seeds, on which v's value rests.
func (v *Variant) requests() float64 { return float64(runset.RequestsOf(v.By.Metric(), v.Runs)) }

// LongerWaits returns a trade-off for each rival that has more victims than v by their metric, but much shorter waits.
func (v *Variant) LongerWaits(rivals ...Variant) (all finding.Caveats) {
	for _, o := range rivals {
		if v.Value.Mean < o.Value.Mean && v.Differs(&o) && v.Ranked() && o.Ranked() {
			all = append(all, caveat.OfVictims(v.By.Metric(), v.side(), o.side())...)
		}
	}
	return all
}

// tradeOffs finds the classes or zones that pay for a lead in the metric of another. The tests share the error rate alpha.
func tradeOffs(leaders, rivals []Variant, alpha float64) (all finding.Caveats) {
	for _, v := range leaders {
		m := v.By.Metric()
		favoured := v.Runs[0].MeasuredClass(m.Class)
		if m.Class == metric.All || !m.PerClass || favoured == nil {
			return nil
		}
		kindOf := func(group string) [2]bool {
			return [2]bool{strings.HasPrefix(group, metric.ZonePrefix), strings.HasPrefix(group, metric.PhasePrefix)}
		}
		groups := slices.DeleteFunc(runset.Groups(v.Runs[0]), func(g string) bool { return g == favoured.Name || kindOf(g) != kindOf(favoured.Name) })
		costs := []By{v.By.OfClass(metric.All)}
		if v.side().Dedicated() && !costs[0].Default() { // without dedicated clients, all classes have a fixed share of the throughput
			costs = []By{ByThroughput, costs[0]}
		}
		each := alpha / float64(len(leaders)*len(rivals)*len(groups)*len(costs))
		for _, group := range groups {
			for _, o := range rivals {
				for _, by := range costs {
					own, other := NewVariant(v.PlainName, by.OfClass(group), v.Runs), NewVariant(o.PlainName, by.OfClass(group), o.Runs)
					if other.beatsInGroup(own, 1, each) && other.Supported() {
						all = append(all, own.behind(other, finding.TradeOff, by.Metric()))
						break
					}
				}
			}
		}
	}
	return all
}

// behind returns the caveat that v is worse than o in the group by which both are ranked. m is their metric in all requests.
func (v *Variant) behind(o *Variant, kind note.Kind, m metric.Metric) finding.Caveat {
	return finding.Caveat{
		Kind: kind, Side: v.PlainName, Rival: o.PlainName, Group: v.By.Metric().Class,
		Metric: m.String(), Value: v.Value.Mean, RivalValue: o.Value.Mean,
	}
}

func (v Variant) ofGroup(group string) *Variant {
	v.evaluate(v.By.OfClass(group))
	return &v
}

// beatsInGroup is like beats, but ignores a lead that is hardly above the factor that the totals explain. A group has no
// confidence interval within a run, and few seeds have little power at a corrected error rate. So a lead also counts if it
// is far beyond the sampling error of the requests and, unless it is in throughput, exceeds clearLead on every seed.
func (v *Variant) beatsInGroup(o *Variant, explained, alpha float64) bool {
	const material, deviations = 1.1, 3
	ahead := func(x, y, factor float64) bool { return v.By.Sign()*(x-y) > 0 && max(x, y) > factor*min(x, y) }
	if !v.Ranked() || !o.Ranked() || !v.Differs(o) || !ahead(v.Value.Mean, o.Value.Mean, material*explained) || v.Unlike(o) {
		return false
	}
	if v.beats(o, alpha) {
		return true
	}
	m := v.By.Metric()
	x, y := v.requests(), o.requests()
	if m.Unit == metric.Rate {
		const overdispersion = 2 // of commits under contention, relative to the deviation of a Poisson count
		noise := math.Sqrt(v.Value.Mean*v.Value.Mean/max(x, 1) + o.Value.Mean*o.Value.Mean/max(y, 1))
		return v.Value.Mean-o.Value.Mean > deviations*overdispersion*noise
	}
	own, other := v.paired(o)
	for i := range own {
		if !ahead(own[i], other[i], clearLead) {
			return false
		}
	}
	return min(x, y) >= fewestRequests &&
		(m.Unit != metric.Share || math.Abs(v.Value.Mean-o.Value.Mean) > deviations*stats.DifferenceError(v.Value.Mean, x, o.Value.Mean, y))
}
