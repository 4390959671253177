package ranktext

import (
	"slices"
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/result"
)

// Bracket describes where a crossover lies: the two values of the swept setting on either side of it, as in
// "theta 0.7 and 0.8", followed by the values of the other swept settings.
func Bracket(c *rank.Comparison, x *rank.Crossover) string {
	setting, from, to := x.Range()
	if x.To.Values[x.Axis].Unlimited() {
		to = "unlimited"
	}
	var others []string
	keys := x.From.Values[x.Axis].Keys.Name
	if keys != "" && slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Setting("theta") != "" && r.Setting("distribution") != keys }) {
		others = append(others, label.Keys(runset.Distribution{Name: keys}))
	}
	if title := TitleWithout(x.From, c.Swept[x.Axis]); title != "" {
		others = append(others, title)
	}
	text := setting + " " + from + " and " + to
	if others != nil {
		text += " for " + strings.Join(others, ", ")
	}
	return text
}
