package ranktext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// maxLeaders is the maximum number of leaders that a sentence about a sweep names.
const maxLeaders = 3

// Headline returns the one sentence that answers a comparison, or nil if no run has finished. The marks of a table have
// the rest. If settings that one can choose are swept, it is about their best values. If there is no
// leader, it adds the first of the other metrics that has one. The starvation of a class matters even beside a leader.
func Headline(c *rank.Conclusion, others ...rank.By) []string {
	if len(c.Standings) == 0 {
		return nil
	}
	w, condition, ending := besideTable, "", "."
	if choice := c.Choice(); choice != nil && choice.Summarizes() {
		c, condition = choice.Conclusion(), AtBestValues(choice)
		if choice.OfValues {
			condition, w.ofValues = "under "+label.ProtocolName(c.Results[0].Settings().ProtocolLabel), true
		}
		atEdge := func(s rank.Standing) bool {
			o := choice.OptimumOf(&s.Leaders[0])
			return o != nil && o.MayLieBeyond()
		}
		// A row that loses may be the one whose optimum the sweep has missed.
		rowAtEdge := !w.ofValues && choice.AtEdges() != nil
		if rowAtEdge || w.ofValues && slices.ContainsFunc(c.Having(rank.Decided), atEdge) {
			ending = "; a better value may lie beyond the range."
		}
	}
	t := w.text(c)
	t.opening = strings.Trim(t.opening+", "+condition, ", ")
	exception := t.exception()
	line := t.opened(t.outcome()).add(exception).capitalized()
	for _, by := range others {
		needed := c.Leads == nil && exception == "" || by == rank.ByStarved && c.Results[0].HasClasses() && len(c.Standings) == 1
		if !needed || by == c.By {
			continue
		}
		other := c.Under(by).Conclusion()
		if l := other.Leads; len(l) == 1 && len(l[0].Leaders) < maxLeaders && other.PassedOver() == nil {
			line = append(line.add("; "), w.text(other).outcome()...)
			break
		}
	}
	return []string{line.String() + ending}
}

// Winners is like Headline, but says who wins in each of the configurations even if one can choose among them.
func Winners(c *rank.Conclusion) string {
	t := Wording{asRows: true}.text(c)
	return t.opened(t.outcome()).capitalized().String() + "."
}

