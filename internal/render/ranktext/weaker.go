package ranktext

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/prose"
)

// weaker names the variants that are not serializable, and says where they beat the best serializable one. If that has no
// serializable rival, it also says where they lose.
func (t *conclusionText) weaker() (all []Sentence) {
	for _, group := range weakerGroups(t.Conclusion) {
		c := t.Contrast(group)
		switch differences := t.differences(c, true); {
		case differences != nil:
			all = append(all, append(t.weakerSubject(group), differences...))
		case !c.Tested && len(group) == 1:
			all = append(all, t.weakerNames(group).add(" is not serializable"))
		case !c.Tested:
			all = append(all, t.weakerNames(group).add(" are not serializable"))
		case t.Contested():
			all = append(all, t.weakerSubject(group).add(" has no significant lead"))
		default:
			all = append(all, t.weakerSubject(group).add(" does not differ significantly"))
		}
	}
	return all
}

// firstContrast states the first significant difference between a weaker variant and a serializable one in any of the
// conclusions, or returns nil.
func (w Wording) firstContrast(conclusions []*rank.Conclusion) Sentence {
	for _, c := range conclusions {
		for _, group := range weakerGroups(c) {
			t := w.text(c)
			if differences := t.differences(c.Contrast(group), false); differences != nil {
				return append(t.weakerSubject(group), differences...)
			}
		}
	}
	return nil
}

// weakerGroups returns each weaker variant by itself or, if there are many, all in one group.
func weakerGroups(c *rank.Conclusion) [][]rank.Variant {
	weaker := c.Weaker()
	if len(weaker) > maxDetailed {
		return [][]rank.Variant{weaker}
	}
	return slices.Collect(slices.Chunk(weaker, 1))
}

func (t *conclusionText) weakerNames(group []rank.Variant) Sentence {
	if len(group) > prose.MaxListed {
		return plain(strconv.Itoa(len(group)) + " other " + t.rivals())
	}
	return t.wording.names(group)
}

func (t *conclusionText) weakerSubject(group []rank.Variant) Sentence {
	if len(group) == 1 {
		return t.weakerNames(group).add(", which is not serializable,")
	}
	return append(plain("the best of "), t.weakerNames(group)...).add(", which are not serializable,")
}

// differences returns a predicate such as " has a higher throughput than Silo from theta 0.6 on", or nil.
func (t *conclusionText) differences(c rank.Contrast, withMargins bool) (predicate Sentence) {
	if t.Contested() {
		c.Worse = rank.Lead{}
	}
	comparatives := []string{"higher", "lower"}
	if t.By.Sign() < 0 {
		slices.Reverse(comparatives)
	}
	for i, l := range []rank.Lead{c.Better, c.Worse} {
		switch {
		case l.Standings == nil:
			continue
		case predicate == nil:
			predicate = append(plain(" has a "+comparatives[i]+" "+t.By.Metric().Title()+" than "), t.serializableRival(c)...)
		default:
			predicate = predicate.add(", and a " + comparatives[i] + " one")
		}
		predicate = predicate.add(t.places.where(l.Standings))
		if margin := largestMarginText(l); withMargins && margin != "" {
			predicate = predicate.add(" (by " + margin + ")")
		}
	}
	return predicate
}

// serializableRival names the serializable side of a contrast. REQUIRES: the contrast has a lead.
func (t *conclusionText) serializableRival(c rank.Contrast) Sentence {
	var rivals []rank.Variant
	for _, s := range slices.Concat(c.Better.Standings, c.Worse.Standings) {
		rivals = append(rivals, s.Contenders()[0])
	}
	if slices.ContainsFunc(rivals, func(v rank.Variant) bool { return v.Name != rivals[0].Name }) {
		return plain("the best serializable " + t.rival())
	}
	return t.wording.name(&rivals[0])
}
