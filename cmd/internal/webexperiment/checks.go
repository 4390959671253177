package webexperiment

import (
	"fmt"
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/render/runtext"
	"interleave/reports"
	"interleave/reports/result"
)

// method says what the values and their intervals are.
func method(configurations []*configuration) string {
	var seeds []int
	for _, c := range configurations {
		for _, v := range c.variants {
			seeds = append(seeds, len(v.runs))
		}
	}
	switch least, most := slices.Min(seeds), slices.Max(seeds); {
	case most == 1:
		return "Single runs with 95% confidence intervals."
	case least == most:
		return fmt.Sprintf("Mean of %d runs with 95%% confidence intervals.", most)
	default:
		return fmt.Sprintf("Mean of %d to %d runs with 95%% confidence intervals.", least, most)
	}
}

// checks sums up the checks of all runs.
func checks(c *rank.Comparison) *remark {
	count := func(match func(*reports.Result) bool) int {
		return len(slices.DeleteFunc(slices.Clone(c.Results), func(r *reports.Result) bool { return !match(r) }))
	}
	failed := count(func(r *reports.Result) bool { return r.Verdict.Failed() })
	warned := count(func(r *reports.Result) bool { return runtext.ChecksWith(r, result.CheckWarning) != "" })
	all, subject := units.Plural(len(c.Results), "run"), "The run"
	if len(c.Results) == 2 {
		subject = "Both runs"
	} else if len(c.Results) > 2 {
		subject = "All " + all
	}
	switch {
	case failed > 0:
		return &remark{fmt.Sprintf("%d of %s failed.", failed, all), toneBad}
	case warned > 0:
		return &remark{fmt.Sprintf("The cost check failed in %d of %s.", warned, all), toneBad}
	case !c.Passed():
		return &remark{"Isolation was not checked in every run.", toneNeutral}
	case count(runset.AnomalousUpperBound) > 0:
		return &remark{subject + " passed the checks. Without concurrency control, there are anomalies.", toneNeutral}
	default:
		return &remark{subject + " passed the isolation and data checks.", toneGood}
	}
}
