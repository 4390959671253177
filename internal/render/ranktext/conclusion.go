package ranktext

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/units"
	"interleave/internal/base/webcore"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// maxDetailed is the maximum number of leads of one kind, or of groups of excluded variants, that are stated in full. Beyond that,
// sole leads lose their margins, and the others are merged into one statement.
const maxDetailed = 2

// Conclusion puts a conclusion into words, as in "Timestamp ordering has the highest throughput from theta 0.6 on, by up
// to 1.4×. Up to 0.3 the protocols tie." The first sentence states every lead that a table marks as best. It returns nil
// if no run has finished.
func (w Wording) Conclusion(c *rank.Conclusion) []Sentence {
	if len(c.Standings) == 0 {
		return nil
	}
	t := w.text(c)
	var all []Sentence
	if c.Contested() {
		all = slices.Concat(t.soleLeads(), t.sharedLeads(), t.ties(), t.unlike(), t.untested())
	} else {
		all = t.uncontested()
	}
	all = slices.Concat(all, t.exclusions(), t.weaker(), t.isolation())
	all[0] = t.opened(all[0])
	for i := range all {
		all[i] = all[i].capitalized().add(".")
	}
	return all
}

// opening returns the conditions under which conclusions about the same results hold, or "".
func (w Wording) opening(conclusions []*rank.Conclusion) string {
	conditions := []string{w.Context}
	if load, _ := conclusions[0].Shared("clients"); load == result.PeakLoad {
		conditions = append(conditions, "at peak load"+prefixed(" with ", peakCondition(conclusions[0].Results)))
	}
	conditions = append(conditions, field(conclusions))
	return strings.Join(strings.Fields(strings.Join(conditions, " ")), " ")
}

// peakCondition returns the condition that the peaks of all results had to meet, or "".
func peakCondition(results []*result.Result) string {
	differs := func(r *result.Result) bool { return r.Peak == nil || r.Peak.SubjectTo != results[0].Peak.SubjectTo }
	if slices.ContainsFunc(results, differs) {
		return ""
	}
	return results[0].Peak.SubjectTo
}

// field says who competes, as in "among serializable protocols", if a table has values that the conclusions disregard.
func field(conclusions []*rank.Conclusion) string {
	var passedOver []rank.Variant
	for _, c := range conclusions {
		passedOver = append(passedOver, c.PassedOver()...)
	}
	restriction := ""
	if slices.ContainsFunc(passedOver, func(v rank.Variant) bool { return v.Exclusion() != rank.Collapsed }) {
		restriction = " that can be ranked"
	} else if passedOver != nil {
		restriction = " that sustain the load"
	}
	levels := isolationOf(conclusions[0])
	switch outsiders := levels.outsiders && conclusions[0].Contested(); {
	case outsiders && !levels.weaker:
		return "among serializable protocols" + restriction
	case outsiders && !levels.serializable:
		return "among protocols with isolation" + restriction
	default:
		return prefixed("among protocols", restriction)
	}
}

// conclusionText makes the sentences of one conclusion, without their capital letters and full stops. They must be
// made in the order in which they are shown, because only the first names the swept setting.
type conclusionText struct {
	*rank.Conclusion
	wording Wording
	places  places
	opening string // precedes the first sentence
}

// text starts a text about the first of the conclusions, under the conditions of all of them.
func (w Wording) text(conclusions ...*rank.Conclusion) *conclusionText {
	first := conclusions[0]
	return &conclusionText{first, w, places{Comparison: first.Comparison, wording: w}, w.opening(conclusions)}
}

func (t *conclusionText) opened(first Sentence) Sentence {
	if t.opening == "" {
		return first
	}
	return append(plain(t.opening+", "), first...)
}

func (t *conclusionText) soleLeads() []Sentence {
	leads := t.SoleLeads()
	var clauses []Sentence
	for i, l := range leads {
		clause := t.wording.names(l.Leaders)
		if i == 0 {
			clause = clause.add(" has the " + Superlative(t.By))
			if !webcore.Enabled && t.opening == "" && t.Swept != nil && t.Optima() != nil {
				clause = clause.add(" of the " + t.rivals()) // or "highest at mpl 8" would read as its best value
			}
		}
		clause = clause.add(t.places.where(l.Standings))
		switch margin := largestMarginText(l); {
		case len(t.Standings) == 1:
			clause = clause.add(": " + formatInSentence(t.By, l.Leaders[0].Value.Mean) + prefixed(", a lead of ", margin))
		case len(leads) == 1:
			clause = clause.add(prefixed(", by ", margin))
		case len(leads) <= maxDetailed && margin != "":
			clause = clause.add(" (by " + margin + ")")
		}
		clauses = append(clauses, clause)
	}
	if clauses == nil {
		return nil
	}
	return []Sentence{joinClauses(clauses)}
}

func prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

