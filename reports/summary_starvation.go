package reports

import (
	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// starvation is the summary's block on the worst run.
func (a *screen) starvation(brief bool) string {
	r, k := a.worstStarvation()
	if r == nil {
		return ""
	}
	title := "Worst starvation: "
	if r.Overloaded {
		title = "Overloaded (most requests starved): "
	}
	title += a.runs.className(r, k)
	if brief {
		return a.wrap(title + "; " + unbroken(units.Share(stats.Ratio(k.Starved, k.requests()))+" starved"))
	}
	row := func(label, value string) string {
		if value == "" {
			return ""
		}
		lead := layout.Pad("  "+label, len("  starved  "))
		return lead + wrap(value, a.width-len(lead), layout.Pad("", len(lead))) + "\n"
	}
	if r.Measured == nil {
		title += "; " + unbroken("trace with --follow worst")
	}
	return a.wrap(title) + row("starved", starvedCount(r, k)) + row("cause", starvedCause(k, r))
}

// manyAttempts reports the attempt-based count, to a user who has set its limit.
func (a *screen) manyAttempts() string {
	var worst *Result
	for _, r := range a.results {
		if r.Starvation != nil && wasGiven(r, "starvation-attempts") &&
			(worst == nil || stats.Ratio(r.Starvation.ByAttempts, r.requests()) > stats.Ratio(worst.Starvation.ByAttempts, worst.requests())) {
			worst = r
		}
	}
	if worst == nil {
		return ""
	}
	return "More than " + attemptLimit(worst) + ": " + units.Count(worst.Starvation.ByAttempts) + " of " +
		units.Quantity(worst.requests(), "request", "requests") + " with " + a.runs.name(worst)
}