// opening returns the conditions under which conclusions about the same results hold, or "".
func (w Wording) opening(conclusions []*rank.Conclusion) string {
	conditions := []string{w.Context}
	if load, _ := conclusions[0].Shared("clients"); load == result.PeakLoad {
		conditions = append(conditions, "at peak load"+prefixed(" with ", peakCondition(conclusions[0].Results)))
	}
	if !w.ofValues {
		conditions = append(conditions, field(conclusions))
	} else if conclusions[0].PassedOver() != nil {
		conditions = append(conditions, "among the values that can be ranked")
	}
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

// conclusionText makes the sentence of one conclusion, without its capital letter and full stop.
type conclusionText struct {
	*rank.Conclusion
	wording Wording
	opening string // precedes the sentence
}

// text starts a text about the first of the conclusions, under the conditions of all of them.
func (w Wording) text(conclusions ...*rank.Conclusion) *conclusionText {
	return &conclusionText{conclusions[0], w, w.opening(conclusions)}
}

func (t *conclusionText) opened(first Sentence) Sentence {
	if t.opening == "" {
		return first
	}
	return append(plain(t.opening+", "), first...)
}

// outcome states the most decisive outcome that any configuration has.
func (t *conclusionText) outcome() Sentence {
	title := t.By.Metric().Title()
	withheld, unlike, untested := t.Having(rank.Withheld), t.Having(rank.Unlike), t.Having(rank.Untested)
	switch {
	case len(t.SoleLeads()) > 0:
		return t.soleLeads()
	case len(t.Leads) > 0:
		return t.sharedLeads().add(t.inconclusiveClause())
	case len(withheld) > 0:
		return plain("there is no winner in " + title + t.where(withheld) + invalidatedBy(withheld[0]))
	case len(unlike) > 0:
		return plain("there is no winner in " + title + t.where(unlike) + ", because the " + t.rivals() + " did different work")
	case len(untested) > 0:
		return plain("there is too little data to compare the " + title + t.where(untested) + prefixed(": ", whyUntested(untested)))
	case t.Contested():
		return t.ties()
	default:
		return t.uncontested()
	}
}

// invalidatedBy returns the clause that names the finding by which a standing is withheld.
func invalidatedBy(s rank.Standing) string {
	return ", because the comparison is not valid (" + finding.Mark(s.Finding) + ")"
}

// exception returns a clause on the configurations in which the outcome would mislead, or "": those in which the sole
// leaders lose, or else those in which nothing is ranked.
func (t *conclusionText) exception() string {
	sole, unranked := t.SoleLeads(), t.Having(rank.Unranked)
	lost := slices.DeleteFunc(t.Having(rank.Decided), func(s rank.Standing) bool {
		return slices.ContainsFunc(sole, func(l rank.Lead) bool { return s.Best() != "" || s.Mark(&l.Leaders[0]) == rank.MarkShared })
	})
	switch {
	case len(sole) > 0 && len(lost) > 0 && len(t.Swept) < 2: // A map names them in their cells.
		return "; others share the lead" + t.where(lost)
	case len(unranked) > 0 && t.Contested():
		return "; each " + exclusionVerb(unranked) + t.where(unranked)
	default:
		return ""
	}
}

func (t *conclusionText) unlessEverywhere(standings []rank.Standing) string {
	if len(standings) == len(t.Standings) {
		return ""
	}
	return t.where(standings)
}

// where says in which configurations a statement holds, as in " for theta 0.6 to 1.2". It counts them unless they are
// a range of the swept settings or, in a map, lie mainly in one. It returns "" if nothing is swept.
func (t *conclusionText) where(standings []rank.Standing) string {
	switch {
	case len(t.Standings) == 1:
		return ""
	case len(standings) == len(t.Standings):
		return " in every configuration"
	}
	region, counted := t.Region(standings, len(t.SoleLeads()) > 1), " in "+prose.OfAll(len(standings), len(t.Standings), "configurations")
	var boxes []string
	worded, isMap := true, len(t.Swept) > 1
	for _, box := range region.Boxes {
		var spans []string
		for _, values := range box {
			spans = append(spans, t.span(values))
		}
		if worded = worded && spans != nil && !slices.Contains(spans, ""); worded {
			boxes = append(boxes, " for "+spans[0]+prefixed(" with ", prose.JoinAnd(spans[1:])))
		}
	}
	switch {
	case worded && region.Exact:
		return strings.Join(boxes, " and")
	case len(standings) == 1:
		return " for " + Title(standings[0].Configuration)
	case worded && region.Most && isMap:
		return " mainly" + strings.Join(boxes, " and")
	case isMap && 2*len(standings) <= len(t.Standings):
		return counted + " (such as " + shortTitle(t.Comparison, standings[len(standings)-1].Configuration) + ")"
	default:
		return counted
	}
}

// span names adjacent values of a setting, or returns "" if they have no short name.
func (t *conclusionText) span(values []dimension.Value) string {
	_, oneDistribution := t.Shared("distribution")
	switch first := values[0]; {
	case len(values) == 1 && (!first.Zipfian() || !oneDistribution):
		return cmp.Or(PointTitle(values), "no "+first.Dimension().Name())
	case len(dimension.Scales(values)) == 1 && (first.Dimension() != dimension.Keys || first.Zipfian() && onlyZipfianSkew(t.Comparison)):
		ends := slices.Compact([]string{first.Tick(), values[len(values)-1].Tick()})
		return dimension.Axis{Dimension: first.Dimension()}.Name() + " " + strings.Join(ends, " to ")
	default:
		return ""
	}
}

func (t *conclusionText) soleLeads() Sentence {
	leads := t.SoleLeads()
	first := leads[0]
	clauses := []Sentence{t.wording.names(first.Leaders).add(" has the " + Superlative(t.By) + t.where(first.Standings))}
	switch margin := largestMarginText(first); {
	case len(t.Standings) == 1:
		return clauses[0].add(": " + formatInSentence(t.By, first.Leaders[0].Value.Mean) + prefixed(", a lead of ", margin))
	case len(leads) == 1:
		return clauses[0].add(prefixed(", by ", margin))
	case len(leads) > maxLeaders:
		most := slices.MaxFunc(leads, func(x, y rank.Lead) int { return len(x.Standings) - len(y.Standings) })
		line := plain("the " + t.rival() + " with the " + Superlative(t.By) + " depends on the settings; ")
		return append(line, t.wording.names(most.Leaders).add(" has it"+t.where(most.Standings))...)
	}
	for _, l := range leads[1:] {
		clauses = append(clauses, t.wording.names(l.Leaders).add(t.where(l.Standings)))
	}
	return joinClauses(clauses)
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
	m, ok := l.Margin()
	if !ok {
		return ""
	}
	return formatMargin(l.Leaders[0].By, m)
}

func formatMargin(by rank.By, m rank.Margin) string {
	switch {
	case by.Metric().Unit == metric.Share:
		return prose.Unbroken(units.Points(m.Difference))
	case m.Factor == 0:
		return ""
	default:
		return units.Factor(m.Factor)
	}
}

// sharedLeads names the variants that take part in every lead. REQUIRES: there is a lead, and all are shared.
func (t *conclusionText) sharedLeads() Sentence {
	decided := t.Having(rank.Decided)
	always := slices.DeleteFunc(slices.Clone(t.Leads[0].Leaders), func(v rank.Variant) bool {
		return slices.ContainsFunc(decided, func(s rank.Standing) bool { return s.Mark(&v) != rank.MarkShared })
	})
	predicate := " share the lead in " + t.By.Metric().Title() + t.where(decided)
	switch {
	case len(t.Leads) == 1 && len(always) > prose.MaxListed:
		return plain("the top " + strconv.Itoa(len(always)) + " " + t.rivals() + predicate)
	case len(t.Leads) == 1:
		return t.wording.names(always).add(predicate)
	case len(always) < 2 || len(always) > prose.MaxListed:
		return plain("several " + t.rivals() + predicate)
	default:
		return t.wording.names(always).add(predicate + ", at times with others")
	}
}

// inconclusiveClause returns a clause for shared leads that are no ties, which a table does not mark and a map hatches.
func (t *conclusionText) inconclusiveClause() string {
	decided := t.Having(rank.Decided)
	switch len(withTooLittleData(decided)) {
	case 0:
		return ""
	case len(decided):
		return ", but there is too little data to separate them"
	default:
		return ", but in places there is too little data to separate them"
	}
}

func withTooLittleData(standings []rank.Standing) []rank.Standing {
	return slices.DeleteFunc(slices.Clone(standings), func(s rank.Standing) bool { return s.Verdict() != rank.TooLittleData })
}

// rival returns the noun for what is compared.
func (t *conclusionText) rival() string {
	if t.wording.ofValues {
		return "value"
	}
	if _, one := t.Shared("protocol"); one {
		return "variant"
	}
	return "protocol"
}

func (t *conclusionText) rivals() string { return t.rival() + "s" }

// absences says what a value of 0 means, for the metrics in which it is common.
var absences = map[rank.By]string{rank.ByAbortRate: "no attempt aborts", rank.ByStarved: "no request starves"}

func (t *conclusionText) ties() Sentence {
	level, about := t.Having(rank.Tie, rank.Undecided), " in "+t.By.Metric().Title()
	open := withTooLittleData(level)
	occurs := func(s rank.Standing) bool {
		return slices.ContainsFunc(s.Variants, func(v rank.Variant) bool { return v.Undefined || v.Value.Mean != 0 })
	}
	switch {
	case len(t.Swept) > 1 && len(open) > 0:
		return plain("no lead" + about + " is significant; there is too little data" + t.where(open))
	case len(t.Having(rank.Undecided)) > 0:
		return plain("no lead" + about + " is significant" + t.unlessEverywhere(level))
	case absences[t.By] != "" && !slices.ContainsFunc(level, occurs):
		if len(level) > 1 && len(level) == len(t.Standings) {
			return plain(absences[t.By] + " in any configuration")
		}
		return plain(absences[t.By] + t.where(level))
	case isolationOf(t.Conclusion).outsiders: // the opening has named the protocols
		return plain("differences" + about + " are negligible" + t.where(level))
	default:
		return plain("the " + t.rivals() + " tie" + about + t.where(level))
	}
}

// whyUntested returns the most specific reason that holds for all the standings, or "".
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
	case everywhere(func(v *rank.Variant) bool { return v.Bias() != 0 }):
		return "the best value looks better than its runs are"
	default:
		return ""
	}
}