// largestMarginText is like marginText, but begins with "up to" if the lead has several margins.
func largestMarginText(l rank.Lead) string {
	if len(l.Standings) > 1 {
		return prefixed("up to ", marginText(l))
	}
	return marginText(l)
}

// marginText formats the largest margin of a lead over the runner-up, or returns "" if it has none.
func marginText(l rank.Lead) string {
	const smallFactor, largeFactor = 1.1, 9.95
	switch m, ok := l.Margin(); {
	case !ok:
		return ""
	case l.Leaders[0].By.Metric().Unit == metric.Share:
		return prose.Unbroken(units.Points(m.Difference))
	case m.Factor == 0:
		return ""
	case m.Factor < smallFactor:
		return strconv.FormatFloat(100*(m.Factor-1), 'f', 0, 64) + "%"
	case m.Factor < largeFactor:
		return strconv.FormatFloat(m.Factor, 'f', 1, 64) + "×"
	default:
		return units.Count(uint64(math.Round(m.Factor))) + "×"
	}
}

func (t *conclusionText) sharedLeads() (all []Sentence) {
	leads, sole := t.SharedLeads(), t.SoleLeads()
	state := func(who Sentence, standings []rank.Standing) {
		if len(sole) == 0 && all == nil {
			all = append(all, who.add(" share the lead in "+t.By.Metric().Title()+t.places.where(standings)))
		} else {
			all = append(all, t.at(standings, who.add(" share the lead")))
		}
	}
	if len(leads) > maxDetailed {
		state(plain("several "+t.rivals()), standingsOf(leads))
		return all
	}
	for _, l := range leads {
		switch {
		case len(leads) == 1 && len(sole) == 2 && l.IsOf(slices.Concat(sole[0].Leaders, sole[1].Leaders)):
			state(plain("the two"), l.Standings)
		case len(l.Leaders) > prose.MaxListed:
			state(plain("the top "+strconv.Itoa(len(l.Leaders))+" "+t.rivals()), l.Standings)
		default:
			state(t.wording.names(l.Leaders), l.Standings)
		}
	}
	return all
}

func standingsOf(leads []rank.Lead) (all []rank.Standing) {
	for _, l := range leads {
		all = append(all, l.Standings...)
	}
	return all
}

// at adds the place where a clause holds, unless it holds everywhere. The place comes first, unless the opening does.
func (t *conclusionText) at(standings []rank.Standing, clause Sentence) Sentence {
	switch {
	case len(standings) == len(t.Standings):
		return clause
	case t.opening != "" && !t.places.used:
		return clause.add(t.places.where(standings))
	default:
		return append(plain(strings.TrimSpace(t.places.where(standings))+", "), clause...)
	}
}

// rival returns the noun for what is compared.
func (t *conclusionText) rival() string {
	if _, one := t.Shared("protocol"); one {
		return "variant"
	}
	return "protocol"
}

func (t *conclusionText) rivals() string { return t.rival() + "s" }

// absences says what a value of 0 means, for the metrics in which it is common.
var absences = map[rank.By]string{rank.ByAbortRate: "no attempt aborts", rank.ByStarved: "no request starves", rank.ByWorstClass: "no request starves"}

func (t *conclusionText) ties() []Sentence {
	level, about := t.Having(rank.Tie, rank.Undecided), ""
	if len(t.Leads) == 0 {
		about = " in " + t.By.Metric().Title()
	}
	occurs := func(s rank.Standing) bool {
		return slices.ContainsFunc(s.Variants, func(v rank.Variant) bool { return v.Undefined || v.Value.Mean != 0 })
	}
	switch {
	case len(level) == 0:
		return nil
	case len(t.Having(rank.Undecided)) > 0:
		return []Sentence{t.at(level, plain("no lead"+about+" is significant"))}
	case absences[t.By] != "" && !slices.ContainsFunc(level, occurs):
		return []Sentence{t.at(level, plain(absences[t.By]))}
	case len(t.Leads) == 0 && isolationOf(t.Conclusion).outsiders: // the opening has named the protocols
		return []Sentence{t.at(level, plain("differences"+about+" are negligible"))}
	default:
		return []Sentence{t.at(level, plain("the "+t.rivals()+" tie"+about))}
	}
}

func (t *conclusionText) unlike() []Sentence {
	unlike := t.Having(rank.Unlike)
	if len(unlike) == 0 {
		return nil
	}
	return []Sentence{t.at(unlike, plain("there is no winner in "+t.By.Metric().Title())).add(", because the " + t.rivals() + " did different work")}
}

func (t *conclusionText) untested() []Sentence {
	untested := t.Having(rank.Untested)
	if len(untested) == 0 {
		return nil
	}
	return []Sentence{t.at(untested, plain("differences in "+t.By.Metric().Title()+" are untested")).add(": " + whyUntested(untested))}
}

