package summary

import (
	"strconv"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// maxClassRows is the number of variants whose starved classes a summary shows.
const maxClassRows = 4

// victims covers each variant if there are several classes, and otherwise the worst.
func victims(c *rank.Comparison) answer.Part {
	title, rows := ranktext.StarvedClasses(c, rank.Victim.Unremarkable)
	if rows == nil {
		if worst, in := c.WorstStarvation(); in == nil || worst.Unremarkable() {
			return answer.Part{}
		}
		return answer.Part{Heading: ranktext.WorstStarvation(c)}
	}
	_, rows = ranktext.StarvedClasses(c, rank.Victim.Minor) // a list must not omit the worst
	if len(rows) > maxClassRows {
		title += " " + prose.Unbroken("("+strconv.Itoa(len(rows)-maxClassRows)+" more in --details)")
		rows = rows[:maxClassRows]
	}
	part := answer.Part{Heading: title}
	for _, row := range rows {
		part.Table.Add(row[0], row[1])
	}
	return part
}

// starvedClass returns a page's sentence on the class that starves most, which its table does not name.
func starvedClass(c *rank.Comparison) []string {
	if worst, in := c.WorstStarvation(); in == nil || len(worst.Run.Classes) < 2 || worst.Unremarkable() {
		return nil
	}
	return []string{prose.BindUnits(ranktext.WorstStarvation(c)) + "."}
}

// manyAttempts reports the number of requests over --starvation-attempts, if the user gave that
// setting.
func manyAttempts(c *rank.Comparison) string {
	var worst *result.Result
	for _, r := range c.Results {
		if r.Starvation != nil && r.Settings().WasGiven("starvation-attempts") &&
			(worst == nil || stats.Ratio(r.Starvation.ByAttempts, r.Requests()) > stats.Ratio(worst.Starvation.ByAttempts, worst.Requests())) {
			worst = r
		}
	}
	if worst == nil {
		return ""
	}
	return "More than " + runtext.AttemptLimit(worst) + ": " + units.Count(worst.Starvation.ByAttempts) + " of " +
		units.Quantity(worst.Requests(), "request", "requests") + " with " + (&runtext.Writer{Set: c.Set}).Name(worst)
}
