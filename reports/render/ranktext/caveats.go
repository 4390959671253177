package ranktext

import (
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/rank"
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
