package summary

import (
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
)

// skewFirst moves the parts of a table that have uniform keys to its end, if a skew was chosen for the others. Uniform keys
// are then only the baseline. Only the runs decide this, since a report may have no spec.
func skewFirst[T any](parts []T, runOf func(T) *result.Result) []T {
	if !slices.ContainsFunc(parts, func(p T) bool { return runOf(p).Settings().WasGiven("theta") }) {
		return parts
	}
	var skewed, uniform []T
	for _, p := range parts {
		if runOf(p).Settings().Distribution == "uniform" {
			uniform = append(uniform, p)
		} else {
			skewed = append(skewed, p)
		}
	}
	return append(skewed, uniform...)
}

func firstRun(conf rank.Configuration) *result.Result { return conf.Variants[0].Runs[0] }

// panelsOf returns the panels along an axis, in the order of skewFirst.
func panelsOf(c *rank.Comparison, x dimension.Axis) []dimension.Panel {
	return skewFirst(x.Panels(c.Points()), func(p dimension.Panel) *result.Result { return firstRun(c.Configurations[p.Members[0]]) })
}
