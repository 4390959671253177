package reports

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/note"
)

// narrative is the text of a summary in separate pieces, for the HTML report and the web UI.
// reports.Overview documents the fields.
type narrative struct {
	settings, passed, failures, bounds              string
	answer, notes, starved, ownSettings, placements []string
}

// starvedShown is of how many runs Overview.Starved tells, the worst ones.
const starvedShown = 20

// narrate describes a comparison of results.
func narrate(c *answer, results []*Result) *narrative {
	a := newScreen(c, printer{width: layout.ScreenWidth})
	n := &narrative{
		settings: strings.Join(strings.Fields(a.runs.heading()), " "), passed: passedText(a.answer), failures: a.failures(),
		bounds: boundsFootnote(&a.bounds), notes: note.Texts(a.runs.notes()), placements: a.runs.placements(),
	}
	for _, s := range []string{a.seeds(), a.missing()} {
		if s != "" {
			n.settings += " · " + s
		}
	}
	for _, row := range ownSettingRows(a.answer) {
		n.ownSettings = append(n.ownSettings, row[0]+": "+row[1])
	}
	// Outages distort the latency breakdown and leave a single run without an interval to rank by.
	ranked := a.applicable()
	crossovers := crossoverSentences(ranked, ranked.crossovers())
	if a.faulted() && a.by.Default() {
		n.answer = append(faultSentences(a.answer), crossovers...)
	} else {
		n.answer = slices.Concat(classStarvation(ranked), rankingSentences(ranked), crossovers, rankingCaveats(ranked), overheads(ranked))
	}
	n.answer = slices.Concat(a.runs.uncommitted(), n.answer, a.runs.upperBoundAnomalies(boundsSentence(&a.bounds)))
	if worst, class := a.worstStarvation(); worst != nil {
		n.starved = append(n.starved, "Starvation is worst with "+a.runs.explainClass(worst, class))
		byShare := slices.SortedStableFunc(slices.Values(results), func(x, y *Result) int { return cmp.Compare(y.Starved, x.Starved) })
		byShare = slices.DeleteFunc(byShare, (*Result).Faulted)
		for _, r := range byShare[:min(starvedShown, len(byShare))] {
			n.starved = append(n.starved, a.runs.explain(r)...)
		}
	}
	for _, texts := range [][]string{n.answer, n.notes, n.starved} {
		for i := range texts {
			texts[i] = bindUnits(texts[i])
		}
	}
	return n
}