// whyUntested returns the most specific reason that holds for all the standings.
func whyUntested(standings []rank.Standing) string {
	everywhere := func(holds func(*rank.Variant) bool) bool {
		return !slices.ContainsFunc(standings, func(s rank.Standing) bool {
			return !slices.ContainsFunc(s.Others, func(v rank.Variant) bool { return (v.Ranked() || v.LacksSamples()) && holds(&v) })
		})
	}
	switch {
	case everywhere(func(v *rank.Variant) bool { return v.TooShort() || v.LacksSamples() }):
		return "the runs are too short"
	case everywhere(func(v *rank.Variant) bool { return v.Unsteady() && !v.Value.Known() }):
		return "a run is not in steady state"
	case everywhere(func(v *rank.Variant) bool { return !v.Value.Known() }):
		return "a confidence interval is missing"
	case everywhere((*rank.Variant).LowerBound):
		return "a peak is only a lower bound"
	default:
		return "there is too little data"
	}
}

// uncontested gives the range of the values of the only contender. It returns nil if no value is valid.
func (t *conclusionText) uncontested() []Sentence {
	var values []rank.Variant
	for _, s := range t.Having(rank.Uncontested) {
		values = append(values, s.Others[0])
		if s.Others[0].Name != values[0].Name || len(s.Others) > 1 && s.Others[1].UpperBound() {
			return []Sentence{plain("no two of these " + t.rivals() + " can be ranked against each other")}
		}
	}
	if values == nil {
		return nil
	}
	byValue := func(x, y rank.Variant) int { return cmp.Compare(x.Value.Mean, y.Value.Mean) }
	text := func(v rank.Variant) string {
		return marked(&v, formatInSentence(t.By, v.Value.Mean))
	}
	subject := append(plain("the "+t.By.Metric().Title()+" under "), t.wording.name(&values[0])...)
	least, most := text(slices.MinFunc(values, byValue)), text(slices.MaxFunc(values, byValue))
	if least == most {
		return []Sentence{subject.add(" is " + least)}
	}
	return []Sentence{subject.add(" ranges from " + least + " to " + most)}
}

// exclusionVerbs says why one variant is not ranked, and why several are not.
var exclusionVerbs = []struct {
	reason    rank.Exclusion
	one, many string
}{
	{rank.Collapsed, "does not sustain the load", "do not sustain the load"},
	{rank.NoPeak, "has no peak", "have no peak"},
	{rank.Undefined, "has an undefined value", "have undefined values"},
	{rank.Failed, "has a failed run", "have failed runs"},
}

// exclusions says which contenders are not ranked, where and why.
func (t *conclusionText) exclusions() (all []Sentence) {
	for _, e := range exclusionVerbs {
		excluded := t.Excluded(e.reason)
		if len(excluded) > maxDetailed {
			var variants []rank.Variant
			for _, x := range excluded {
				variants = append(variants, x.Variants...)
			}
			all = append(all, t.at(t.Excluding(e.reason, variants...), plain("at least one "+t.rival()+" "+e.one)))
			continue
		}
		var clauses []Sentence
		for _, x := range excluded {
			who, verb := t.wording.names(x.Variants), e.one
			if len(x.Variants) > 1 {
				verb = e.many
			}
			if len(x.Variants) > prose.MaxListed {
				who = plain(strconv.Itoa(len(x.Variants)) + " " + t.rivals())
			}
			if clauses == nil {
				who = who.add(" " + verb)
			}
			clauses = append(clauses, who.add(t.places.where(x.Standings)))
		}
		if clauses != nil {
			all = append(all, joinClauses(clauses))
		}
	}
	return all
}

// isolationLevels says what the contenders of a conclusion guarantee.
type isolationLevels struct {
	serializable, weaker bool // those of some configuration are serializable, or weaker
	outsiders            bool // some variant is no contender, because it guarantees less
	several              bool // some configuration has several variants
}

func isolationOf(c *rank.Conclusion) (l isolationLevels) {
	for _, s := range c.Standings {
		contenders := s.Contenders()
		l.serializable = l.serializable || contenders[0].Serializable()
		l.weaker = l.weaker || !contenders[0].Serializable()
		l.outsiders = l.outsiders || len(contenders) < len(s.Variants)
		l.several = l.several || len(s.Variants) > 1
	}
	return l
}

// isolation says what the opening of the first sentence leaves unsaid about isolation levels.
func (t *conclusionText) isolation() []Sentence {
	switch l := isolationOf(t.Conclusion); {
	case l.several && !l.serializable:
		return []Sentence{plain("all of these " + t.rivals() + " are weaker than serializable")}
	case l.outsiders && l.weaker:
		return []Sentence{plain("weaker " + t.rivals() + " are ranked only where none is serializable")}
	case l.outsiders && !t.Contested() && t.Weaker() == nil:
		return []Sentence{plain("runs without isolation are not ranked")}
	default:
		return nil
	}
}
