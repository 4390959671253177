package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// maxCrossovers is the maximum number of sentences on crossovers in a summary.
const maxCrossovers = 3

// Bracket describes where a crossover lies: the two values of the swept setting on either side of it, as in
// "theta 0.7 and 0.8", followed by the values of the other swept settings.
func Bracket(c *rank.Comparison, x *rank.Crossover) string {
	setting, from, to := x.Range()
	if to == "0" && slices.Contains(rank.UnlimitedAtZero, setting) {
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

// Crossovers returns sentences that describe the first few crossovers and count the rest. If a protocol
// overtakes several others between the same two configurations, one sentence covers them.
func Crossovers(c *rank.Comparison, all []rank.Crossover, wording message.Renderer) []string {
	var sentences []string
	for all = slices.Clone(all); len(all) > 0 && len(sentences) < maxCrossovers; {
		first := all[0]
		var overtaken []string
		all = slices.DeleteFunc(all, func(x rank.Crossover) bool {
			same := x.Winner == first.Winner && x.From == first.From && x.To == first.To && x.Tentative == first.Tentative && len(overtaken) < prose.MaxListed
			if same {
				overtaken = append(overtaken, x.Overtaken)
			}
			return same
		})
		verb, end := " overtakes ", "."
		if first.Tentative {
			verb, end = " may overtake ", "; add seeds to confirm."
		}
		sentences = append(sentences, prose.Quoted(first.Winner)+verb+prose.QuotedList(overtaken)+" between "+Bracket(c, &first)+end)
	}
	if len(all) > 0 {
		sentences = append(sentences, wording.Sprintf("Further crossovers: %s%v.", units.Count(uint64(len(all))), message.CommandLineOnly("; see --details")))
	}
	return sentences
}
