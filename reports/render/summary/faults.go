package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// faultTitle returns the lines above a terminal's table of faults.
func (s *sheet) faultTitle() string {
	var lines []string
	if plan := s.sharedFaultPlan(); plan != "" {
		lines = append(lines, "Fault plan: "+breakable(plan))
	}
	if timeout := electionTimeout(s.Results); timeout != "" {
		lines = append(lines, "Election timeout: "+timeout)
	}
	return strings.Join(lines, "\n")
}

// sharedFaultPlan returns the plan of all configurations, or "" if they have different ones.
func (s *sheet) sharedFaultPlan() string {
	plan := firstRun(s.Configurations[0]).Settings().Fault
	if slices.ContainsFunc(s.Configurations, func(conf rank.Configuration) bool { return firstRun(conf).Settings().Fault != plan }) {
		return ""
	}
	return plan
}

// breakable puts a space after each comma, so that a line can break between the faults of a plan.
func breakable(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, ", ", ","), ",", ", ")
}

// electionTimeout formats the range of election timeouts, or returns "" if it differs between the runs
// with faults, or if these have only surges.
func electionTimeout(results []*result.Result) string {
	var ns int64
	for _, r := range results {
		if r.HadFailures() && !r.Unlogged() {
			if ns != 0 && ns != r.Availability.ElectionTimeoutNS {
				return ""
			}
			ns = r.Availability.ElectionTimeoutNS
		}
	}
	if ns == 0 {
		return ""
	}
	return prose.Unbroken(units.Time(ns) + " to " + units.Time(2*ns))
}
