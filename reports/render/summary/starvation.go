package summary

import (
	"math"
	"slices"
	"strconv"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// maxClassRows is the number of variants whose starved classes a summary shows.
const maxClassRows = 4

var starvedColumn = contextColumn{[2]string{"", "starved"}, 7, func(v *rank.Variant) string {
	return runtext.StarvedShare(metric.All, v.Runs...)
}}

// slowestVictimColumn says how badly the starved requests of a class fare. Their share only says how many there are.
func slowestVictimColumn(class string) contextColumn {
	return contextColumn{[2]string{"slowest", "victim"}, 7, func(v *rank.Variant) string {
		of := class
		if v.By == rank.ByStarved {
			of = runset.WorstClass(v.Runs)
		}
		ns := runset.SlowestVictim(of, v.Runs...)
		return prose.OrDash(uint64(ns), prose.Time(float64(ns)))
	}}
}

var lateColumn = contextColumn{[2]string{"", "late"}, 5, func(v *rank.Variant) string {
	return runtext.ShareCell(result.LateMetric.Metric, v.Runs...)
}}

var shutOut = result.KnownMetrics().MustParse(metric.ShutOut)

var shutOutColumn = contextColumn{[2]string{"clients", "shut out"}, 8, func(v *rank.Variant) string {
	clients, defined := metric.Mean(shutOut, v.Runs)
	if !defined {
		return "–"
	}
	return units.Count(uint64(math.Ceil(clients)))
}}

// showsShutOut reports whether some clients were not served in the window, and no other column counts them. In a steady
// run, that only means that the window is shorter than the slowest requests.
func showsShutOut(c *rank.Comparison) bool {
	return c.By.Metric().Name != metric.ShutOut && slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		clients, _ := shutOut.Of(r)
		return clients > 0 && r.Outcome().Has(outcome.ShutOut|outcome.NotSteady)
	})
}

var worstClassColumn = remarkColumn{[2]string{"", "worst class"}, func(v *rank.Variant, _ layout.Styler) string {
	return runset.WorstClass(v.Runs)
}, true}

// victims covers each variant if there are several classes, and otherwise the worst.
func (s *screen) victims() string {
	title, rows := ranktext.StarvedClasses(s.Comparison, rank.Victim.Unremarkable)
	if rows == nil {
		if worst, in := s.WorstStarvation(); in == nil || worst.Unremarkable() {
			return ""
		}
		return s.Sentences([]string{ranktext.WorstStarvation(s.Comparison)})
	}
	_, rows = ranktext.StarvedClasses(s.Comparison, rank.Victim.Minor) // a list must not omit the worst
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
