package ranktext

import (
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
)

// CaveatsOf returns the caveats of all standings and optima, each with the title of its configuration as its scope.
func CaveatsOf(c *rank.Conclusion) (all finding.Caveats) {
	for _, s := range c.Standings {
		all = append(all, s.Caveats(len(c.Standings)).In(shortTitle(c.Comparison, s.Configuration))...)
	}
	if len(all.Only(finding.OneSeed)) == 1 { // the other runs have no faults, and so no recovery to compare
		all = all.Without(finding.OneSeed)
	}
	return append(all, caveatsBetweenValues(c.Optima())...)
}
