package summary

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// Narrative is the text of a summary in separate pieces, for the HTML report and the web UI.
// reports.Overview documents the fields.
type Narrative struct {
	Settings, Passed, Failures, Bounds              string
	Answer, Notes, Starved, OwnSettings, Placements []string
}

// starvedShown is of how many runs Overview.Starved tells, the worst ones.
const starvedShown = 20

// Narrate describes a comparison of results.
func Narrate(c *rank.Comparison, results []*result.Result) *Narrative {
	a := newScreen(c, prose.Printer{Width: layout.ScreenWidth})
	n := &Narrative{
		Settings: strings.Join(strings.Fields(a.runs.Heading()), " "), Passed: ranktext.Passed(a.Comparison), Failures: a.failures(),
		Bounds: ranktext.BoundsFootnote(&a.Bounds), Notes: note.Texts(a.runs.Notes()), Placements: a.runs.Placements(),
	}
	for _, s := range []string{a.seeds(), a.missing()} {
		if s != "" {
			n.Settings += " · " + s
		}
	}
	for _, row := range ranktext.OwnSettingRows(a.Comparison) {
		n.OwnSettings = append(n.OwnSettings, row[0]+": "+row[1])
	}
	// Outages distort the latency breakdown and leave a single run without an interval to rank by.
	ranked := a.Applicable()
	crossovers := ranktext.Crossovers(ranked, ranked.Crossovers())
	if a.Faulted() && a.By.Default() {
		n.Answer = append(ranktext.Unavailability(a.Comparison), crossovers...)
	} else {
		n.Answer = slices.Concat(ranktext.ClassStarvation(ranked), ranktext.Headline(ranked), crossovers, ranktext.Caveats(ranked), ranktext.Overheads(ranked))
	}
	n.Answer = slices.Concat(a.runs.Uncommitted(), n.Answer, a.runs.UpperBoundAnomalies(ranktext.BoundsSentence(&a.Bounds)))
	if worst, class := a.WorstStarvation(); worst != nil {
		n.Starved = append(n.Starved, "Starvation is worst with "+a.runs.ExplainClass(worst, class))
		byShare := slices.SortedStableFunc(slices.Values(results), func(x, y *result.Result) int { return cmp.Compare(y.Starved, x.Starved) })
		byShare = slices.DeleteFunc(byShare, (*result.Result).Faulted)
		for _, r := range byShare[:min(starvedShown, len(byShare))] {
			n.Starved = append(n.Starved, a.runs.Explain(r)...)
		}
	}
	for _, texts := range [][]string{n.Answer, n.Notes, n.Starved} {
		for i := range texts {
			texts[i] = prose.BindUnits(texts[i])
		}
	}
	return n
}
