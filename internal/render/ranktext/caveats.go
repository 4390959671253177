package ranktext

import (
	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
)

// CaveatsOf returns the caveats of all standings, each with the title of its configuration as its scope.
func CaveatsOf(c *rank.Conclusion) (all caveat.List) {
	for _, s := range c.Standings {
		all = append(all, s.Caveats(len(c.Standings)).In(shortTitle(c.Comparison, s.Configuration))...)
	}
	return all
}

// Concluded lists the kinds of caveat that the sentences of a conclusion state themselves.
var Concluded = []caveat.Kind{caveat.Failed, caveat.Unstable, caveat.Weaker}
