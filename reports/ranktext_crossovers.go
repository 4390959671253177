package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
)

// maxCrossovers is how many sentences on crossovers a summary has.
const maxCrossovers = 3

// bracket returns the two values around a crossover, as in "theta 0.7 and 0.8", and the other settings.
func bracket(a *answer, c *crossover) string {
	setting, from, to := c.span()
	if to == "0" && slices.Contains(unlimitedAtZero, setting) {
		to = "unlimited"
	}
	var others []string
	keys := c.from.label[c.head].Keys.Name
	if keys != "" && slices.ContainsFunc(a.results, func(r *Result) bool { return r.Setting("theta") != "" && r.Setting("distribution") != keys }) {
		others = append(others, keysLabel(keyDistribution{Name: keys}))
	}
	if title := titleWithout(c.from, a.heads[c.head]); title != "" {
		others = append(others, title)
	}
	text := setting + " " + from + " and " + to
	if others != nil {
		text += " for " + strings.Join(others, ", ")
	}
	return text
}

// crossoverSentences states the first crossovers and counts the rest. A protocol that overtakes
// several in one bracket takes one sentence.
func crossoverSentences(a *answer, all []crossover) []string {
	var sentences []string
	for all = slices.Clone(all); len(all) > 0 && len(sentences) < maxCrossovers; {
		first := all[0]
		var overtaken []string
		all = slices.DeleteFunc(all, func(c crossover) bool {
			same := c.winner == first.winner && c.from == first.from && c.to == first.to && c.tentative == first.tentative && len(overtaken) < maxListed
			if same {
				overtaken = append(overtaken, c.overtaken)
			}
			return same
		})
		verb, end := " overtakes ", "."
		if first.tentative {
			verb, end = " may overtake ", "; add seeds to confirm."
		}
		sentences = append(sentences, quoted(first.winner)+verb+both(overtaken)+" between "+bracket(a, &first)+end)
	}
	if len(all) > 0 {
		sentences = append(sentences, "Further crossovers: "+units.Count(uint64(len(all)))+"; see --details.")
	}
	return sentences
}
