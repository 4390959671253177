package summary

import (
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// starvation is the summary's block on the worst run.
func (a *screen) starvation(brief bool) string {
	r, k := a.WorstStarvation()
	if r == nil {
		return ""
	}
	title := "Worst starvation: "
	if r.Overloaded {
		title = "Overloaded (most requests starved): "
	}
	title += a.runs.ClassName(r, k)
	if brief {
		return a.Wrap(title + "; " + prose.Unbroken(units.Share(stats.Ratio(k.Starved, k.Requests()))+" starved"))
	}
	row := func(label, value string) string {
		if value == "" {
			return ""
		}
		lead := layout.Pad("  "+label, len("  starved  "))
		return lead + prose.Wrap(value, a.Width-len(lead), layout.Pad("", len(lead))) + "\n"
	}
	if r.Measured == nil {
		title += "; " + prose.Unbroken("trace with --follow worst")
	}
	return a.Wrap(title) + row("starved", runtext.StarvedCount(r, k)) + row("cause", runtext.StarvedCause(k, r))
}

// manyAttempts reports the attempt-based count, to a user who has set its limit.
func (a *screen) manyAttempts() string {
	var worst *result.Result
	for _, r := range a.Results {
		if r.Starvation != nil && runset.WasGiven(r, "starvation-attempts") &&
			(worst == nil || stats.Ratio(r.Starvation.ByAttempts, r.Requests()) > stats.Ratio(worst.Starvation.ByAttempts, worst.Requests())) {
			worst = r
		}
	}
	if worst == nil {
		return ""
	}
	return "More than " + runtext.AttemptLimit(worst) + ": " + units.Count(worst.Starvation.ByAttempts) + " of " +
		units.Quantity(worst.Requests(), "request", "requests") + " with " + a.runs.Name(worst)
}