// uncontested gives the range of the values of the only contender, unless it can be contrasted with a weaker variant.
func (t *conclusionText) uncontested() Sentence {
	var values []rank.Variant
	for _, s := range t.Having(rank.Uncontested) {
		values = append(values, s.Others[0])
		if s.Others[0].Name != values[0].Name || len(s.Others) > 1 && s.Others[1].UpperBound() {
			return plain("no two of these " + t.rivals() + " can be ranked against each other")
		}
	}
	if values == nil {
		return t.unranked()
	}
	if contrast := t.contrast(&values[0]); contrast != nil {
		return contrast
	}
	byValue := func(x, y rank.Variant) int { return cmp.Compare(x.Value.Mean, y.Value.Mean) }
	text := func(v rank.Variant) string {
		return marked(&v, formatInSentence(t.By, v.Value.Mean))
	}
	subject := append(plain("the "+t.By.Metric().Title()+" under "), t.wording.name(&values[0])...)
	least, most := text(slices.MinFunc(values, byValue)), text(slices.MaxFunc(values, byValue))
	where := t.unlessEverywhere(t.Having(rank.Uncontested)) + prefixed("; elsewhere it ", exclusionVerb(t.Having(rank.Unranked)))
	if least == most {
		return subject.add(" is " + least + where)
	}
	return subject.add(" ranges from " + least + " to " + most + where)
}

