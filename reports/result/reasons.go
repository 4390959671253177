package result

import (
	"cmp"

	"interleave/reports/analysis/tally"
)

// DescribeReason returns a short definition of one of the run's abort reasons.
func (r *Result) DescribeReason(name string) string {
	return cmp.Or(tally.Predefined(name).Help(), r.ReasonHelp[name], "defined by the protocol")
}

// ReasonsIn returns the names of the abort reasons that occurred in any of the runs, in the order of
// txnproto.Reasons.
func ReasonsIn(results []*Result) []string {
	all := map[string]uint64{}
	for _, r := range results {
		for name, n := range r.Aborts { // order: a bitwise OR does not depend on iteration order
			all[name] |= n
		}
	}
	return tally.Names(all)
}
