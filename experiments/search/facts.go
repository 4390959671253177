package search

import (
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// Facts returns what is needed to cite an experiment. results are its runs under the given settings, and failed is the
// number of all its runs that failed a check.
func Facts(results []*result.Result, failed int) []string {
	c, checks := rank.Compare(rank.By{}, results), "no check failed"
	if failed > 0 {
		checks = units.Plural(failed, "run") + " FAILED"
	} else if c.Passed() {
		checks = ranktext.Passed(c)
	}
	return append((&runtext.Writer{Set: runset.New(results)}).Facts(), checks)
}
