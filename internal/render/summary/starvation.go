package summary

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// maxClassRows is the number of variants whose starved classes a summary shows.
const maxClassRows = 4

var starvedColumn = contextColumn{[2]string{"", "starved"}, 7, func(v *rank.Variant) string {
	return runtext.StarvedCell(units.Share(v.Mean(func(r *result.Result) float64 { return r.Starved })), metric.All, v.Runs...)
}}

// slowestVictimColumn says how badly the starved requests of a class fare. Their share only says how many there are.
func slowestVictimColumn(class string) contextColumn {
	return contextColumn{[2]string{"slowest", "victim"}, 7, func(v *rank.Variant) string {
		of := class
		if v.By == rank.ByWorstClass {
			of = runset.WorstClass(v.Runs)
		}
		ns := runset.SlowestVictim(of, v.Runs...)
		return prose.OrDash(uint64(ns), prose.Time(float64(ns)))
	}}
}

var lateColumn = contextColumn{[2]string{"", "late"}, 5, func(v *rank.Variant) string {
	return runtext.ShareCell(result.LateMetric.Metric, v.Runs...)
}}

var worstClassColumn = remarkColumn{[2]string{"", "worst class"}, func(v *rank.Variant, _ layout.Styler) string {
	return runset.WorstClass(v.Runs)
}, true}

// starvation says who starves and why, and which variants are overloaded.
func (s *screen) starvation() string {
	return s.victims() + s.Sentences(s.overloaded())
}

// overloaded is silent if the overloaded variants are all unstable, which says more.
func (s *screen) overloaded() []string {
	stable := func(o rank.Overload) bool { return o.Variant.Exclusion() != rank.Collapsed }
	if !slices.ContainsFunc(s.Overloads(), stable) {
		return nil
	}
	return []string{ranktext.Overloaded(s.Comparison)}
}

// needsNoLine reports whether a caveat already states a victim, or its share is negligible and not what is ranked.
func (s *screen) needsNoLine(v rank.Victim) bool {
	for _, c := range caveat.Of(caveat.Side{Runs: v.Variant.Runs}) {
		statesAll := c.Kind == caveat.MissingClass || c.Kind == caveat.GivenUp && rank.Negligible(metric.Share, c.Value, v.Share)
		if statesAll && (c.Group == "" || c.Group == v.Class) {
			return true
		}
	}
	return v.Share <= rank.NegligibleShare && !v.Unbounded && !s.By.Metric().CountsStarved()
}

// victims covers each variant if there are several classes, and otherwise the worst.
func (s *screen) victims() string {
	title, rows := ranktext.StarvedClasses(s.Comparison, s.needsNoLine)
	if rows == nil {
		if worst, in := s.WorstStarvation(); in == nil || s.needsNoLine(worst) {
			return ""
		}
		return s.Sentences([]string{ranktext.WorstStarvation(s.Comparison)})
	}
	if len(rows) > maxClassRows {
		title += " " + prose.Unbroken("("+strconv.Itoa(len(rows)-maxClassRows)+" more in --details)")
		rows = rows[:maxClassRows]
	}
	width := 0
	for _, row := range rows {
		width = max(width, layout.Width(row[0]))
	}
	text := s.Wrap(title)
	for _, row := range rows {
		name := prose.Unbroken("  " + layout.Pad(row[0], width) + " ")
		text += prose.Wrap(name+" "+row[1], s.Width, "    ") + "\n"
	}
	return text
}

// undefinedStarvation explains a dash in place of the starved share.
func (s *screen) undefinedStarvation() []string {
	if m := s.By.Metric(); m.CountsStarved() {
		return runtext.UndefinedStarvation(m.Class, s.Results)
	}
	return runtext.UndefinedStarvation(metric.All, s.Results)
}

// manyAttempts reports the number of requests over --starvation-attempts, if the user gave that
// setting.
func (s *screen) manyAttempts() string {
	var worst *result.Result
	for _, r := range s.Results {
		if r.Starvation != nil && r.Settings().WasGiven("starvation-attempts") &&
			(worst == nil || stats.Ratio(r.Starvation.ByAttempts, r.Requests()) > stats.Ratio(worst.Starvation.ByAttempts, worst.Requests())) {
			worst = r
		}
	}
	if worst == nil {
		return ""
	}
	return "More than " + runtext.AttemptLimit(worst) + ": " + units.Count(worst.Starvation.ByAttempts) + " of " +
		units.Quantity(worst.Requests(), "request", "requests") + " with " + s.runs.Name(worst)
}