// unranked says why no contender has a valid value.
func (t *conclusionText) unranked() Sentence {
	who := plain("each " + t.rival())
	if rows := t.Rows(); len(rows) == 1 {
		who = t.wording.name(&rows[0])
	} else if isolationOf(t.Conclusion).outsiders {
		who = plain("each of the " + t.rivals() + " with the strongest isolation")
	}
	return who.add(" " + exclusionVerb(t.Standings))
}

// exclusionVerb returns what is true of every contender of the standings, none of which is ranked.
func exclusionVerb(standings []rank.Standing) string {
	verbs := map[rank.Exclusion]string{
		rank.Collapsed: "fails to sustain the load", rank.NoPeak: "has no peak", rank.Undefined: "has an undefined value", rank.Failed: "has a failed run",
		rank.OtherWorkload: "ignores a part of the workload",
	}
	var all []string
	for _, s := range standings {
		for _, v := range s.Others {
			all = append(all, cmp.Or(verbs[v.Exclusion()], "is not ranked"))
		}
	}
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(all))), " or ")
}

// isolationLevels says what the contenders of a conclusion guarantee.
type isolationLevels struct {
	serializable, weaker bool // those of some configuration are serializable, or weaker
	outsiders            bool // some variant is no contender, because it guarantees less
}

func isolationOf(c *rank.Conclusion) (l isolationLevels) {
	for _, s := range c.Standings {
		contenders := s.Contenders()
		l.serializable = l.serializable || contenders[0].Serializable()
		l.weaker = l.weaker || !contenders[0].Serializable()
		l.outsiders = l.outsiders || len(contenders) < len(s.Variants)
	}
	return l
}
