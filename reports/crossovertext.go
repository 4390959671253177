package reports

import (
	"slices"

	"interleave/internal/base/layout"
)

// How crossovers are shown, and which columns they keep in a table.

// maxCrossovers is how many sentences on crossovers a summary has.
const maxCrossovers = 3

// bracket is "theta 0.7 and 0.8", followed by the other settings.
func (c *crossover) bracket() string {
	text := c.Setting + " " + c.From + " and " + c.To
	if c.To == "0" && slices.Contains(unlimitedAtZero, c.Setting) {
		text = c.Setting + " " + c.From + " and unlimited"
	}
	if c.where != "" {
		text += " for " + c.where
	}
	return text
}

// crossoverSentences states the first crossovers and counts the rest. A protocol that overtakes
// several in one bracket takes one sentence.
func crossoverSentences(all []crossover) []string {
	var sentences []string
	for all = slices.Clone(all); len(all) > 0 && len(sentences) < maxCrossovers; {
		first := all[0]
		var overtaken []string
		all = slices.DeleteFunc(all, func(c crossover) bool {
			same := c.Protocol == first.Protocol && c.from == first.from && c.to == first.to && c.tentative == first.tentative && len(overtaken) < maxListed
			if same {
				overtaken = append(overtaken, c.Overtaken)
			}
			return same
		})
		verb, end := " overtakes ", "."
		if first.tentative {
			verb, end = " may overtake ", "; add seeds to confirm."
		}
		sentences = append(sentences, quoted(first.Protocol)+verb+both(overtaken)+" between "+first.bracket()+end)
	}
	if len(all) > 0 {
		sentences = append(sentences, "Further crossovers: "+formatCount(uint64(len(all)))+"; see --details.")
	}
	return sentences
}

// crossoverTable lists every crossover.
func (a *answer) crossoverTable() string {
	g := &layout.Table{Heads: []string{"protocol", "overtakes", "confirmed", "between"}, Names: 3, Prose: 1}
	for _, c := range a.crossovers() {
		confirmed := "yes"
		if c.tentative {
			confirmed = "no"
		}
		g.Add(c.Protocol, c.Overtaken, confirmed, c.bracket())
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return a.titled("Crossovers in "+a.by.Metric().Title(), g, "confirmed: significant after correcting for the number of values compared")
}

// sampledAround returns n of the values of a swept setting, in order: the first and the last, the
// two ends of as many crossovers as fit, and then those that fill the widest gaps.
func sampledAround[T any](all []T, n int, crossovers []crossover, head int, value func(T) string) []T {
	if len(all) <= n {
		return all
	}
	kept := []int{0, len(all) - 1}
	for _, c := range crossovers {
		if c.head != head {
			continue
		}
		with := slices.Clone(kept)
		for _, s := range []*scene{c.from, c.to} {
			with = append(with, slices.IndexFunc(all, func(x T) bool { return value(x) == s.label[head] }))
		}
		slices.Sort(with)
		if with = slices.Compact(with); len(with) <= n {
			kept = with
		}
	}
	if len(kept) == 2 {
		return layout.Sampled(all, n)
	}
	for len(kept) < n {
		widest := 1
		for i := range kept[1:] {
			if kept[i+1]-kept[i] > kept[widest]-kept[widest-1] {
				widest = i + 1
			}
		}
		kept = slices.Insert(kept, widest, (kept[widest-1]+kept[widest])/2)
	}
	sample := make([]T, n)
	for i, at := range kept {
		sample[i] = all[at]
	}
	return sample
}
