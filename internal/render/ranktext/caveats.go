package ranktext

import (
	"slices"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/message"
	"interleave/internal/render/caveattext"
)

// CaveatsOf returns the caveats of all standings and optima, each with the title of its configuration as its scope.
func CaveatsOf(c *rank.Conclusion) (all caveat.List) {
	for _, s := range c.Standings {
		all = append(all, s.Caveats(len(c.Standings)).In(shortTitle(c.Comparison, s.Configuration))...)
	}
	if len(all.Only(caveat.OneSeed)) == 1 { // the other runs have no faults, and so no outages to compare
		all = all.Without(caveat.OneSeed)
	}
	return append(all, caveatsBetweenValues(c.Optima())...)
}

// CaveatSentences states the caveats of conclusions about the same results, except for the kinds that the caller draws
// itself. A caveat that depends on the metric gets a sentence for each. The reader must see limits before any conclusion.
func CaveatSentences(conclusions []*rank.Conclusion, wording message.Renderer, drawn ...caveat.Kind) (limits, others []string) {
	metrics, about := []string{""}, map[string]caveat.List{}
	for _, conclusion := range conclusions {
		for _, c := range CaveatsOf(conclusion).Without(drawn...) {
			if !slices.Contains(metrics, c.Metric) {
				metrics = append(metrics, c.Metric)
			}
			about[c.Metric] = append(about[c.Metric], c)
		}
	}
	for _, m := range metrics {
		limits = append(limits, caveattext.Sentences(about[m].Only(caveat.ClientLimit), wording)...)
		others = append(others, caveattext.Sentences(about[m].Without(caveat.ClientLimit), wording)...)
	}
	return limits, others
}
